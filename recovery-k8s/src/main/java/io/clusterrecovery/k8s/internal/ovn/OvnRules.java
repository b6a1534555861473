package io.clusterrecovery.k8s.internal.ovn;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import io.clusterrecovery.k8s.OvnAction;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Decides what is renewed, and in which order, by what is there and what the caller left out. */
record OvnRules(KubeApi api, OvnSettings settings, OvnObservation observation) {

  /** Before 4.14, databases are renewed on all masters first; later, node by node. */
  List<OvnRenewalAction> actions() {
    List<OvnRenewalAction> actions = new ArrayList<>();
    boolean nodeByNode = observation.facts().everyNode();
    if (!nodeByNode) {
      hosts().forEach((node, host) -> actions.add(databases(node, host)));
    }
    if (settings.does(OvnAction.CONTROL_PLANE) && !observation.controllers().isEmpty()) {
      actions.add(
          pods("control-plane", observation.facts().controlPlane(), observation.controllers()));
    }
    for (String node : order()) {
      if (nodeByNode && hosts().containsKey(node)) {
        actions.add(databases(node, hosts().get(node)));
      }
      if (settings.does(OvnAction.NODES) && observation.nodes().contains(node)) {
        actions.add(pods("node/" + node, OvnFacts.NODE, Set.of(node)));
      }
    }
    return actions;
  }

  /** {@return whether the actions have to wait for {@link OvnMembers}, and can} */
  boolean awaitsMembers() {
    return !observation.facts().everyNode()
        && !observation.controllers().isEmpty()
        && observation.seesNodes();
  }

  /** {@return nodes whose databases stay, because nobody gave their hosts} */
  Set<String> left() {
    Set<String> left =
        new TreeSet<>(
            observation.facts().everyNode() ? observation.nodes() : observation.controllers());
    left.removeAll(observation.hosts().keySet());
    return settings.does(OvnAction.DATABASES) ? left : Set.of();
  }

  /**
   * {@return hosts that were given for nodes without OVN's pods} A master that joined after the
   * restored snapshot is such a node until it registers again, and its databases are old too.
   */
  Set<String> withoutPods() {
    Set<String> without = new TreeSet<>(observation.hosts().keySet());
    without.removeAll(observation.nodes());
    return without;
  }

  /** {@return what a person does on a host that was not given} */
  String byHand() {
    String remove = "rm -f " + observation.facts().databases() + "/*.db";
    return observation.facts().everyNode()
        ? remove + " && systemctl restart ovs-vswitchd ovsdb-server"
        : remove;
  }

  String taskOfDead(String node) {
    String databases =
        observation.facts().everyNode() ? "run on its host: " + byHand() + ". Then " : "";
    return "The node %s is down. If it comes back and its pods have no network, %sdelete its pod %s."
        .formatted(node, databases, OvnFacts.NODE);
  }

  /** Given hosts come first, in the caller's order: the recovery host is to be the first. */
  private List<String> order() {
    Set<String> order = new LinkedHashSet<>(observation.hosts().keySet());
    order.addAll(observation.nodes());
    return List.copyOf(order);
  }

  private Map<String, RemoteHost> hosts() {
    return settings.does(OvnAction.DATABASES) ? observation.hosts() : Map.of();
  }

  private OvnRenewalAction databases(String node, RemoteHost host) {
    boolean restarts = observation.facts().everyNode();
    Change change =
        Change.of(
            "ovn/databases/" + node,
            restarts ? "renew OVN's databases and restart Open vSwitch" : "renew OVN's databases",
            node,
            "from before the restore",
            "new");
    OvnHost at = new OvnHost(host, observation.facts());
    return new OvnRenewalAction(change, run -> at.renew(settings.limit(), run));
  }

  private OvnRenewalAction pods(String id, String app, Set<String> nodes) {
    Change change =
        Change.of(
                "ovn/" + id,
                "restart the pods " + app,
                String.join(", ", nodes),
                "from before the restore",
                "new")
            .withoutUndo();
    return new OvnRenewalAction(
        change,
        run ->
            new OvnPods(api)
                .renew(
                    app, nodes, node -> !settings.hosts().containsKey(node), settings.limit(), run)
                .forEach(node -> {
                  run.line("The node " + node + " is down, so it is skipped.");
                  run.remainsFor(TaskSubject.DEAD_NODE.of(node), List.of(taskOfDead(node)));
                  OpenTasks.close(run, TaskSubject.OVN_DATABASES.of(node));
                }));
  }
}
