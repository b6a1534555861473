package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.Code;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.internal.csr.ReturningNode.Stage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Plans a readmission: a pure function of the judged nodes. Kubelets ask anew every 15 minutes, so
 * the facts name no request.
 */
final class ReadmissionPlanner {
  /** Each form of a plan shows the facts of this name. */
  private static final String NAMES = "serving names";

  private ReadmissionPlanner() {}

  /**
   * {@return the plan with the nodes}
   *
   * @param mayRequest whether the client may create certificate requests
   */
  static Plan plan(
      Plan.Builder plan, CsrSettings settings, List<ReturningNode> nodes, boolean mayRequest) {
    Set<String> missing = new LinkedHashSet<>(settings.names());
    nodes.forEach(node -> missing.remove(node.name()));
    if (!missing.isEmpty()) {
      plan.refuse(
          Code.CSR_HELD,
          "The cluster has no Node %s.".formatted(String.join(", ", missing)),
          "Correct the name. Only an existing Node can be readmitted.");
    }
    if (!settings.hosts().isEmpty() && !mayRequest) {
      plan.refuse(
          Code.API_ACCESS_DENIED,
          "This client is not allowed to create certificate requests, which keys on hosts need.",
          "Give the client this permission, or readmit the nodes without their hosts.");
    }
    List<FinishedWork.Summary> summaries = new ArrayList<>();
    warn(
            plan,
            nodes,
            node -> node.rules().planned().isSilent() && node.rules().kubelet().isEmpty(),
            "No host confirms the keys of %s. A client request passes if it has no rival, so these kubelets must run and reach the API.")
        .ifPresent(summaries::add);
    warn(
            plan,
            nodes,
            node -> node.rules().planned().lease() == ExistingNode.Lease.MISSING,
            "The requests of %s will stay pending: the Node has no lease.")
        .ifPresent(summaries::add);
    warn(
            plan,
            nodes,
            node -> node.stage() == Stage.AMBIGUOUS,
            "The client requests of %s will stay pending: they have different keys.")
        .ifPresent(summaries::add);
    warn(
            plan,
            nodes,
            node -> node.stage() == Stage.SERVING_HELD,
            "The serving request of %s will stay pending: it breaks a rule.")
        .ifPresent(summaries::add);
    nodes.forEach(node -> add(plan, node));
    return FinishedWork.allow(
        plan.build(),
        nodes.stream()
            .map(node -> new Fact(node.name(), state(node.rules().planned(), true)))
            .toList(),
        summaries);
  }

  private static String state(ExistingNode node, boolean reports) {
    return "%s; addresses: %s"
        .formatted(reports ? "reports" : "silent", String.join(", ", node.addresses()));
  }

  /** {@return whether the plan has changes for a node} */
  static boolean changes(ReturningNode node) {
    return node.rules().planned().isSilent() || (node.reports() && node.asksForServing());
  }

  private static void add(Plan.Builder plan, ReturningNode node) {
    ExistingNode planned = node.rules().planned();
    plan.fact(node.name(), state(planned, planned.reports()));
    if (planned.isSilent()) {
      node.rules().kubelet().ifPresent(any -> plan.change(HostCertificates.change(node.name())));
      plan.change(CsrPlanner.change(node.name(), CsrKind.CLIENT));
      node.rules().kubelet().ifPresent(any -> plan.change(IdleKubelets.change(node.name())));
    }
    if (changes(node)) {
      plan.change(CsrPlanner.change(node.name(), CsrKind.SERVING));
      showNames(plan, planned, node.rules().withheld());
    }
    node.requests().stream()
        .filter(j -> j.request().state() == CsrState.PENDING && !j.allHold())
        .forEach(j -> CsrPlanner.note(plan, j));
  }

  private static void showNames(
      Plan.Builder plan, ExistingNode node, Map<String, String> withheld) {
    List<String> allowed =
        node.claimedNames().stream().filter(name -> !withheld.containsKey(name)).toList();
    plan.fact(
        NAMES,
        "%s may serve as %s"
            .formatted(node.name(), allowed.isEmpty() ? "no name" : String.join(", ", allowed)));
    if (!withheld.isEmpty()) {
      plan.warn(
          "A serving request of %s will stay pending if it has all names of its Node: %s."
              .formatted(node.name(), NameOwners.list(withheld.values())));
    }
  }

  private static Optional<FinishedWork.Summary> warn(
      Plan.Builder plan, List<ReturningNode> nodes, Predicate<ReturningNode> which, String text) {
    List<String> names = nodes.stream().filter(which).map(ReturningNode::name).toList();
    if (names.isEmpty()) {
      return Optional.empty();
    }
    String warning = text.formatted(String.join(", ", names));
    plan.warn(warning);
    return Optional.of(new FinishedWork.Summary(text, warning, names));
  }
}
