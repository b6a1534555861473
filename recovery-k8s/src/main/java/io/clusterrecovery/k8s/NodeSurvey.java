package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Clock;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.WatchedObjects;
import io.clusterrecovery.k8s.internal.csr.ExistingNode;
import io.clusterrecovery.k8s.internal.csr.ExistingNodes;
import io.clusterrecovery.k8s.internal.csr.HeldNodes;
import io.clusterrecovery.k8s.internal.csr.KubeletPorts;
import io.clusterrecovery.k8s.internal.csr.WaitingRequests;
import io.kubernetes.client.openapi.ApiClient;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One look at all Nodes, their leases and their pending requests. It finds the nodes for {@link
 * CsrApprover.Builder#readmitNode}, and checks only the names of serving requests. Immutable; each
 * list is sorted by name.
 */
public final class NodeSurvey {
  private final List<ExistingNode> nodes;
  private final WaitingRequests requests;
  private final Set<String> listening;
  private final Map<String, String> held;

  private NodeSurvey(
      List<ExistingNode> nodes,
      WaitingRequests requests,
      Set<String> listening,
      Map<String, String> held) {
    this.nodes = nodes;
    this.requests = requests;
    this.listening = listening;
    this.held = Collections.unmodifiableMap(held);
  }

  /**
   * {@return the survey} Changes nothing.
   *
   * @param client needs the permissions to read in {@code docs/permissions/csr-approver-role.yaml};
   *     it is not changed or closed
   * @param master the host from which the kubelet's port of each silent Node is tried
   * @throws io.clusterrecovery.RecoveryException if the API or the host cannot be asked
   */
  public static NodeSurvey take(ApiClient client, RemoteHost master) {
    KubeApi api = KubeApi.of(requireNonNull(client, "client"));
    requireNonNull(master, "master");
    try (ExistingNodes existing = new ExistingNodes(api, Clock.system(), WatchedObjects::new)) {
      List<ExistingNode> nodes = List.copyOf(existing.readAll().values());
      List<String> silent =
          nodes.stream().filter(ExistingNode::isSilent).map(ExistingNode::address).toList();
      WaitingRequests requests = WaitingRequests.read(api, Clock.system());
      Set<String> listening = KubeletPorts.findOpen(master, silent);
      return new NodeSurvey(
          nodes, requests, listening, HeldNodes.find(api, nodes, requests, listening));
    } catch (ApiFailure e) {
      throw new ApiCalls(api, RunContext.standalone()).translated(e);
    }
  }

  /**
   * {@return the nodes to readmit, with their addresses} Each has a stale lease although its
   * kubelet runs, or waits for a serving certificate. A dead node is none of them, whoever asks in
   * its name. Nor is a {@linkplain #held() held} one.
   */
  public Map<String, String> readmittable() {
    Map<String, String> found = new TreeMap<>();
    nodes.stream()
        .filter(node -> isLockedOut(node) || asksForServing(node))
        .forEach(node -> found.put(node.name(), node.address()));
    return Collections.unmodifiableMap(found);
  }

  /** {@return those of them that have a pending request} */
  public List<String> waiting() {
    return names(node ->
        asksForServing(node) || (isLockedOut(node) && requests.client().contains(node.name())));
  }

  /**
   * {@return the nodes about which a person must decide, each with the reason and the way on} Such
   * a node asks for a name that it may not have, or is silent at the address of another Node.
   */
  public Map<String, String> held() {
    return held;
  }

  /** {@return all nodes} */
  public List<String> all() {
    return names(node -> true);
  }

  /** {@return the nodes without a fresh lease} */
  public List<String> silent() {
    return names(node -> !node.reports());
  }

  /** {@return the nodes that report, and are not Ready} */
  public List<String> notReady() {
    return names(node -> node.reports() && !node.state().isReady());
  }

  /** {@return the nodes that take no new pods} */
  public List<String> cordoned() {
    return names(ExistingNode::cordoned);
  }

  /**
   * {@return the pending requests that nodes have made for other programs, which {@link
   * CsrApprover} never approves}
   */
  public List<String> otherRequests() {
    return requests.others();
  }

  private boolean isLockedOut(ExistingNode node) {
    return node.isSilent() && listening.contains(node.address()) && !held.containsKey(node.name());
  }

  private boolean asksForServing(ExistingNode node) {
    return node.reports()
        && requests.serving().containsKey(node.name())
        && !held.containsKey(node.name());
  }

  private List<String> names(Predicate<ExistingNode> which) {
    return nodes.stream().filter(which).map(ExistingNode::name).toList();
  }

  @Override
  public String toString() {
    return "%s nodes: %s silent, %s waiting for an approval"
        .formatted(nodes.size(), silent().size(), waiting().size());
  }
}
