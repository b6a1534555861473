package io.clusterrecovery.backup.internal.setup;

import io.clusterrecovery.Change;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A step of fixed changes on the first master. Each change is safe to repeat, and a mark on the
 * host tells that all are made.
 *
 * @param planning looks at the hosts, and adds what it finds to the plan
 */
record MarkedStep(
    String operation,
    EmptyHosts site,
    EmptyHost.Mark mark,
    List<RemoteHost> hosts,
    Planning planning)
    implements RecoveryStep<Boolean> {
  /** Plans the changes. */
  interface Planning {
    /**
     * {@return the changes, in order; none if the goal is reached}
     *
     * @param markedBy the run that has made the changes for this backup, if one has
     */
    List<Work> plan(Optional<String> markedBy, RunContext run, Plan.Builder plan);
  }

  /** A change and what makes it. */
  record Work(Change change, Consumer<RunContext> act) {
    static Work of(String id, String what, Master on, Consumer<RunContext> act) {
      return new Work(
          Change.of("set-up/" + id + "@" + on.name(), what, on.name(), "", "").withoutUndo(), act);
    }
  }

  @Override
  public Prepared<Boolean> prepare(RunContext run) {
    EmptyHost host = site.host(site.first());
    Plan.Builder plan = Plan.of(operation, site.first().name());
    List<Work> works = planning.plan(host.markedBy(mark, site.sha256()), run, plan);
    works.forEach(work -> plan.change(work.change()));
    return new Prepared<>(
        plan.build(),
        acting -> {
          works.forEach(work -> acting.change(work.change(), () -> work.act().accept(acting)));
          if (!works.isEmpty()) {
            host.mark(mark, site.sha256(), acting.runId());
          }
          return !works.isEmpty();
        });
  }

  /**
   * {@return whether a set-up is done} The restore of a new run can use that of an earlier run only
   * if etcd has data.
   */
  static boolean isReady(Optional<String> markedBy, EmptyHostFacts look, RunContext run) {
    return markedBy.filter(by -> look.hasData() || by.equals(run.runId().value())).isPresent();
  }

  @Override
  public String toString() {
    return operation;
  }
}
