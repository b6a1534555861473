package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Deletes old backups of one cluster.
 *
 * <ol>
 *   <li>Reads the newest signed backups until one is unchanged and not stale. That one stays, with
 *       all newer ones. Without such a backup, nothing is deleted.
 *   <li>Keeps a backup if its count or the age of its newest point says so, if the store has locked
 *       it, or if no pinned signer has signed it for this cluster. A backup of another history
 *       stays too, and does not count.
 *   <li>Deletes the others, each after its saved changes and before its signature file. Also
 *       deletes what killed runs left more than a day ago.
 *   <li>Lists the store again.
 * </ol>
 *
 * <p>Immutable and thread-safe; safe to run again.
 *
 * <p>A backup also stays in these cases:
 *
 * <ul>
 *   <li>Its saved changes reach further than those of the newest good backup.
 *   <li>It has fewer gaps than all newer ones, such as the last backup before a master failed.
 *   <li>It has a higher revision than all newer ones, such as the last backup before etcd lost its
 *       data.
 *   <li>No newer backup has one of the masters in the site file, and this one does.
 *   <li>Its signature file cannot be read, its date is in the future, or its length differs from
 *       the signed length.
 * </ul>
 */
public final class BackupPruner implements RecoveryStep<List<String>> {
  private final ClusterBackups backups;
  private final PruneRules rules;

  private BackupPruner(ClusterBackups backups, PruneRules rules) {
    this.backups = backups;
    this.rules = rules;
  }

  /**
   * Prunes now.
   *
   * @return the names of the deleted backups
   * @throws RefusedException if the store has no good backup of this cluster; nothing was deleted
   */
  public List<String> prune() {
    return RunContext.standalone().carryOut(this);
  }

  /**
   * Carries out a plan that was made earlier.
   *
   * @return the names of the deleted backups
   * @throws RefusedException if something has changed since the plan was made
   */
  public List<String> prune(Plan accepted) {
    return RunContext.standalone().carryOut(this, accepted);
  }

  @Override
  public String operation() {
    return "prune backups";
  }

  @Override
  public Prepared<List<String>> prepare(RunContext run) {
    Catalog catalog = backups.catalog(run.clock().now()).readAll();
    ChainPruning chains = new ChainPruning(catalog);
    BackupStore store = catalog.store();
    Instant now = catalog.now();
    Plan.Builder plan = Plan.of(operation(), store.toString());
    List<StoredBackup> own = leaveForeignOut(catalog.own().toList(), plan);
    Backup good = newestGood(catalog, own, plan, run);
    chains.gapOf(good).map(Refusal::found).ifPresent(plan::warn);
    Map<Change, List<BackupStore.Entry>> going = new LinkedHashMap<>();
    Map<Change, List<BackupStore.Entry>> segments = new HashMap<>();
    Map<Backup, String> lastWith = BackupOrigins.findNewestWithEach(backups.cluster().hosts(), own);
    List<String> names = new ArrayList<>();
    rules
        .decide(own.stream().map(StoredBackup::backup).toList(), good, now, chains::endOf)
        .forEach((backup, reason) -> {
          List<BackupStore.Entry> files =
              Stream.of(backup.name(), backup.name() + BackupName.SIGNATURE)
                  .flatMap(name -> catalog.finished(name).stream())
                  .toList();
          reason
              .or(() -> Optional.ofNullable(lastWith.get(backup)).map("the newest with "::concat))
              .or(() -> lock(store, files))
              .or(() -> chains.lockOf(backup.name()))
              .ifPresentOrElse(
                  why -> plan.fact("stays (%s)".formatted(why), backup.name()),
                  () -> {
                    List<BackupStore.Entry> chain = chains.filesOf(backup.name());
                    String what =
                        "delete " + backup.name() + (chain.isEmpty() ? "" : " with its changes");
                    Change change = deletion(what, backup.name(), store);
                    going.put(change, files);
                    segments.put(change, chain);
                    names.add(backup.name());
                  });
        });
    for (BackupStore.Entry file : catalog.entries()) {
      if (isLeftOver(file, catalog, now)
          && (file.unfinished() || store.lock(file.name()).isEmpty())) {
        going
            .computeIfAbsent(
                deletion("delete the leftover " + file.name(), "leftover/" + file.name(), store),
                any -> new ArrayList<>())
            .add(file);
      }
    }
    Map<String, List<BackupStore.Entry>> leftSegments = new TreeMap<>();
    own.stream()
        .map(stored -> stored.backup().name())
        .filter(name -> !names.contains(name) && !chains.findAbandoned(name).isEmpty())
        .forEach(name -> leftSegments.put(name, chains.findAbandoned(name)));
    chains.findGone().forEach(name -> leftSegments.put(name, chains.filesOf(name)));
    leftSegments.forEach((name, files) -> {
      Change change = deletion("delete the leftover changes of " + name, "changes/" + name, store);
      going.put(change, List.of());
      segments.put(change, files);
    });
    going.keySet().forEach(plan::change);
    return new Prepared<>(
        FinishedWork.allow(plan.build()),
        acting -> {
          if (!going.isEmpty()) {
            acting.confirm(List.copyOf(going.keySet()).subList(0, 1));
            verify(good, List.of(), acting);
          }
          going.forEach((change, files) ->
              acting.change(
                  change,
                  () -> {
                    chains.delete(segments.getOrDefault(change, List.of()));
                    files.forEach(store::delete);
                  }));
          verify(good, names, acting);
          return List.copyOf(names);
        });
  }

  /** A copy's backups must not push the cluster's own out, and are not this site's to delete. */
  private List<StoredBackup> leaveForeignOut(List<StoredBackup> all, Plan.Builder plan) {
    BackupOrigins origins = new BackupOrigins(backups.cluster(), all::stream);
    List<StoredBackup> own = new ArrayList<>();
    for (StoredBackup stored : all) {
      if (origins.isForeign(stored)) {
        plan.fact(
            "stays (another history, taken on %s)".formatted(BackupOrigins.placeOf(stored)),
            stored.backup().name());
      } else {
        own.add(stored);
      }
    }
    if (own.isEmpty() && !all.isEmpty()) {
      throw BackupOrigins.noneOwn(all.get(0));
    }
    return own;
  }

  private static Backup newestGood(
      Catalog catalog, List<StoredBackup> own, Plan.Builder plan, RunContext run) {
    List<Refusal> unread = new ArrayList<>();
    for (StoredBackup stored : own) {
      if (stored.backup().problem().isEmpty() && !stored.backup().stale()) {
        try {
          stored.copyTo(OutputStream.nullOutputStream(), run);
          return stored.backup();
        } catch (RefusedException e) {
          if (!StoredBackup.isOfOneFile(e)) {
            throw e;
          }
          plan.warn(e.found());
          if (e.code() != Code.BACKUP_DAMAGED) {
            unread.addAll(e.refusals());
          }
        }
      }
    }
    if (!unread.isEmpty()) {
      throw new RefusedException(unread.get(0), null);
    }
    throw own.isEmpty()
        ? catalog.empty()
        : refused(
            Code.BACKUP_MISSING,
            "%s has no backup of this cluster that is signed, unchanged and not stale, so nothing is deleted.%s"
                .formatted(
                    catalog.store(),
                    own.get(0).backup().problem().map(why -> " " + why.found()).orElse("")),
            "Run 'recover backup verify' to see why. Take a good backup, then prune again.");
  }

  private static Optional<String> lock(BackupStore store, List<BackupStore.Entry> files) {
    return files.stream().flatMap(file -> store.lock(file.name()).stream()).findFirst();
  }

  /** An unfinished upload, or a signature file whose backup was never published or is deleted. */
  private static boolean isLeftOver(BackupStore.Entry file, Catalog catalog, Instant now) {
    String backup = BackupName.withoutSignature(file.name());
    return catalog.isOwn(backup)
        && BackupName.parse(backup).orElseThrow().time().plus(PruneRules.ABANDONED).isBefore(now)
        && (file.unfinished() || catalog.finished(backup).isEmpty());
  }

  private static Change deletion(String what, String id, BackupStore store) {
    return Change.of("backup/prune/" + id, what, store.toString(), "there", "gone").withoutUndo();
  }

  private void verify(Backup good, List<String> deleted, RunContext run) {
    Catalog after = backups.catalog(run.clock().now());
    List<String> left = deleted.stream().filter(name -> after.finished(name).isPresent()).toList();
    if (!left.isEmpty() || after.finished(good.name()).isEmpty()) {
      throw run.failure(
          Code.VERIFICATION_FAILED,
          left.isEmpty()
              ? "The backup %s is gone, although it was to stay.".formatted(good.name())
              : "%s still has %s.".formatted(after.store(), String.join(", ", left)),
          "Look at the store with 'recover backup list', and find out who else changes it.",
          null);
    }
  }

  @Override
  public String toString() {
    return "BackupPruner[%s]".formatted(rules);
  }

  /** Collects the settings. A backup stays if one of them keeps it. Not thread-safe. */
  public static final class Builder {
    private final ClusterBackups backups;
    private @Nullable Integer count;
    private @Nullable Duration within;

    Builder(ClusterBackups backups) {
      this.backups = backups;
    }

    /** Keeps so many of the newest good backups, at least one. */
    public Builder keep(int count) {
      if (count < 1) {
        throw new IllegalArgumentException(
            "%s needs 1 or more, not ".formatted(Setting.KEEP) + count);
      }
      this.count = SetOnce.value("keep", this.count, count);
      return this;
    }

    /** Keeps the backups that are younger than this, which is more than zero. */
    public Builder keepWithin(Duration age) {
      this.within = SetOnce.value("keepWithin", this.within, Limits.positive("keepWithin", age));
      return this;
    }

    /**
     * {@return the operation} Does no I/O.
     *
     * @throws IllegalStateException if neither a count nor an age was given
     */
    public BackupPruner build() {
      if (count == null && within == null) {
        throw new IllegalStateException(
            "say which backups stay: %s, %s, or both".formatted(Setting.KEEP, Setting.KEEP_WITHIN));
      }
      return new BackupPruner(
          backups,
          new PruneRules(
              Objects.requireNonNullElse(count, 0),
              Objects.requireNonNullElse(within, Duration.ZERO)));
    }

    @Override
    public String toString() {
      return "BackupPruner, not built yet";
    }
  }
}
