package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.CsrReport;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.CsrApi;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The readmission of existing Nodes, from its plan to its run.
 *
 * @param terms gives the settings, the requester and the earliest time
 */
public record Readmission(
    KubeApi api, CsrApi csrs, CsrObserver observer, ExistingNodes nodes, CsrJudge terms) {

  /**
   * Reads Nodes and requests, and plans.
   *
   * @param denied the permissions for approvals that the client lacks
   * @param mayRequest whether the client may create certificate requests
   */
  public Prepared<CsrReport> prepare(RunContext run, List<String> denied, boolean mayRequest) {
    ApiCalls calls = new ApiCalls(api, run);

    Map<String, ExistingNode> all = calls.read("list nodes and leases", nodes::readAll);
    List<ExistingNode> listed =
        terms.settings().names().stream()
            .flatMap(name -> Stream.ofNullable(all.get(name)))
            .sorted(Comparator.comparing(node -> !node.state().role()))
            .toList();
    NameOwners owners =
        calls.read(
            "read the names of the Machines and the API", () -> NameOwners.read(api, all.values()));
    ReadmissionJudge judge = new ReadmissionJudge(terms, listed, owners);
    observer.skipAbandoned();
    List<ReturningNode> seen =
        judge.judge(calls.read("list certificate requests", observer::readRequests), all);

    Plan plan =
        ReadmissionPlanner.plan(
            CsrPlanner.begin(api.address(), terms.settings(), denied),
            terms.settings(),
            seen,
            mayRequest);
    Set<String> changed =
        seen.stream()
            .filter(ReadmissionPlanner::changes)
            .map(ReturningNode::name)
            .collect(Collectors.toSet());
    return new Prepared<>(
        plan, acting -> new ReadmissionRun(this, judge, changed, acting.at("kubelets")).readmit());
  }
}
