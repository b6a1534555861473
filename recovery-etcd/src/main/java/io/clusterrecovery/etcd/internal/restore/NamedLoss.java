package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Loss;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.files.Json;
import io.clusterrecovery.internal.shared.plan.LossEntry;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Lost;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.util.List;
import java.util.stream.Stream;

/**
 * The loss that a restore's plan has named, for its result and the run's summary. A resumed run
 * finds the old data gone, so the journal keeps it.
 */
public final class NamedLoss {
  private static final String KEY = "namedLoss-";

  private NamedLoss() {}

  /** {@return the restore, which keeps its plan's loss, or else shows that of the last attempt} */
  public static Prepared<RestoreResult> keptBy(Prepared<RestoreResult> restore, RunContext run) {
    List<LossEntry> named = LossEntry.in(restore.plan());
    if (named.isEmpty()) {
      return new Prepared<>(
          Plans.adding(restore.plan(), read(run).stream().map(Lost::new).toList()), restore.act());
    }
    // An attempt that finds the data moved aside cannot count any more.
    List<LossEntry> counted =
        named.stream().allMatch(loss -> loss.effect() == Loss.Effect.UNKNOWN)
            ? read(run).stream().filter(loss -> loss.effect() != Loss.Effect.UNKNOWN).toList()
            : List.of();
    return new Prepared<>(
        Plans.adding(restore.plan(), counted.stream().map(Lost::new).toList()),
        acting -> {
          new JournalSeries(acting, KEY)
              .add(Json.write(Stream.concat(named.stream(), counted.stream()).toList()));
          return restore.act().apply(acting);
        });
  }

  static List<Loss> recall(RunContext run) {
    Plan.Builder kept = Plan.of("recall", "the loss");
    read(run).forEach(entry -> entry.addTo(kept));
    return kept.build().losses();
  }

  private static List<LossEntry> read(RunContext run) {
    return new JournalSeries(run, KEY)
        .last()
        .map(json -> List.of(Json.read(json, LossEntry[].class)))
        .orElse(List.of());
  }
}
