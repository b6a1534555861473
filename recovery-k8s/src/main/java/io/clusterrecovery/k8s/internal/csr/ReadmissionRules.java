package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.RuleVerdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules for the requests of one Node that is readmitted: pure functions. They take the place of
 * the rule that a Node's old host must be lost.
 *
 * @param planned the Node as the plan has shown it
 * @param withheld the names that it lists there and may not have, each with the reason
 * @param now the Node at this look; empty if it was deleted
 * @param kubelet empty if no host was given
 */
record ReadmissionRules(
    ExistingNode planned,
    Map<String, String> withheld,
    Optional<ExistingNode> now,
    Optional<KubeletObservation> kubelet) {

  List<RuleVerdict> verdicts(CertificateRequest request) {
    return List.of(
        staleLease(request).by("stale-lease"),
        keyOnHost(request).by("key-on-host"),
        foreignNames(request).by("foreign-names"));
  }

  private Finding foreignNames(CertificateRequest request) {
    List<String> reasons =
        request.names().stream().flatMap(name -> Stream.ofNullable(withheld.get(name))).toList();
    return reasons.isEmpty()
        ? Finding.holds("it asks for no name that the plan withholds")
        : Finding.broken(NameOwners.list(reasons));
  }

  /**
   * All nodes share the bootstrap identity, so it must not earn the certificate of a node that
   * works.
   */
  private Finding staleLease(CertificateRequest request) {
    if (request.state() != CsrState.PENDING) {
      return planned.isSilent() && planned.reportedAfter(request) && !isConfirmed(request)
          ? Finding.broken("it is from before the node fell silent")
          : Finding.holds("it is already decided");
    }
    if (now.isEmpty()) {
      return Finding.broken("the Node was deleted");
    }
    if (request.kind() == CsrKind.SERVING) {
      return now.get().reports()
          ? Finding.holds("the kubelet reports")
          : Finding.waits("the kubelet does not report yet");
    }
    return switch (planned.isSilent() ? now.get().lease() : planned.lease()) {
      case STALE -> Finding.holds("the lease of the Node is stale");
      case LOOKS_STALE ->
          isConfirmed(request)
              ? Finding.holds("the lease of the Node is old, and its host needs this certificate")
              : Finding.waits(
                  "the lease is old, but a kubelet with a wrong clock may still renew it");
      case FRESH -> Finding.broken("the kubelet reports, so it has a client certificate");
      case MISSING -> Finding.broken("the Node has no lease");
    };
  }

  private Finding keyOnHost(CertificateRequest request) {
    if (kubelet.isEmpty() || request.kind() != CsrKind.CLIENT) {
      return Finding.holds("checked only for a client request of a node whose host was given");
    }
    if (kubelet.get() instanceof KubeletObservation.Unknown unknown) {
      return Finding.waits(unknown.why());
    }
    boolean installed =
        request.state() == CsrState.ISSUED
            && running().filter(own -> own.uses(request.keyDigest())).isPresent();
    return isConfirmed(request) || installed
        ? Finding.holds("the host confirms its key")
        : Finding.broken("the host does not confirm its key");
  }

  /** The key of the expired certificate does not count: a copy of it must stay worthless. */
  private boolean isConfirmed(CertificateRequest request) {
    String key = request.keyDigest();
    return running()
        .filter(own -> own.awaitsCertificateFor(key) || own.requestKey().equals(Optional.of(key)))
        .isPresent();
  }

  Optional<KubeletObservation.Running> running() {
    return kubelet
        .filter(KubeletObservation.Running.class::isInstance)
        .map(KubeletObservation.Running.class::cast);
  }

  /**
   * No kubelet has the key of a request that was given up. This rule comes after the one about
   * rivals: until the kubelet has asked again, its old request must still hold a stranger's back.
   */
  RuleVerdict stillAwaited(CertificateRequest request, Duration age) {
    boolean givenUp =
        RivalRule.givenUp(request, request.created().plus(age)) && !isConfirmed(request);
    return (givenUp
            ? Finding.broken("a kubelet gives its request up after 15 minutes")
            : Finding.holds("it was not given up"))
        .by("still-awaited");
  }
}
