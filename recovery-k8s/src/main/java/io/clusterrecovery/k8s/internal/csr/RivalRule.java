package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.RuleVerdict;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rule that looks at all requests together: those of one node and kind must have one key.
 *
 * <p>A kubelet asks again with a new key when it restarts before it has its certificate, and after
 * 15 minutes without one. Whoever holds a bootstrap token can ask for a client certificate in its
 * name too. Which of several young ones is the living kubelet's can't be told from the API, so none
 * is taken: approving the wrong one gives a stranger the node's identity. Where the host was looked
 * at, only those of the running kubelet come this far.
 *
 * <p>For its serving certificate only the node itself can ask. So the newest request counts: there
 * is another one as soon as the node's addresses change.
 *
 * @param patience how long a request must have been there alone
 * @param named requests that the caller has named
 * @param newestAllowed whether the newest of several may be taken
 */
record RivalRule(Duration patience, Set<String> named, boolean newestAllowed) {
  static final String NAME = "one-key";

  private static final Set<CsrState> APPROVED = Set.of(CsrState.APPROVED, CsrState.ISSUED);

  /**
   * client-go's {@code certificateWaitTimeout}: then a kubelet gives its request up, forgets the
   * key, and asks again.
   */
  static final Duration GIVEN_UP = Duration.ofMinutes(15);

  /**
   * Kubelets that do not rotate certificates keep their key, name the request after it ({@code
   * digestedName} of the kubelet), and go on waiting for that one.
   */
  private static final String NAMED_AFTER_KEY = "node-csr-";

  RivalRule {
    named = Set.copyOf(named);
  }

  RuleVerdict verdict(JudgedCsr one, List<JudgedCsr> all, CsrObservation observation) {
    return finding(one, all, observation).by(NAME);
  }

  private Finding finding(JudgedCsr one, List<JudgedCsr> all, CsrObservation observation) {
    CertificateRequest request = one.request();
    if (!one.allHold()) {
      return Finding.holds("not checked, because another rule already forbids the approval");
    }
    if (request.state() != CsrState.PENDING) {
      return Finding.holds("it is already approved");
    }
    if (named.contains(request.name())) {
      return Finding.holds("it was selected with %s".formatted(Setting.APPROVE_REQUEST));
    }
    if (request.kind() == CsrKind.SERVING) {
      return newestOfNode(request, all);
    }
    List<CertificateRequest> rivals = rivals(one, all);
    // The key alone proves whose request it is. One that is younger than the kubelet may still be
    // of somebody who was quicker.
    if (KubeletObservation.hasKeyOf(request, observation.kubelets())) {
      return Finding.holds("its key is on the host's disk");
    }
    boolean newest = newestAllowed && isNewest(request, rivals);
    if (!rivals.isEmpty() && !newest) {
      return Finding.broken("other requests of the node have other keys: " + listed(rivals));
    }
    if (observation.seenFor(request).compareTo(patience) < 0) {
      return Finding.waits(
          "another request with a different key may still arrive within "
              + PrintableText.seconds(patience));
    }
    if (!rivals.isEmpty()) {
      return Finding.holds("it is newer than " + listed(rivals) + ", and the caller allows that");
    }
    return Finding.holds("no other request of the node has another key");
  }

  /** Of two within the same second both are approved: both are the node's own. */
  private static Finding newestOfNode(CertificateRequest request, List<JudgedCsr> all) {
    List<CertificateRequest> newer =
        all.stream()
            .filter(
                other -> other.concerns(request.node(), CsrKind.SERVING) && other.isOwnServing())
            .map(JudgedCsr::request)
            .filter(other -> other.created().isAfter(request.created()))
            .toList();
    return newer.isEmpty()
        ? Finding.holds("only the node itself can create it, and this is its newest")
        : Finding.broken("the node has asked again since then: " + listed(newer));
  }

  private static List<CertificateRequest> rivals(JudgedCsr one, List<JudgedCsr> all) {
    CertificateRequest request = one.request();
    return all.stream()
        .filter(other -> other.concerns(request.node(), request.kind()) && other.allHold())
        .map(JudgedCsr::request)
        .filter(other -> !other.keyDigest().equals(request.keyDigest()))
        .filter(other -> !givenUp(other, request.created()))
        .toList();
  }

  static boolean givenUp(CertificateRequest older, Instant now) {
    return older.state() == CsrState.PENDING
        && !older.name().startsWith(NAMED_AFTER_KEY)
        && !older.created().plus(GIVEN_UP).isAfter(now);
  }

  /** Times come to the second; of two within the same one neither is the newest. */
  private static boolean isNewest(CertificateRequest request, List<CertificateRequest> rivals) {
    return rivals.stream().allMatch(r -> r.created().isBefore(request.created()));
  }

  private static String listed(List<CertificateRequest> rivals) {
    return rivals.stream()
        .map(r -> r.name() + (APPROVED.contains(r.state()) ? " (already approved)" : ""))
        .collect(Collectors.joining(", "));
  }
}
