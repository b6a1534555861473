package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrDecision;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.RuleVerdict;
import io.clusterrecovery.k8s.RuleVerdict.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A request with what every rule says about it. */
public record JudgedCsr(CertificateRequest request, List<RuleVerdict> verdicts) {
  public JudgedCsr {
    verdicts = List.copyOf(verdicts);
  }

  JudgedCsr and(RuleVerdict verdict) {
    List<RuleVerdict> more = new ArrayList<>(verdicts);
    more.add(verdict);
    return new JudgedCsr(request, more);
  }

  boolean allHold() {
    return verdicts.stream().allMatch(v -> v.result() == Result.HOLDS);
  }

  /** {@return whether it is held for having rivals, and for nothing else} */
  boolean ambiguous() {
    List<RuleVerdict> broken = of(Result.BROKEN);
    return broken.size() == 1 && broken.get(0).rule().equals(RivalRule.NAME);
  }

  CsrDecision decision() {
    List<RuleVerdict> broken = of(Result.BROKEN);
    if (!broken.isEmpty()) {
      return new CsrDecision.Hold(broken.stream().map(v -> v.rule() + ": " + v.reason()).toList());
    }
    return of(Result.WAITS).stream()
        .findFirst()
        .<CsrDecision>map(v -> new CsrDecision.Wait(v.reason()))
        .orElseGet(CsrDecision.Approve::new);
  }

  boolean toApprove() {
    return request.state() == CsrState.PENDING && allHold();
  }

  /** {@return whether it is the node's own, as far as the rules can tell} */
  boolean countsAsAsked() {
    return isOwnServing() || allHold() || ambiguous() || decision() instanceof CsrDecision.Wait;
  }

  /**
   * {@return whether it is a serving request of this recovery that the node's running kubelet has
   * made} The API server vouches for the user, whatever the request asks for.
   */
  boolean isOwnServing() {
    return isServingByNode() && !breaks("created-after");
  }

  /** {@return the same for a request of any age} */
  boolean isServingByNode() {
    return request.kind() == CsrKind.SERVING
        && Stream.of("requester", "groups", "living-kubelet").noneMatch(this::breaks);
  }

  boolean breaks(String rule) {
    return of(Result.BROKEN).stream().anyMatch(verdict -> verdict.rule().equals(rule));
  }

  boolean concerns(String node, CsrKind kind) {
    return request.kind() == kind && request.node().equals(node);
  }

  private List<RuleVerdict> of(Result result) {
    return verdicts.stream().filter(v -> v.result() == result).toList();
  }
}
