package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.ChangesWithTasks;
import io.clusterrecovery.k8s.JudgedRequest;
import java.util.AbstractList;
import java.util.List;

/**
 * The requests of a report, with the changes and tasks of its run. The report is a released record,
 * and a further component would break callers that take it apart by a record pattern. Immutable.
 */
public final class RequestsWithChanges extends AbstractList<JudgedRequest> {
  private final List<JudgedRequest> requests;
  private final List<Change> changes;

  private RequestsWithChanges(List<JudgedRequest> requests, List<Change> changes) {
    this.requests = List.copyOf(requests);
    this.changes = changes;
  }

  static List<JudgedRequest> of(List<JudgedRequest> requests, RunContext run) {
    return new RequestsWithChanges(requests, ChangesWithTasks.of(run));
  }

  /** {@return an immutable copy that keeps the changes and tasks} */
  public static List<JudgedRequest> copyOf(List<JudgedRequest> requests) {
    return new RequestsWithChanges(requests, changesOf(requests));
  }

  public static List<Change> changesOf(List<JudgedRequest> requests) {
    return requests instanceof RequestsWithChanges with ? with.changes : List.of();
  }

  @Override
  public JudgedRequest get(int index) {
    return requests.get(index);
  }

  @Override
  public int size() {
    return requests.size();
  }
}
