package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Fact;
import io.clusterrecovery.Hazard;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.CsrState;
import io.clusterrecovery.k8s.internal.api.PrintableText;
import io.clusterrecovery.k8s.internal.csr.ServingNeed.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Decides what is to be done: a pure function of what was judged. */
public final class CsrPlanner {
  public static final String OPERATION = "approve certificate requests";

  private static final int MOST_NOTES = 50;

  private CsrPlanner() {}

  /**
   * {@return the plan}
   *
   * @param judge what the requests were judged by
   * @param todo the nodes that are not known to be done
   * @param denied what approving needs and the client may not do
   * @param mayRequest whether the client may create certificate requests
   */
  public static Plan plan(
      String address,
      CsrJudge judge,
      List<String> todo,
      Judgement seen,
      List<String> denied,
      boolean mayRequest) {
    CsrSettings settings = judge.settings();
    Plan.Builder plan = begin(address, settings, denied);
    for (NodeProgress node : seen.nodes()) {
      if (todo.contains(node.node())) {
        decide(plan, node, settings.hosts().containsKey(node.node()), mayRequest);
        if (!node.clientApproved() && !node.servingApproved()) {
          tellIfUnproven(node.node(), settings, plan);
        }
      } else {
        plan.fact(node.node(), "certificates issued earlier in this run");
      }
    }
    plan.note("Client certificates may be requested by " + judge.requester() + ".");
    servingNeeds(seen.nodes(todo), settings.servingPatience()).forEach(plan::note);
    List<JudgedCsr> pending = seen.requests().stream().filter(CsrPlanner::worthNoting).toList();
    List<JudgedCsr> ours = pending.stream().filter(j -> isOurs(j, settings)).toList();
    ours.stream().limit(MOST_NOTES).forEach(j -> note(plan, j));
    if (pending.size() > ours.size()) {
      plan.note(
          (pending.size() - ours.size())
              + " requests are for nodes that are not expected: they will not be approved");
    }
    return FinishedWork.allow(
        plan.build(),
        todo.stream()
            .flatMap(node -> Stream.of(node + " client", node + " serving"))
            .map(name -> new Fact(name, "approved"))
            .toList());
  }

  /** {@return the most that the approval may do after a restore} */
  public static Plan beforeRestore(String address, CsrSettings settings) {
    Plan.Builder plan = begin(address, settings, List.of());
    for (String node : settings.names()) {
      RemoteHost host = settings.hosts().get(node);
      if (host != null) {
        plan.change(HostCertificates.change(node)).change(IdleKubelets.change(node));
      }
      plan.change(change(node, CsrKind.CLIENT)).change(change(node, CsrKind.SERVING));
      tellIfUnproven(node, settings, plan);
    }
    return plan.build();
  }

  private static void tellIfUnproven(String node, CsrSettings settings, Plan.Builder plan) {
    if (!settings.hosts().containsKey(node) && !settings.withoutHostAccepted()) {
      new HazardEntry(
              Hazard.Kind.UNPROVEN_REQUEST,
              node,
              "Without the host of %s, the SDK cannot tell its kubelet's request from that of anybody with a bootstrap token. Give the host to %s if you can."
                  .formatted(node, Setting.NODE_HOST),
              "use " + Setting.WITHOUT_NODE_HOST,
              false)
          .addTo(plan);
    }
  }

  /** {@return a plan with the missing permissions and the overridden checks} */
  static Plan.Builder begin(String address, CsrSettings settings, List<String> denied) {
    Plan.Builder plan = Plan.of(OPERATION, address);
    if (!denied.isEmpty()) {
      String found = "This client is not allowed to: " + String.join(", ", denied) + ".";
      plan.refuse(
          Code.API_ACCESS_DENIED, found, "Give the client these permissions, then try again.");
    }
    settings.forced().forEach(plan::forced);
    return plan;
  }

  /** {@return the change that an approval is} */
  static Change change(String node, CsrKind kind) {
    return Change.of(
            "approve-csr/" + node + "/" + kind,
            "approve the " + kind + " certificate request of " + node,
            node,
            "not approved",
            "approved")
        .withoutUndo();
  }

  private static void decide(
      Plan.Builder plan, NodeProgress node, boolean hasHost, boolean mayRequest) {
    boolean serving = node.servingApproved();
    boolean client = serving || node.clientApproved();
    boolean awaited = node.serving().answer() != Answer.NOT_AWAITED;
    plan.fact(node.node() + " client", client ? "approved" : "not approved");
    plan.fact(
        node.node() + " serving", serving ? "approved" : awaited ? "not approved" : "not awaited");
    if (hasHost && mayRequest && !client) {
      plan.change(HostCertificates.change(node.node()));
    }
    if (!client) {
      plan.change(change(node.node(), CsrKind.CLIENT));
    }
    if (hasHost && (!client || (!serving && awaited) || node.toInstall().isPresent())) {
      plan.change(IdleKubelets.change(node.node()));
    }
    if (!serving && awaited) {
      plan.change(change(node.node(), CsrKind.SERVING));
    }
    if (!node.servingIssued() && !node.ambiguous().isEmpty()) {
      plan.refuse(Code.CSR_AMBIGUOUS, ambiguity(List.of(node)), AMBIGUITY_NEXT);
    }
    held(node).forEach(plan::refuse);
    // With a key on the host, the node gets a request that passes.
    if (!client && !(hasHost && mayRequest && (node.lacksKey() || node.booting()))) {
      node.whyClientHeld()
          .forEach(why ->
              plan.warn(
                  "A client request of %s will stay pending, and the node has no other: %s."
                      .formatted(node.node(), why)));
    }
  }

  /** {@return why the serving request that the node waits for will never be approved} */
  static List<Refusal> held(NodeProgress node) {
    return node.held().stream()
        .map(held ->
            new Refusal(
                Code.CSR_HELD,
                "The kubelet of %s waits for its serving request %s, which is %s."
                    .formatted(node.node(), held.request().name(), held.decision()),
                "If these are addresses and names of the node, add them with %s. Otherwise correct the kubelet, so that it asks again."
                    .formatted(Setting.NODE_ADDRESSES)))
        .toList();
  }

  /** {@return what is awaited and why, for all nodes of which the same is true at once} */
  private static List<String> servingNeeds(List<NodeProgress> nodes, Duration patience) {
    Map<ServingNeed, List<String>> byNeed = new LinkedHashMap<>();
    nodes.stream()
        .filter(node -> !node.servingApproved())
        .forEach(node ->
            byNeed.computeIfAbsent(node.serving(), n -> new ArrayList<>()).add(node.node()));
    return byNeed.entrySet().stream()
        .map(e -> e.getKey().sentence(String.join(", ", e.getValue()), patience))
        .toList();
  }

  static final String AMBIGUITY_NEXT =
      "Delete these requests, in this order: the kubelet then makes a new one, which is approved if it stays the only one. Or %s."
          .formatted(Setting.SELECT_REQUEST);

  static String ambiguity(List<NodeProgress> nodes) {
    StringBuilder text = new StringBuilder();
    for (NodeProgress node : nodes) {
      text.append(
          "Requests for %s have different keys, and it is not known which one comes from the kubelet: %s. "
              .formatted(node.node(), String.join(", ", node.ambiguous())));
    }
    return text.toString().strip();
  }

  private static boolean worthNoting(JudgedCsr judged) {
    return judged.request().kind() != CsrKind.OTHER && judged.request().state() == CsrState.PENDING;
  }

  private static boolean isOurs(JudgedCsr judged, CsrSettings settings) {
    return settings.nodes().containsKey(judged.request().node());
  }

  static void note(Plan.Builder plan, JudgedCsr judged) {
    CertificateRequest r = judged.request();
    plan.note(
        "%s (%s of %s): %s"
            .formatted(r.name(), r.kind(), PrintableText.quoted(r.node()), judged.decision()));
  }
}
