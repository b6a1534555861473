package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrDecision;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.internal.csr.ServingNeed.Answer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The progress of one expected node.
 *
 * @param asksForClient whether it still has to get its client certificate by a request
 * @param booting whether its host may not have started its kubelet yet
 * @param serving whether a request for its serving certificate is awaited
 * @param kubelet what was seen on its host
 * @param requests all that was judged
 */
record NodeProgress(
    String node,
    boolean asksForClient,
    boolean booting,
    ServingNeed serving,
    KubeletObservation kubelet,
    List<JudgedCsr> requests) {

  /** {@return whether the node's client certificate needs no approval any more} */
  boolean clientApproved() {
    return valid(CsrKind.CLIENT, CsrState.APPROVED) || clientIssued() || toInstall().isPresent();
  }

  /** {@return whether the node has its client certificate} */
  boolean clientIssued() {
    return !asksForClient
        || (toInstall().isEmpty()
            && (hasAskedForServing()
                || issuedFor(KubeletObservation.Running::uses).isPresent()
                || (valid(CsrKind.CLIENT, CsrState.ISSUED) && !asksAgain())));
  }

  /**
   * {@return whether its first client certificate can be had sooner, and more safely, with a key
   * that is made on its host}
   */
  boolean lacksKey() {
    return asksForClient
        && !clientApproved()
        && kubelet instanceof KubeletObservation.Running running
        && running.lacksCertificate()
        && of(CsrKind.CLIENT).stream().noneMatch(j -> running.has(j.request().keyDigest()));
  }

  /** {@return the request whose certificate still has to be brought to the host} */
  Optional<CertificateRequest> toInstall() {
    return issuedFor(KubeletObservation.Running::awaitsCertificateFor);
  }

  /** {@return the issued request whose key is one of the kubelet's, as that tells} */
  private Optional<CertificateRequest> issuedFor(
      BiPredicate<KubeletObservation.Running, String> key) {
    return of(CsrKind.CLIENT).stream()
        .filter(JudgedCsr::allHold)
        .map(JudgedCsr::request)
        .filter(r -> r.state() == CsrState.ISSUED)
        .filter(
            r -> kubelet instanceof KubeletObservation.Running own && key.test(own, r.keyDigest()))
        .findFirst();
  }

  /**
   * A kubelet that asks once more was restarted before it had its certificate. The SDK has weighed
   * each request that was there at its own approval; another approver may not have.
   */
  private boolean asksAgain() {
    Instant settled =
        of(CsrKind.CLIENT).stream()
            .filter(JudgedCsr::allHold)
            .map(JudgedCsr::request)
            .flatMap(r -> r.condition(Condition.APPROVED).map(c -> weighedAt(r, c)).stream())
            .max(Comparator.naturalOrder())
            .orElse(Instant.MAX);
    return of(CsrKind.CLIENT).stream()
        .anyMatch(j -> j.ambiguous() && j.request().created().isAfter(settled));
  }

  private static Instant weighedAt(CertificateRequest request, Condition approved) {
    return approved.reason().equals(Approval.REASON) ? approved.time() : request.created();
  }

  boolean servingApproved() {
    return isServing(Set.of(CsrState.APPROVED, CsrState.ISSUED));
  }

  boolean servingIssued() {
    return isServing(Set.of(CsrState.ISSUED));
  }

  private boolean isServing(Set<CsrState> states) {
    List<JudgedCsr> current = currentServing();
    return !current.isEmpty()
        && current.stream().allMatch(j -> states.contains(j.request().state()));
  }

  /**
   * {@return the serving request that the kubelet waits for} It drops a request and its key when it
   * makes another (client-go, util/certificate/certificate_manager.go). Times come to the second,
   * so there can be several.
   */
  private List<JudgedCsr> currentServing() {
    List<JudgedCsr> own = of(CsrKind.SERVING).stream().filter(JudgedCsr::isOwnServing).toList();
    Instant newest =
        own.stream().map(j -> j.request().created()).max(Instant::compareTo).orElse(Instant.MIN);
    return own.stream().filter(j -> j.request().created().equals(newest)).toList();
  }

  /** {@return the serving requests that the kubelet waits for, and that break a rule} */
  List<JudgedCsr> held() {
    return currentServing().stream()
        .filter(j -> j.request().state() == CsrState.PENDING)
        .filter(j -> j.decision() instanceof CsrDecision.Hold && !isOutdated(j))
        .toList();
  }

  /**
   * {@return the requests without the held serving requests that the running kubelet cannot have
   * made} Those do not show that it asks for a serving certificate.
   */
  List<JudgedCsr> withoutOutdated() {
    return requests.stream()
        .filter(
            j -> !(j.isOwnServing() && j.decision() instanceof CsrDecision.Hold && isOutdated(j)))
        .toList();
  }

  /**
   * {@return the broken rules of its pending client requests, if none can pass} Requests of an
   * earlier time or kubelet are left out: another one will follow.
   */
  List<String> whyClientHeld() {
    if (of(CsrKind.CLIENT).stream().anyMatch(JudgedCsr::countsAsAsked)) {
      return List.of();
    }
    return of(CsrKind.CLIENT).stream()
        .filter(j ->
            j.request().state() == CsrState.PENDING
                && !j.breaks("created-after")
                && !j.breaks("living-kubelet"))
        .flatMap(j ->
            j.decision() instanceof CsrDecision.Hold hold ? hold.why().stream() : Stream.empty())
        .distinct()
        .sorted()
        .toList();
  }

  NodeProgress with(ServingNeed need) {
    return new NodeProgress(node, asksForClient, booting, need, kubelet, requests);
  }

  /** A kubelet that lacked its client certificate at that time will make another request. */
  private boolean isOutdated(JudgedCsr serving) {
    if (kubelet instanceof KubeletObservation.Running running && running.lacksCertificate()) {
      return true;
    }

    if (asksForClient
        && booting
        && of(CsrKind.CLIENT).stream().noneMatch(JudgedCsr::countsAsAsked)) {
      return true;
    }
    return of(CsrKind.CLIENT).stream()
        .filter(JudgedCsr::countsAsAsked)
        .anyMatch(client -> waitedUntil(client).isAfter(serving.request().created()));
  }

  private Instant waitedUntil(JudgedCsr client) {
    CertificateRequest request = client.request();
    return request.state() == CsrState.PENDING && !valid(CsrKind.CLIENT, CsrState.ISSUED)
        ? Instant.MAX
        : request.condition(Condition.APPROVED).map(Condition::time).orElse(request.created());
  }

  /**
   * {@return whether the node has its serving certificate, or none is awaited}
   *
   * @param waited whether a kubelet that asks would have done so by now
   */
  boolean servingSettled(boolean waited) {
    return switch (serving.answer()) {
      case AWAITED -> servingIssued();
      case UNKNOWN -> waited;
      case NOT_AWAITED -> true;
    };
  }

  /** {@return whether something is missing that was awaited} */
  boolean incomplete() {
    return !clientIssued() || (serving.answer() == Answer.AWAITED && !servingIssued());
  }

  /** {@return whether its kubelet should have asked for such a certificate, and has not} */
  boolean hasNotAsked(CsrKind kind) {
    boolean awaited = kind == CsrKind.CLIENT || serving.answer() == Answer.AWAITED;
    return awaited && !issued(kind) && of(kind).stream().noneMatch(JudgedCsr::countsAsAsked);
  }

  boolean issued(CsrKind kind) {
    return kind == CsrKind.CLIENT ? clientIssued() : servingIssued();
  }

  /** {@return whether only a person can bring the node further} */
  boolean stuck(CsrKind kind) {
    return kind == CsrKind.SERVING
        ? !held().isEmpty()
        : !issued(kind) && !underWay(kind) && of(kind).stream().anyMatch(JudgedCsr::ambiguous);
  }

  /**
   * {@return the client requests that can't be told apart, by name} Approved ones are rivals of the
   * kubelet's next request too. They come first: the kubelet asks again as soon as its own is gone.
   */
  List<String> ambiguous() {
    if (!stuck(CsrKind.CLIENT)) {
      return List.of();
    }
    return of(CsrKind.CLIENT).stream()
        .filter(j -> j.ambiguous() || j.allHold())
        .sorted(Comparator.comparing(JudgedCsr::ambiguous))
        .map(j -> j.request().name())
        .toList();
  }

  /** {@return how the node stands, in a few words} */
  String shown(CsrKind kind) {
    if (issued(kind)) {
      return node + ": " + kind + " issued";
    }
    List<JudgedCsr> asked =
        requests.stream().filter(j -> j.request().node().equals(node) && worthSaying(j)).toList();
    String none = "no " + kind + " request yet";
    if (asked.isEmpty()) {
      return node + ": " + none;
    }
    String start = node + ": " + (of(kind).isEmpty() ? none + ", but " : "");
    return asked.stream()
        .map(j -> j.request().name() + " (" + j.request().kind() + ") " + words(j))
        .collect(Collectors.joining(", ", start, ""));
  }

  private static boolean worthSaying(JudgedCsr judged) {
    return judged.request().state() != CsrState.ISSUED || !judged.allHold();
  }

  private static String words(JudgedCsr judged) {
    if (judged.request().state() == CsrState.ISSUED) {
      return "issued without the SDK's approval";
    }
    return judged.allHold() && judged.request().state() == CsrState.APPROVED
        ? "approved, not issued yet"
        : judged.decision().toString();
  }

  /** A serving request is posted by the node itself, so its client certificate works. */
  private boolean hasAskedForServing() {
    return of(CsrKind.SERVING).stream()
        .anyMatch(j -> j.countsAsAsked() && (j.allHold() || !isOutdated(j)));
  }

  private boolean underWay(CsrKind kind) {
    boolean installed = kind != CsrKind.CLIENT || toInstall().isEmpty();
    return !installed
        || of(kind).stream()
            .anyMatch(j ->
                j.decision() instanceof CsrDecision.Wait
                    || (j.allHold() && j.request().state() != CsrState.ISSUED));
  }

  private boolean valid(CsrKind kind, CsrState state) {
    return of(kind).stream().anyMatch(j -> j.allHold() && j.request().state() == state);
  }

  private List<JudgedCsr> of(CsrKind kind) {
    return requests.stream().filter(j -> j.concerns(node, kind)).toList();
  }
}
