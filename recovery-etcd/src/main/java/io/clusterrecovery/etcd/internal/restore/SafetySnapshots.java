package io.clusterrecovery.etcd.internal.restore;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.SafetySnapshot;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.host.HostCopy;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotCopy;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The snapshots that a restore takes for safety: of the survivor before anything is changed, and of
 * the restored etcd. They are kept on this machine, so that they outlive the survivor's disk.
 *
 * <p>On a slow link, each takes minutes of the outage. So a restore of the survivor's data fetches
 * the database only once: a copy of it is both snapshots, and own data gets the one from after only
 * if it has none from before. While the API is held closed, a restored snapshot is the one from
 * after.
 */
final class SafetySnapshots {
  private static final long MARGIN = 128L << 20;

  /** Ends earlier if etcd sends nothing for a while. */
  private static final Wait SAVED = Wait.named("a snapshot from etcd", Duration.ofMinutes(15));

  private static final String SWITCHED_OFF =
      "switched off by %s".formatted(Setting.WITHOUT_SAFETY_SNAPSHOTS);
  private static final String PROTECTED = "protected-";
  private static final String RESTORED = "the data that was restored";
  static final String EARLIER = "an earlier attempt";
  private static final String ONCE = "the one from before has all but the last writes";
  private static final String MOVED = "the old data is kept as the safety copy";

  /** Causes that are on this machine, and are mended here before anything is changed. */
  private static final Set<Code> OURS = Set.of(Code.FILE_UNWRITABLE, Code.INTERRUPTED);

  private final RestoreSettings settings;
  private final boolean answers;
  private final boolean copied;
  private final boolean ownData;
  private final boolean apiClosed;
  private final Optional<String> silentData;

  /**
   * Takes none yet.
   *
   * @param answers whether the survivor's etcd answers, and is what it was before the restore
   */
  SafetySnapshots(RestoreSettings settings, boolean answers) {
    this(settings, answers, /* apiClosed= */ false, Optional.empty());
  }

  /**
   * Likewise.
   *
   * @param apiClosed whether the API stays closed after the restore
   * @param silentData the data directory whose database serves as the snapshot from before, since
   *     etcd does not answer and somebody will have to extract objects from it
   */
  SafetySnapshots(
      RestoreSettings settings, boolean answers, boolean apiClosed, Optional<String> silentData) {
    this.silentData = silentData;
    this.settings = settings;
    this.answers = answers;
    this.copied = settings.kind().databaseCopy();
    this.ownData = !copied && settings.snapshot().isEmpty();
    this.apiClosed = apiClosed;
  }

  /**
   * Says what will be taken, and refuses where there is no room for it.
   *
   * @param size how large one of them may be, in bytes
   */
  void describe(long size, Plan.Builder plan) {
    if (settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS)) {
      plan.fact("safety snapshots", "none; " + MOVED);
      return;
    }
    // A rewind takes it from any member with quorum.
    boolean before = answers || copied || settings.rewind() || silentData.isPresent();
    plan.fact(
        "safety snapshot",
        before ? shown("before") : "none, because etcd does not answer; " + MOVED);
    boolean after = !(ownData && before);
    plan.fact("snapshot after the restore", after ? shown("after") : "none, because " + ONCE);
    Path folder = existing(settings.tuning().safetyFolder());
    for (Refusal why : findObstacles(folder, size * (before && after ? 2 : 1) + MARGIN)) {
      if (before) {
        plan.refuse(why);
      } else {
        // The restore is good without the snapshot from after, which must not prolong the outage.
        plan.warn(
            "The snapshot after the restore cannot be saved in %s. %s"
                .formatted(folder, why.next()));
        plan.note(why.found());
      }
    }
  }

  private static List<Refusal> findObstacles(Path folder, long needed) {
    String found;
    try {
      if (Files.isDirectory(folder) && Files.isWritable(folder)) {
        return room(folder, Files.getFileStore(folder).getUsableSpace(), needed);
      }
      found =
          "The safety snapshots cannot be saved: %s is no folder that this user may write to."
              .formatted(folder);
    } catch (IOException e) {
      found =
          "The SDK could not check the free space for safety snapshots in %s: %s."
              .formatted(folder, FailureText.of(e, folder));
    }
    return List.of(
        new Refusal(
            Code.FILE_UNWRITABLE,
            found,
            "Name another folder with %s.".formatted(Setting.SNAPSHOT_FOLDER)));
  }

  static List<Refusal> room(Path folder, long free, long needed) {
    return free >= needed
        ? List.of()
        : List.of(
            new Refusal(
                Code.DISK_FULL,
                "This machine has %s MiB free in %s, but the safety snapshots need %s MiB."
                    .formatted(free >> 20, folder, needed >> 20),
                "Free some space there, or name another folder with %s."
                    .formatted(Setting.SNAPSHOT_FOLDER)));
  }

  /**
   * Takes the snapshot from before, unless the restore will keep its copy.
   *
   * @return that snapshot, once the restore is made
   */
  Supplier<SafetySnapshot> beginBefore(OldDataWatch old, RunContext run) {
    if (copied || silentData.filter(directory -> fetch(directory, run)).isPresent()) {
      return () -> keptBefore(run, "the survivor's database before the restore");
    }
    SafetySnapshot taken = before(old, run);
    return () -> taken;
  }

  /** {@return whether the database was kept} The restore moves it aside in any case. */
  private boolean fetch(String directory, RunContext run) {
    if (settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS)) {
      return false;
    }
    try (HostCopy copy = HostCopy.of(settings.survivor(), HostDatabase.path(directory))) {
      keepAsBefore(settings, Snapshot.inspect(copy.file()), run);
      return true;
    } catch (IOException | RefusedException e) {
      run.line("No safety snapshot, " + MOVED + ": " + FailureText.of(e));
      return false;
    }
  }

  /**
   * Keeps a checked copy of the stopped survivor's database. It replaces an earlier attempt's,
   * unless somebody has put older data on the host since.
   */
  static void keepAsBefore(RestoreSettings settings, Snapshot copy, RunContext run) {
    boolean older =
        findEarlier(settings, run.runId(), "before")
            .or(() -> recall("before", run, EARLIER))
            .filter(earlier -> earlier.revision() > copy.contents().revision())
            .isPresent();
    if (!settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS) && !older) {
      keep(copy, file(settings, run.runId(), "before"));
    }
  }

  private static Snapshot keep(Snapshot snapshot, Path file) {
    try {
      return SnapshotCopy.write(snapshot, file);
    } catch (IOException e) {
      throw unsaved(file, e);
    }
  }

  private static RefusedException unsaved(Path file, IOException e) {
    return refused(
        Code.FILE_UNWRITABLE,
        "The snapshot %s was not saved: %s.".formatted(file, FailureText.of(e, file)),
        "Correct the folder's permissions, or free some space there.",
        e);
  }

  /** The data is kept also if etcd sends no snapshot: its data is moved, never removed. */
  SafetySnapshot before(OldDataWatch old, RunContext run) {
    if (settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS)) {
      return none(SWITCHED_OFF + "; " + MOVED);
    }
    if (!answers) {
      return findEarlier(settings, run.runId(), "before")
          .or(() -> recall("before", run, EARLIER))
          .orElseGet(() -> none("etcd did not answer; " + MOVED));
    }
    try {
      // The snapshot of an earlier attempt lacks the later writes.
      return taken(
          old.hasMoved() ? "before-" + old.now().highest() : "before",
          run,
          "the survivor before the restore");
    } catch (RefusedException e) {
      if (OURS.contains(e.code())) {
        throw e;
      }
      run.line("No safety snapshot, " + MOVED + ": " + e.found());
      return none(MOVED + "; " + e.found());
    }
  }

  /** {@return the snapshot from before, if an earlier attempt has left one} Takes none. */
  SafetySnapshot keptBefore(RunContext run, String words) {
    if (Files.exists(file("before", run)) || run.remembered(PROTECTED + "before").isPresent()) {
      return taken("before", run, words);
    }
    return none(
        (settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS) ? SWITCHED_OFF + "; " : "") + MOVED);
  }

  /**
   * Saves the snapshot from before. That of an earlier attempt stays until the new one is whole.
   */
  Snapshot replaceBefore(EtcdCluster from, RunContext run) {
    Path file = file("before", run);
    Path fresh = Path.of(file + ".new");
    try {
      Files.deleteIfExists(fresh);
      Snapshot saved = save(from, fresh, run);
      Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
      return new Snapshot(file, saved.size(), saved.sha256(), saved.checksum(), saved.contents());
    } catch (IOException e) {
      throw unsaved(fresh, e);
    }
  }

  /** {@return the file that is kept} It is encrypted if the source or the site has a key. */
  Path protect(Path saved) {
    return SnapshotProtection.protect(settings, saved);
  }

  /**
   * The restore is good whether or not this succeeds.
   *
   * @param restored empty for the survivor's own data
   */
  SafetySnapshot after(Optional<Snapshot> restored, SafetySnapshot before, RunContext run) {
    if (settings.forces(Setting.WITHOUT_SAFETY_SNAPSHOTS)) {
      return none(SWITCHED_OFF);
    }
    try {
      if (apiClosed && restored.isPresent()) {
        return taken("after", run, RESTORED, file -> keep(restored.get(), file));
      }
      if (restored.isPresent() || before.file().isEmpty()) {
        return taken("after", run, "the restored etcd");
      }
      return ownData ? none(ONCE) : copyAsAfter(before, run);

    } catch (RecoveryException e) {
      run.line("No snapshot of the restored etcd, take one by hand: " + e.found());
      return none(e.found());
    }
  }

  /** An encrypted file serves as both, because it cannot be checked as a copy would be. */
  private SafetySnapshot copyAsAfter(SafetySnapshot before, RunContext run) {
    Path kept = before.file().orElseThrow();
    return kept.equals(file("before", run))
        ? taken("after", run, RESTORED, file -> keep(Snapshot.inspect(kept), file))
        : new SafetySnapshot(before.file(), before.revision(), RESTORED);
  }

  /** {@return the protected file of an earlier attempt} It cannot be inspected. */
  static Optional<SafetySnapshot> recall(String when, RunContext run, String words) {
    return run.remembered(PROTECTED + when)
        .map(text -> text.split(" ", 2))
        .map(parts ->
            new SafetySnapshot(Optional.of(Path.of(parts[1])), Long.parseLong(parts[0]), words));
  }

  /** {@return the plain file that an earlier attempt has left on this machine} */
  static Optional<SafetySnapshot> findEarlier(RestoreSettings settings, RunId run, String when) {
    Path file = file(settings, run, when);
    return Reading.find(() -> Optional.of(file).filter(Files::exists).map(Snapshot::inspect))
        .orNote("the safety snapshot " + file)
        .map(saved -> new SafetySnapshot(Optional.of(file), saved.contents().revision(), EARLIER));
  }

  static SafetySnapshot none(String why) {
    return new SafetySnapshot(Optional.empty(), 0, why);
  }

  private SafetySnapshot taken(String when, RunContext run, String words) {
    return taken(when, run, words, file -> save(settings.etcd(), file, run));
  }

  /**
   * An earlier attempt may have taken it already. A protected file cannot be inspected, so the run
   * remembers its revision and its name.
   */
  private SafetySnapshot taken(
      String when, RunContext run, String words, Function<Path, Snapshot> take) {
    Optional<SafetySnapshot> earlier = recall(when, run, words);
    if (earlier.isPresent()) {
      return earlier.get();
    }
    Path file = file(when, run);
    Snapshot saved = Files.exists(file) ? Snapshot.inspect(file) : take.apply(file);
    long revision = saved.contents().revision();
    Path kept = protect(saved.file());
    if (!kept.equals(saved.file())) {
      run.once(PROTECTED + when, () -> revision + " " + kept);
    }
    return new SafetySnapshot(Optional.of(kept), revision, words);
  }

  private Path file(String when, RunContext run) {
    return file(settings, run.runId(), when);
  }

  private static Path file(RestoreSettings settings, RunId run, String when) {
    return settings.tuning().safetyFolder().resolve(run + "-" + when + ".db");
  }

  private Snapshot save(EtcdCluster from, Path file, RunContext run) {
    try {
      Files.createDirectories(settings.tuning().safetyFolder());
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNWRITABLE,
          "The folder %s cannot be created: %s."
              .formatted(
                  settings.tuning().safetyFolder(),
                  FailureText.of(e, settings.tuning().safetyFolder())),
          "Name another folder with %s.".formatted(Setting.SNAPSHOT_FOLDER),
          e);
    }
    run.line("saving " + file);
    return run.await(SAVED, () -> Poll.done(Snapshot.save(from, file)));
  }

  private String shown(String when) {
    return settings.tuning().safetyFolder().resolve("RUN-" + when + ".db").toString();
  }

  private static Path existing(Path folder) {
    Path at = folder;
    while (!Files.exists(at) && at.getParent() != null) {
      at = at.getParent();
    }
    return at;
  }
}
