package io.clusterrecovery.k8s;

import io.clusterrecovery.Change;
import io.clusterrecovery.internal.screen.RemainingTasks;
import io.clusterrecovery.k8s.internal.csr.Approval;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The certificate requests of a cluster after the approval: the request for which each expected
 * node has waited is issued.
 *
 * @param nodes the expected nodes; of readmitted nodes, those that are Ready
 * @param requests every request that existed at the end, and earlier requests of expected nodes
 *     (the latest 1000), with the verdict of every rule
 * @param forced each safety check that the caller has overridden
 * @param changed the changes of this call; empty if nothing had to be changed
 * @param remaining the tasks that people must still do, such as for a node that stays silent
 */
public record CsrReport(
    List<String> nodes,
    List<JudgedRequest> requests,
    List<String> forced,
    List<Change> changed,
    List<String> remaining) {

  /** Copies the lists. */
  public CsrReport {
    nodes = List.copyOf(nodes);
    requests = List.copyOf(requests);
    forced = List.copyOf(forced);
    changed = List.copyOf(changed);
    remaining = List.copyOf(remaining);
  }

  /** {@return the requests that this run approved} */
  public List<JudgedRequest> approved() {
    return requests.stream().filter(r -> r.approval().equals(Approval.BY_THIS_RUN)).toList();
  }

  /**
   * {@return further approvals of this run for the same node and kind} A kubelet that restarts
   * before it has its certificate sends another request.
   */
  public List<JudgedRequest> approvedAgain() {
    Set<String> before = new HashSet<>();
    return approved().stream()
        .sorted(Comparator.comparing(JudgedRequest::created))
        .filter(r -> !before.add(r.node() + " " + r.kind()))
        .toList();
  }

  /** {@return the requests without a decision; their verdicts contain the reasons} */
  public List<JudgedRequest> leftPending() {
    return requests.stream().filter(JudgedRequest::pending).toList();
  }

  /** {@return the requests that name this node, even if another client created them} */
  public List<JudgedRequest> ofNode(String node) {
    return requests.stream().filter(r -> r.node().equals(node)).toList();
  }

  @Override
  public String toString() {
    List<JudgedRequest> shown =
        requests.stream()
            .filter(r -> nodes.contains(r.node()) || (r.pending() && r.kind() != CsrKind.OTHER))
            .toList();
    int others = requests.size() - shown.size();
    String forcings = forced.isEmpty() ? "" : "\n  forced: " + String.join(", ", forced);
    String text =
        shown.stream()
                .map(r -> "\n  " + r)
                .collect(Collectors.joining("", "certificates of " + String.join(", ", nodes), ""))
            + (others == 0
                ? ""
                : "\n  and " + others + " other requests (of another kind, or decided before)")
            + again()
            + forcings;
    return RemainingTasks.after(text, remaining());
  }

  private String again() {
    List<JudgedRequest> again = approvedAgain();
    return again.isEmpty()
        ? ""
        : again.stream()
            .map(r -> r.kind() + " of " + r.node())
            .collect(Collectors.joining(", ", "\n  approved again: ", ""));
  }
}
