package io.clusterrecovery.k8s.internal.csr;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.k8s.RuleVerdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the requests of Nodes that are readmitted. The result depends only on the look that it is
 * given. Used by one thread.
 */
final class ReadmissionJudge {
  /** The verdicts of the usual rules, and all that can change them during a run. */
  private record Verdicts(
      CertificateRequest request, Optional<KubeletObservation> kubelet, List<RuleVerdict> usual) {}

  /**
   * By the requests' uids. More nodes need more looks, so judging all in each would take quadratic
   * time.
   */
  private final Map<String, Verdicts> earlier = new HashMap<>();

  private final CsrJudge terms;
  private final List<ExistingNode> planned;
  private final Map<String, ExpectedNode> expected;
  private final Map<String, Map<String, String>> withheld;

  /**
   * Takes the addresses from the plan, because a readmitted kubelet can change those of its Node.
   *
   * @param terms gives the settings, the requester and the earliest time
   */
  ReadmissionJudge(CsrJudge terms, List<ExistingNode> planned, NameOwners owners) {
    this.terms = terms;
    this.planned = List.copyOf(planned);
    this.expected =
        planned.stream()
            .collect(Collectors.toUnmodifiableMap(ExistingNode::name, ExistingNode::expected));
    this.withheld =
        planned.stream()
            .collect(Collectors.toUnmodifiableMap(ExistingNode::name, owners::withheldFrom));
  }

  /** {@return each listed node with its requests} */
  List<ReturningNode> judge(CsrObservation seen, Map<String, ExistingNode> nodes) {
    Evidence evidence = evidence(seen);
    earlier.keySet().retainAll(seen.seenFor().keySet());
    Map<String, List<CertificateRequest>> requests =
        seen.requests().stream().collect(Collectors.groupingBy(CertificateRequest::node));
    return planned.stream()
        .map(node ->
            judge(
                new ReadmissionRules(
                    node,
                    requireNonNull(withheld.get(node.name())),
                    Optional.ofNullable(nodes.get(node.name())),
                    Optional.ofNullable(seen.kubelets().get(node.name()))),
                requests.getOrDefault(node.name(), List.of()),
                evidence,
                seen))
        .toList();
  }

  private ReturningNode judge(
      ReadmissionRules rules,
      List<CertificateRequest> requests,
      Evidence evidence,
      CsrObservation seen) {
    List<JudgedCsr> alone =
        requests.stream()
            .map(request ->
                new JudgedCsr(
                    request,
                    Stream.concat(
                            recall(request, rules.kubelet(), evidence).stream(),
                            rules.verdicts(request).stream())
                        .toList()))
            .toList();
    RivalRule rivals = terms.settings().rivalRule();
    return new ReturningNode(
        rules,
        alone.stream()
            .map(one ->
                one.and(rivals.verdict(one, alone, seen))
                    .and(rules.stillAwaited(one.request(), seen.seenFor(one.request()))))
            .toList());
  }

  private List<RuleVerdict> recall(
      CertificateRequest request, Optional<KubeletObservation> kubelet, Evidence evidence) {
    Verdicts known = earlier.get(request.uid());
    if (known == null || !known.request().equals(request) || !known.kubelet().equals(kubelet)) {
      known = new Verdicts(request, kubelet, usual(request, evidence).toList());
      earlier.put(request.uid(), known);
    }
    return known.usual();
  }

  /** {@return the requests that name no listed node} */
  List<JudgedCsr> judgeOthers(CsrObservation seen) {
    Evidence evidence = evidence(seen);
    return seen.requests().stream()
        .filter(request -> !expected.containsKey(request.node()))
        .map(request -> new JudgedCsr(request, usual(request, evidence).toList()))
        .toList();
  }

  private Evidence evidence(CsrObservation seen) {
    return new Evidence(
        expected, terms.requester(), terms.createdAfter(), Set.of(), Map.of(), seen.kubelets());
  }

  private static Stream<RuleVerdict> usual(CertificateRequest request, Evidence evidence) {
    return CsrRule.ALL.stream()
        .filter(rule -> !rule.equals(CsrRule.OLD_HOST_LOST))
        .map(rule -> rule.verdict(request, evidence));
  }
}
