package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.host.LogLine;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the runs of a static pod from the logs of its containers and of the kubelet. */
final class PodRuns {
  /** From pkg/kubelet: pod_workers.go, config/file.go, kubelet.go, and the volume manager. */
  private static final Pattern REFUSED =
      Pattern.compile(
          "^(?!.*CrashLoopBackOff).*(Error syncing pod|MountVolume|Could not process manifest|Unable to process watch event|Failed to admit)");

  /** The kubelet wraps an error in so many names that a quote would have no room for it. */
  private static final Pattern WRAPPING =
      Pattern.compile(
          "\"Error syncing pod.*? with (?=\\w+:)|\\\\\"Failed to create sandbox.*?desc = |[\\\\\"]* pod=\".*");

  private static final Pattern EXIT_CODE = Pattern.compile("(?i)exitCode:(\\d{1,3})");

  /** A runtime reports the end by a signal as a shell does. */
  private static final int SIGNAL_BASE = 128;

  private PodRuns() {}

  /** One run of one container. */
  private record Run(HostAnswers printed) {
    String container() {
      return printed.text("container");
    }

    int count() {
      return (int) number(printed, "count");
    }

    Instant written() {
      return Instant.ofEpochSecond(number(printed, "written"));
    }

    Instant begun() {
      return LogErrors.last(LogLine.parse(printed.all("first")))
          .map(LogLine::at)
          .orElseGet(this::written);
    }

    List<LogLine> log() {
      return LogLine.parse(printed.all("log"));
    }

    /** Its time of end is zero: 0 in the file, the year 1 or 1970 from crictl. */
    boolean isKnownToRun() {
      return printed.text("ending").matches("(?i).*finishedAt:(0|0001|1970)( .*)?");
    }

    boolean hasSucceeded() {
      String ending = printed.text("ending");
      return !ending.contains("OOMKilled")
          && EXIT_CODE
              .matcher(ending)
              .results()
              .limit(1)
              .anyMatch(code -> code.group(1).equals("0"));
    }

    String how() {
      String ending = printed.text("ending");
      return EXIT_CODE
              .matcher(ending)
              .results()
              .findFirst()
              .map(found -> Integer.parseInt(found.group(1)))
              .map(code ->
                  code > SIGNAL_BASE && code < SIGNAL_BASE + 32
                      ? "signal " + (code - SIGNAL_BASE)
                      : "status " + code)
              .orElse("")
          + (ending.contains("OOMKilled") ? ", out of memory" : "");
    }
  }

  static RecentRuns parse(
      Definition.Pod pod, boolean runs, Instant kubeletStarted, String printed) {
    List<HostAnswers> parts =
        Stream.of(printed.split("(?md)^#run\n", -1)).map(HostAnswers::new).toList();
    HostAnswers head = parts.get(0);
    Instant since =
        Collections.max(List.of(kubeletStarted, Instant.ofEpochSecond(number(head, "changed"))));
    List<Run> all =
        parts.stream().skip(1).map(Run::new).sorted(Comparator.comparing(Run::begun)).toList();
    List<Run> own =
        all.stream().filter(run -> run.container().equals(pod.manifest().containerName())).toList();
    Optional<Run> newest = LogErrors.last(own);
    Optional<RecentRuns.End> end =
        LogErrors.last(
                own.stream()
                    .filter(run -> !run.begun().isBefore(since) && !run.isKnownToRun())
                    .filter(run ->
                        !newest.equals(Optional.of(run))
                            || !runs
                            || !run.printed().text("ending").isEmpty())
                    .toList())
            .map(run -> RecentRuns.End.of(run.written(), run.how(), run.log()));
    Instant lastSign =
        Collections.max(List.of(since, newest.map(Run::begun).orElse(since).minusSeconds(1)));
    Optional<String> obstacle =
        LogErrors.last(
                LogErrors.matching(
                    LogErrors.between(LogLine.parse(head.all("supervisor")), lastSign, Instant.MAX),
                    REFUSED))
            .map(line ->
                "The kubelet says: \"%s\""
                    .formatted(
                        new LogLine(line.at(), WRAPPING.matcher(line.text()).replaceAll(""))
                            .message()))
            .or(() ->
                LogErrors.last(all)
                    .filter(run -> !own.contains(run) && !run.begun().isBefore(since))
                    .flatMap(PodRuns::failedInit));
    return new RecentRuns(
        since,
        newest.map(Run::count).orElse(0),
        end,
        LogErrors.last(all).map(Run::log).orElse(List.of()),
        obstacle,
        Optional.empty(),
        head.is("swap"));
  }

  private static Optional<String> failedInit(Run run) {
    boolean failed = run.how().isEmpty() ? run.count() > 1 : !run.hasSucceeded();
    return failed
        ? Optional.of(
            "Its init container %s fails%s"
                .formatted(
                    run.container(),
                    LogErrors.lastWords(run.log())
                        .map(line -> ": \"%s\"".formatted(line.message()))
                        .orElse(run.how().isEmpty() ? "." : " with " + run.how() + ".")))
        : Optional.empty();
  }

  private static long number(HostAnswers printed, String key) {
    return printed.text(key).matches("\\d{1,12}") ? Long.parseLong(printed.text(key)) : 0;
  }
}
