package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.host.LogLine;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The history of a component since its supervisor was last told to start it.
 *
 * @param since that time, or the last change of its manifest
 * @param end the last end of a run
 * @param log its unusual lines
 * @param obstacle why no process comes, as a sentence with the supervisor's or a container's words
 * @param skipped why systemd has left out its last start
 * @param swap whether the host has swap on
 */
record RecentRuns(
    Instant since,
    int restarts,
    Optional<End> end,
    List<LogLine> log,
    Optional<String> obstacle,
    Optional<LogLine> skipped,
    boolean swap) {
  static final RecentRuns NONE =
      new RecentRuns(
          Instant.EPOCH, 0, Optional.empty(), List.of(), Optional.empty(), Optional.empty(), false);

  private static final String SCRIPT = HostScripts.load(RecentRuns.class, "recent-runs.sh");

  /** etcd (pkg/flags/flag.go) and the kubelet's lenient decoder only warn of a misspelt name. */
  private static final Pattern IGNORED =
      Pattern.compile(
          "(?:unrecognized environment variable.*?(?=ETCD_)|unknown field \\\\*\")([\\w.]{1,80})");

  /**
   * The end of one run.
   *
   * @param how such as "status 1" or "signal KILL"; empty if unknown
   */
  record End(Instant at, String how, Optional<LogLine> words) {
    /** A process that is killed has no last words: its last line is about something else. */
    static End of(Instant at, String how, List<LogLine> lines) {
      List<LogLine> last = LogErrors.between(lines, at.minusSeconds(3), at.plusSeconds(1));
      return new End(
          at, how, how.startsWith("signal") ? LogErrors.fatal(last) : LogErrors.lastWords(last));
    }

    boolean isKill() {
      return how.startsWith("signal");
    }
  }

  /** Reads the logs of a component and of its supervisor. Changes nothing. */
  static RecentRuns read(
      RemoteHost host, Installation installed, Optional<Instant> kubeletStarted) {
    if (installed.definition() instanceof Definition.Unit unit) {
      return UnitRuns.parse(
          unit,
          installed.runs(),
          new HostAnswers(print(host, installed, List.of("unit", unit.name()))));
    }
    if (installed.definition() instanceof Definition.Pod pod) {
      List<String> arguments = new ArrayList<>(List.of("pod", pod.place(), pod.logName()));
      pod.manifest()
          .pod()
          .at("/spec/initContainers")
          .forEach(init -> arguments.add(init.path("name").asText()));
      arguments.add(pod.manifest().containerName());
      return PodRuns.parse(
          pod,
          installed.runs(),
          kubeletStarted.orElse(Instant.EPOCH),
          print(host, installed, arguments));
    }
    return NONE;
  }

  private static String print(RemoteHost host, Installation installed, List<String> arguments) {
    return runScript(
            host,
            "reading the log of " + installed.name(),
            SCRIPT,
            arguments.toArray(String[]::new))
        .out();
  }

  /**
   * {@return the fatal line of etcd's last run, unless that run has met damaged data} A unit that a
   * person has stopped has no end, so all lines since its start count.
   */
  Optional<LogLine> findFatal() {
    List<LogLine> last =
        LogErrors.between(log, end.map(End::at).orElse(since).minusSeconds(3), Instant.MAX);
    return last.stream().anyMatch(line -> EtcdLog.damage(line).isPresent())
        ? Optional.empty()
        : LogErrors.fatal(last);
  }

  /** {@return the message of the last end; empty if there is none} */
  String lastWords() {
    return end.flatMap(End::words).map(LogLine::message).orElse("");
  }

  /**
   * {@return a sentence with the names, never the values, of the settings that it does not know}
   */
  Optional<String> ignoredSettings() {
    List<String> names =
        LogErrors.between(log, since.minusSeconds(5), Instant.MAX).stream()
            .flatMap(line -> IGNORED.matcher(line.text()).results())
            .map(found -> found.group(1))
            .distinct()
            .limit(3)
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "It ignores settings that it does not know: %s.".formatted(String.join(", ", names)));
  }
}
