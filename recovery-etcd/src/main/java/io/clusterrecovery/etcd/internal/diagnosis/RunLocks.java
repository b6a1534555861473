package io.clusterrecovery.etcd.internal.diagnosis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.restore.RestoreRollback;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.LockEntry;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The locks that runs hold on the hosts. They refuse every other remedy, and a cure by hand can
 * spoil a run that is half done.
 *
 * @param byHost the text of each lock, by the name of its host
 * @param undone the ids of runs that were rolled back; a host that was away then still has the lock
 */
public record RunLocks(Map<String, String> byHost, Set<String> undone) {
  static final RunLocks NONE = new RunLocks(Map.of(), Set.of());

  /** The journals of {@code recover} (docs/stored-data.md). Its usual folder need not be typed. */
  private static final Pattern OF_RECOVER =
      Pattern.compile(
          "(?:.*/cluster-recovery/runs/)?(?<run>(?:/.*/)?\\d{8}-\\d{6}(?:-[0-9a-f]{6})?)/(?<rollback>rollback-)?journal");

  /** The hosts that one run has locked; the entry is empty if it cannot be parsed. */
  private record Held(Optional<LockEntry> entry, List<String> hosts) {}

  /** {@return the text of a host's lock} */
  static Optional<String> read(RemoteHost host) {
    return host.read(LockEntry.FILE).map(bytes -> new String(bytes, UTF_8));
  }

  /**
   * {@return these locks with the rollbacks that these hosts record} Asks only if there is a lock.
   */
  RunLocks withRollbacksOn(List<RemoteHost> hosts) {
    return byHost.isEmpty()
        ? this
        : new RunLocks(
            byHost,
            Concurrently.map(hosts, RunLocks::undoneOn).stream()
                .flatMap(List::stream)
                .map(RunId::value)
                .collect(Collectors.toSet()));
  }

  private static List<RunId> undoneOn(RemoteHost host) {
    try {
      return RestoreRollback.undoneOn(host);
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      // The advice is then a resume, which refuses a run that was rolled back.
      return List.of();
    }
  }

  /** {@return one cause for each run} */
  List<Cause> causes() {
    return runs().stream()
        .map(
            run ->
                new Cause(
                    Cause.Kind.UNFINISHED_RUN,
                    run.hosts().get(0),
                    evidence(run),
                    cure(run),
                    List.of()))
        .toList();
  }

  /** {@return one advice for each run} */
  List<Advice> advice() {
    return runs().stream().map(this::finish).toList();
  }

  private List<Held> runs() {
    Map<Optional<String>, Held> runs = new LinkedHashMap<>();
    new TreeMap<>(byHost)
        .forEach(
            (host, text) -> {
              Optional<LockEntry> entry = parse(text);
              runs.computeIfAbsent(
                      entry.map(LockEntry::run), run -> new Held(entry, new ArrayList<>()))
                  .hosts()
                  .add(host);
            });
    return List.copyOf(runs.values());
  }

  private static Optional<LockEntry> parse(String text) {
    try {
      return Optional.of(LockEntry.of(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static String evidence(Held run) {
    String hosts = MemberName.inWords(run.hosts());
    return run.entry()
        .map(
            lock ->
                "A run of %s has locked %s since %s."
                    .formatted(lock.owner(), hosts, lock.since().truncatedTo(ChronoUnit.SECONDS)))
        .orElse("The lock file on %s cannot be read.".formatted(hosts));
  }

  private Advice finish(Held run) {
    List<HostCommand> commands = run.entry().flatMap(this::command).stream().toList();
    return Advices.onHosts(
        Advice.Action.RESUME,
        cure(run),
        run.hosts(),
        commands,
        commands.isEmpty() ? Advice.Need.REPAIR : Advice.Need.NOTHING);
  }

  private String cure(Held run) {
    String remove = "remove %s on %s".formatted(LockEntry.FILE, MemberName.inWords(run.hosts()));
    return run.entry()
        .filter(lock -> lock.journal() != null)
        .map(
            lock ->
                (undone.contains(lock.run())
                        ? "That run was rolled back, but not on all hosts. Repeat its rollback on the machine %s%s. Only if that is not possible, %s."
                        : "Finish that run first. If it still works, wait for it. If it has stopped, continue it on the machine %s%s. Only if it can be neither continued nor rolled back, %s.")
                    .formatted(
                        lock.machine(),
                        command(lock).isPresent()
                            ? ""
                            : ", with its program and the journal " + lock.journal(),
                        remove))
        .orElse(
            "Wait until the run with that lock has ended. If nothing of it is active any more, %s."
                .formatted(remove));
  }

  private Optional<HostCommand> command(LockEntry lock) {
    return Optional.ofNullable(lock.journal())
        .map(OF_RECOVER::matcher)
        .filter(Matcher::matches)
        .map(
            path ->
                new HostCommand(
                    lock.machine(),
                    List.of(
                        "recover",
                        path.group("rollback") == null && !undone.contains(lock.run())
                            ? "resume"
                            : "rollback",
                        path.group("run"))));
  }
}
