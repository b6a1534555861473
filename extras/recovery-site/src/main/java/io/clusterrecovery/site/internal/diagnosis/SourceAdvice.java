package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Code;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.internal.ranking.AdvisedSource;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The source that the diagnosis advises for a restore on one master. It is asked once, so that the
 * plan and its run agree; the restore checks each source for itself. Thread-safe.
 */
public final class SourceAdvice implements Supplier<AdvisedSource> {
  private static final Set<Advice.Action> RESTORES =
      Set.of(
          Advice.Action.RESTORE_OWN_DATA,
          Advice.Action.RESTORE_DATABASE_COPY,
          Advice.Action.RESTORE_SNAPSHOT);

  private final String survivor;
  private final Supplier<Seen> diagnosis;
  private volatile @Nullable AdvisedSource chosen;

  /**
   * The parts of a diagnosis that decide.
   *
   * @param ownData whether the platform restores anything but snapshots
   * @param backupAhead whether the site's newest backup has a later revision than the survivor
   */
  public record Seen(List<Advice> advice, boolean ownData, boolean backupAhead) {}

  public SourceAdvice(String survivor, Supplier<Seen> diagnosis) {
    this.survivor = survivor;
    this.diagnosis = diagnosis;
  }

  @Override
  public AdvisedSource get() {
    AdvisedSource source = chosen == null ? choose(survivor, diagnosis.get()) : chosen;
    chosen = source;
    return source;
  }

  /** Without advice to restore, the source that loses least lets the restore tell its refusals. */
  static AdvisedSource choose(String survivor, Seen seen) {
    AdvisedSource usual = seen.ownData() ? AdvisedSource.OWN_DATA : AdvisedSource.FRESH_SNAPSHOT;
    Advice best =
        seen.advice().stream()
            .filter(one -> RESTORES.contains(one.action()))
            .findFirst()
            .orElse(null);
    if (best == null) {
      return usual;
    }
    boolean needsFile =
        best.action() == Advice.Action.RESTORE_SNAPSHOT && (seen.ownData() || seen.backupAhead());
    if (needsFile || best.needs() == Advice.Need.CHOICE || !best.hosts().contains(survivor)) {
      throw Refusals.refused(
          Code.SNAPSHOT_UNREADABLE,
          "No source is given, and the SDK cannot choose one for %s. The diagnosis says: %s"
              .formatted(survivor, best.text()),
          "Follow that advice, or name the source yourself: %s, %s or %s."
              .formatted(Setting.OWN_DATA, Setting.DATABASE_COPY, Setting.SNAPSHOT.with("file")));
    }
    return best.action() == Advice.Action.RESTORE_DATABASE_COPY
        ? AdvisedSource.DATABASE_COPY
        : usual;
  }
}
