package io.clusterrecovery.etcd.internal.diagnosis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Prescription;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.restore.RestoreProgress;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locks that runs hold on the hosts. They refuse every other remedy, and a cure by hand can
 * spoil a run that is half done.
 *
 * <p>For a restore or a rewind, abandoning comes first while the old data serves, and also if the
 * restored etcd has stopped and the old cluster serves instead. If the run has already replaced one
 * member's data, its rollback comes first.
 *
 * @param byHost the text of each lock, by the name of its host
 * @param restores the restores of those runs, by the runs' ids
 */
public record RunLocks(Map<String, String> byHost, Map<String, Restore> restores) {
  static final RunLocks NONE = new RunLocks(Map.of(), Map.of());

  /** The journals of {@code recover} (docs/stored-data.md). Its usual folder need not be typed. */
  private static final Pattern OF_RECOVER =
      Pattern.compile(
          "(?:.*/cluster-recovery/runs/)?(?<run>(?:/.*/)?\\d{8}-\\d{6}(?:-[0-9a-f]{6})?)/(?<rollback>rollback-)?journal");

  /** A restore, and the name of its host. */
  record Restore(String survivor, RestoreProgress progress) {}

  /** The hosts that one run has locked; the entry is empty if it cannot be parsed. */
  private record Held(Optional<LockEntry> entry, List<String> hosts) {}

  /** The cases of a run that holds locks. Each has its own ways to end the run. */
  private enum RunState {
    WITHOUT_JOURNAL,
    PARTLY_ROLLED_BACK,
    ENDED_ON_SURVIVOR,
    WOULD_REPLACE_SERVED_DATA,
    MOVED_BESIDE_OLD_CLUSTER,
    RESTORED_BESIDE_OTHER_CLUSTER,
    MOVED,
    UNFINISHED
  }

  /** {@return the text of a host's lock} */
  static Optional<String> read(RemoteHost host) {
    return host.read(LockEntry.FILE).map(bytes -> new String(bytes, UTF_8));
  }

  /**
   * {@return these locks with the restores that these hosts record} Asks only if there is a lock.
   */
  RunLocks withRestoresOn(List<HostToObserve> hosts, RestoreMethod method) {
    return new RunLocks(
        byHost,
        readRestores(
            runs().stream().flatMap(run -> run.entry().stream()).map(LockEntry::run).toList(),
            hosts,
            method));
  }

  /** {@return the restores of these runs, by their ids} */
  static Map<String, Restore> readRestores(
      Collection<String> runs, List<HostToObserve> hosts, RestoreMethod method) {
    Map<String, Restore> found = new HashMap<>();
    for (String run : runs) {
      Concurrently.map(hosts, host -> restoreOn(host, method, run))
          .forEach(restore -> restore.ifPresent(one -> found.put(run, one)));
    }
    return found;
  }

  private static Optional<Restore> restoreOn(HostToObserve host, RestoreMethod method, String run) {
    return Reading.find(() ->
            RestoreProgress.on(host.host(), method, run)
                .map(progress -> new Restore(host.name(), progress)))
        .orNote("how far the run " + run + " has come");
  }

  /**
   * {@return one finding for each run, with the ways to end it, the least loss first}
   *
   * @param serving the hosts whose members have quorum
   */
  List<Finding> find(List<String> serving) {
    return runs().stream()
        .map(run ->
            new Finding(
                Rank.LOCK,
                List.of(
                    new Cause(
                        Cause.Kind.UNFINISHED_RUN,
                        run.hosts().get(0),
                        evidence(run),
                        "If that run still works, wait for it. If not, continue it or abandon it; 'recover diagnose' prints the commands.",
                        List.of())),
                run.entry()
                    .map(lock -> waysToEnd(lock, run.hosts(), serving))
                    .orElseGet(() -> List.of(removeFile(run)))))
        .toList();
  }

  private List<Held> runs() {
    Map<Optional<String>, Held> runs = new LinkedHashMap<>();
    new TreeMap<>(byHost)
        .forEach((host, text) -> {
          Optional<LockEntry> entry = LockEntry.parse(text);
          runs.computeIfAbsent(entry.map(LockEntry::run), run -> new Held(entry, new ArrayList<>()))
              .hosts()
              .add(host);
        });
    return List.copyOf(runs.values());
  }

  private String evidence(Held run) {
    String hosts = MemberName.inWords(run.hosts());
    return run.entry()
        .map(lock ->
            "A run of %s has locked %s since %s.%s%s"
                .formatted(
                    lock.owner(),
                    hosts,
                    lock.since().truncatedTo(ChronoUnit.SECONDS),
                    purpose(lock).map(" It is %s."::formatted).orElse(""),
                    tellMoved(lock)))
        .orElse("The lock file on %s cannot be read.".formatted(hosts));
  }

  private String tellMoved(LockEntry lock) {
    Restore restore = restores.get(lock.run());
    return restore != null && restore.progress() == RestoreProgress.MOVED
        ? " The old data of %s is aside. Any data in its place is the restored one, whatever its revision."
            .formatted(restore.survivor())
        : "";
  }

  /** The locks of earlier releases do not say it. */
  private Optional<String> purpose(LockEntry lock) {
    return lock.purpose()
        .or(() ->
            Optional.ofNullable(restores.get(lock.run()))
                .map(restore -> "a restore or a rewind on " + restore.survivor()));
  }

  private static Prescription removeFile(Held run) {
    return Prescription.of(
        Advices.of(
            Advice.Action.RESUME,
            "Find out who wrote %s on %s. If no run uses that file, remove it."
                .formatted(LockEntry.FILE, MemberName.inWords(run.hosts())),
            run.hosts(),
            Advice.Need.REPAIR));
  }

  /** {@return the first case that fits the run} */
  private static RunState classify(
      LockEntry lock, @Nullable Restore restore, List<String> hosts, List<String> serving) {
    if (lock.journal() == null) {
      return RunState.WITHOUT_JOURNAL;
    }
    if (restore == null) {
      return !serving.isEmpty() && lock.restore() != null
          ? RunState.WOULD_REPLACE_SERVED_DATA
          : RunState.UNFINISHED;
    }
    if (restore.progress() == RestoreProgress.UNDONE) {
      return RunState.PARTLY_ROLLED_BACK;
    }
    if (!hosts.contains(restore.survivor())) {
      return RunState.ENDED_ON_SURVIVOR;
    }
    if (!serving.isEmpty() && restore.progress() == RestoreProgress.NOT_MOVED) {
      return RunState.WOULD_REPLACE_SERVED_DATA;
    }
    boolean moved = restore.progress() == RestoreProgress.MOVED;
    if (moved && !List.of(restore.survivor()).containsAll(serving)) {
      return RunState.MOVED_BESIDE_OLD_CLUSTER;
    }
    // The run has locked each member that it has added.
    if (!serving.isEmpty() && Collections.disjoint(serving, hosts)) {
      return RunState.RESTORED_BESIDE_OTHER_CLUSTER;
    }
    return moved ? RunState.MOVED : RunState.UNFINISHED;
  }

  private List<Prescription> waysToEnd(LockEntry lock, List<String> hosts, List<String> serving) {
    Restore restore = restores.get(lock.run());
    return switch (classify(lock, restore, hosts, serving)) {
      case WITHOUT_JOURNAL ->
          List.of(
              abandon(
                  "Wait until that run has ended. If nothing of it is active any more, abandon it.",
                  lock,
                  hosts));
      case PARTLY_ROLLED_BACK ->
          List.of(
              rollBack(
                  "That run was rolled back, but not on all hosts. Repeat its rollback.",
                  lock.run(),
                  hosts),
              orAbandon(lock, hosts));
      case ENDED_ON_SURVIVOR ->
          List.of(
              abandon(
                  "That run has ended on %s, and has left this lock behind. Abandon it."
                      .formatted(requireNonNull(restore).survivor()),
                  lock,
                  hosts));
      case WOULD_REPLACE_SERVED_DATA ->
          List.of(
              abandon(
                  "etcd serves, and that run would replace its data. If the run still works, ask its owner. If it has stopped, abandon it.",
                  lock,
                  hosts),
              goOn(
                  "Only if you still want the data replaced, continue the run %s. If that loses more than was accepted, it shows the loss and asks.",
                  lock, hosts));
      case MOVED_BESIDE_OLD_CLUSTER ->
          List.of(
              rollBack(
                  "The old cluster serves, and that run has replaced the data of one member. To keep the old cluster's writes, roll the run back.",
                  lock.run(),
                  hosts),
              abandon(
                  "Only if that is not possible, abandon the run, and then keep the cluster that serves.",
                  lock,
                  hosts));
      case RESTORED_BESIDE_OTHER_CLUSTER ->
          List.of(
              abandon(
                  "etcd serves on %s, and not on %s, where that run has restored it. To keep the cluster that serves, abandon the run."
                      .formatted(MemberName.inWords(serving), requireNonNull(restore).survivor()),
                  lock,
                  hosts),
              goOn(
                  "Only to keep the restored cluster instead, stop the other one for good, start the restored etcd, and continue the run %s.",
                  lock, hosts));
      case MOVED ->
          List.of(
              finish(lock, hosts),
              rollBack(
                  "If that is not possible or not wanted, roll the run back. That puts etcd's old data back, and works on any machine.",
                  lock.run(),
                  hosts),
              abandon("Only if the rollback is refused, abandon the run.", lock, hosts));
      case UNFINISHED -> List.of(finish(lock, hosts), orAbandon(lock, hosts));
    };
  }

  private static Prescription finish(LockEntry lock, List<String> hosts) {
    return goOn(
        "Finish that run first. If it still works, wait for it. If it has stopped, continue it %s.",
        lock, hosts);
  }

  private static Prescription orAbandon(LockEntry lock, List<String> hosts) {
    return abandon("If that is not possible or not wanted, abandon the run.", lock, hosts);
  }

  static Prescription rollBack(String text, String run, List<String> hosts) {
    return Prescription.ending(Advice.Action.ROLL_BACK, text, run, hosts, hosts.get(0));
  }

  private static Prescription abandon(String when, LockEntry lock, List<String> hosts) {
    return Prescription.ending(
        Advice.Action.ABANDON,
        when + " That changes no data, frees the locks, and works on any machine.",
        lock.run(),
        hosts,
        lock.machine());
  }

  /** The text has a place for the machine that began the run. */
  private static Prescription goOn(String text, LockEntry lock, List<String> hosts) {
    List<HostCommand> commands =
        Stream.ofNullable(lock.journal())
            .map(OF_RECOVER::matcher)
            .filter(Matcher::matches)
            .map(path ->
                new HostCommand(
                    lock.machine(),
                    List.of(
                        "recover",
                        path.group("rollback") != null ? "rollback" : "resume",
                        path.group("run"))))
            .toList();
    String where =
        "on the machine "
            + lock.machine()
            + (commands.isEmpty() ? ", with its program and the journal " + lock.journal() : "");
    return Prescription.of(
        Advices.onHosts(
            Advice.Action.RESUME,
            text.formatted(where),
            hosts,
            commands,
            commands.isEmpty() ? Advice.Need.REPAIR : Advice.Need.NOTHING));
  }
}
