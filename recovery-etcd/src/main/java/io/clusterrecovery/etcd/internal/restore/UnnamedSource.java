package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.SafetySnapshot;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotSource;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import io.clusterrecovery.etcd.internal.ranking.AdvisedSource;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.PrivateFolder;
import io.clusterrecovery.internal.shared.plan.FactNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the source of a restore whose caller has named none. An outage has one source: once an
 * attempt has begun, the cluster no longer shows what was best. So the advice is asked only if
 * neither the journal nor the survivor has an earlier choice.
 */
public final class UnnamedSource {
  /** A key in journals. Its value is a {@link RestoreSource#id()}. */
  private static final String KEY = "source";

  private static final String OWN_DATA = new RestoreSource.Survivor().id();
  private static final String DATABASE_COPY = new RestoreSource.DatabaseCopy().id();
  private static final Wait SAVED = Wait.named("a snapshot from etcd", Duration.ofMinutes(15));

  private final RestoreSettings settings;
  private final RunContext run;
  private @Nullable Snapshot fresh;

  /** Stands for the snapshot of a finished restore, which needs its file no more. */
  record Finished(String sha256) implements SnapshotSource {
    @Override
    public Path open(RunContext run, Plan.Builder plan) {
      throw new IllegalStateException("a finished restore opens no snapshot");
    }
  }

  private UnnamedSource(RestoreSettings settings, RunContext run) {
    this.settings = settings;
    this.run = run;
  }

  /** Plans the restore that {@code planner} makes of the settings with a source. */
  public static Prepared<RestoreResult> prepare(
      RestoreSettings settings,
      Supplier<AdvisedSource> advice,
      RunContext run,
      Function<RestoreSettings, Prepared<RestoreResult>> planner) {
    UnnamedSource source = new UnnamedSource(settings, run);
    RestoreSettings chosen = source.findEarlier().orElseGet(() -> source.follow(advice.get()));
    Prepared<RestoreResult> restore = planner.apply(chosen);
    if (restore.plan().satisfied()) {
      return restore;
    }
    return new Prepared<>(
        restore.plan().toBuilder().fact(FactNames.SOURCE, describe(chosen)).build(),
        acting -> {
          source.keep(chosen, acting);
          return restore.act().apply(acting);
        });
  }

  private Optional<RestoreSettings> findEarlier() {
    RemoteHost host = settings.survivor();
    List<RestoreRecord> records = RestoreRecord.readAll(host);
    Optional<RestoreRecord> finished =
        records.stream()
            .filter(record -> record.run().equals(run.runId().value()))
            .findFirst()
            .or(() ->
                records.stream()
                    .max(Comparator.comparing(RestoreRecord::verified))
                    .filter(_ -> hasQuorum()));
    if (finished.isPresent()) {
      // A platform with own data has other steps after a snapshot, so that one must be named.
      String id = finished.get().snapshotSha256();
      return withoutFile(id)
          .or(() ->
              Optional.of(
                  settings.method().restoresOwnData()
                      ? follow(AdvisedSource.OWN_DATA)
                      : settings.withSource(Optional.of(new Finished(id)), false)));
    }
    Optional<String> remembered = run.remembered(KEY);
    if (remembered.isPresent()) {
      return Optional.of(continuing(run.runId(), remembered.get()));
    }
    return UnfinishedRestore.among(RestoreMarker.on(host), records)
        .map(RestoreMarker::run)
        .flatMap(id -> SingleRestore.read(host, id).map(stored -> continuing(id, stored.source())));
  }

  private boolean hasQuorum() {
    EtcdEndpoints etcd = EtcdEndpoints.of(settings.etcd());
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return client.status().seesLeader();
    } catch (EtcdCallException silent) {
      return false;
    }
  }

  private Optional<RestoreSettings> withoutFile(String id) {
    return Optional.of(id)
        .filter(Set.of(OWN_DATA, DATABASE_COPY)::contains)
        .map(_ -> settings.withSource(Optional.empty(), id.equals(DATABASE_COPY)));
  }

  /** A fresh snapshot is kept as the one from before. Without that file, etcd may still have it. */
  private RestoreSettings continuing(RunId earlier, String id) {
    return withoutFile(id)
        .orElseGet(() -> {
          Optional<Path> kept =
              SafetySnapshots.findEarlier(settings, earlier, "before")
                  .flatMap(SafetySnapshot::file);
          SnapshotSource source =
              (planning, plan) -> {
                Path file = kept.isPresent() ? kept.get() : save(planning).file();
                if (!Snapshot.inspect(file).sha256().equals(id)) {
                  throw Refusals.refused(
                      Code.SNAPSHOT_UNREADABLE,
                      "Run %s has begun to restore a snapshot that this machine does not have in plain."
                          .formatted(earlier),
                      "Give the same snapshot with %s. If the run has taken it from the survivor, it is that run's safety snapshot from before."
                          .formatted(Setting.SNAPSHOT.with("file")));
                }
                return file;
              };
          return settings.withSource(Optional.of(source), false);
        });
  }

  private RestoreSettings follow(AdvisedSource advised) {
    return advised == AdvisedSource.FRESH_SNAPSHOT
        ? settings.withSource(Optional.of((planning, plan) -> save(planning).file()), false)
        : settings.withSource(Optional.empty(), advised == AdvisedSource.DATABASE_COPY);
  }

  private static String describe(RestoreSettings chosen) {
    String words =
        chosen.snapshot().isPresent()
            ? "a fresh snapshot of %s"
            : chosen.kind().databaseCopy() ? "a copy of the database on %s" : "the own data of %s";
    return words.formatted(chosen.memberName());
  }

  /** etcd sends one without quorum too, and the same one until it has quorum again. */
  private Snapshot save(RunContext planning) {
    if (fresh != null) {
      return fresh;
    }
    try {
      PrivateFolder folder = PrivateFolder.create();
      planning.atEnd(folder::closeOrWarn);
      Path file = folder.file("snapshot.db");
      PrivateFolder.setOrigin(file, "the fresh snapshot of " + settings.memberName());
      fresh =
          planning.at("etcd").await(SAVED, () -> Poll.done(Snapshot.save(settings.etcd(), file)));
      return fresh;
    } catch (IOException | RefusedException e) {
      planning.stopIfInterrupted();
      throw Refusals.refused(
          Code.SNAPSHOT_UNREADABLE,
          "This platform restores only snapshots, and the SDK could not take a fresh one of %s: %s"
              .formatted(
                  settings.memberName(),
                  e instanceof RefusedException refusal
                      ? refusal.found()
                      : FailureText.of(e) + "."),
          "Start its etcd, or give a snapshot with %s.".formatted(Setting.SNAPSHOT.with("file")),
          e);
    }
  }

  private void keep(RestoreSettings chosen, RunContext acting) {
    if (fresh != null) {
      SafetySnapshots.keepAsBefore(settings, fresh, acting);
      acting.once(KEY, fresh::sha256);
    } else if (chosen.snapshot().isEmpty()) {
      acting.once(KEY, () -> chosen.kind().databaseCopy() ? DATABASE_COPY : OWN_DATA);
    }
  }
}
