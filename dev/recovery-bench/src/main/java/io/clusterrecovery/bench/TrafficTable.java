package io.clusterrecovery.bench;

import io.clusterrecovery.internal.shared.threads.Traffic;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts the commands and connections of one process of the SDK, from its {@link Traffic} log. */
final class TrafficTable {
  private static final Pattern LINE =
      Pattern.compile("(?m)^(\\S+) DEBUG (command|read|ssh-login|etcd-connection) (\\S+) ?(.*)$");
  private static final Map<String, String> KINDS =
      Map.of(
          "command",
          "commands on",
          "read",
          "reads in open shells on",
          "ssh-login",
          "SSH logins to",
          "etcd-connection",
          "new connections to etcd at");

  private record Event(double at, String subject, String script) {}

  private final List<Event> events;

  /** Reads a log. The map gives the hosts' names by their addresses. */
  TrafficTable(String log, Map<String, String> names) {
    events =
        LINE.matcher(log)
            .results()
            .map(line -> {
              String address = line.group(3).replaceFirst(":\\d+$", "");
              return new Event(
                  OffsetDateTime.parse(line.group(1)).toInstant().toEpochMilli() / 1e3,
                  KINDS.get(line.group(2)) + " " + names.getOrDefault(address, address),
                  line.group(4));
            })
            .toList();
  }

  /** {@return the environment with which {@code recover} writes its log into the lab's folder} */
  static Map<String, String> variables(Lab lab) {
    return Map.of(
        "JDK_JAVA_OPTIONS",
        Stream.of(
                "log." + Traffic.LOGGER + "=debug",
                "logFile=" + file(lab),
                "showDateTime=true",
                "dateTimeFormat=yyyy-MM-dd'T'HH:mm:ss.SSSXXX")
            .map(option -> "\"-Dorg.slf4j.simpleLogger." + option + "\"")
            .collect(Collectors.joining(" ")));
  }

  /** {@return the table of the last process that had these variables} */
  static TrafficTable read(Lab lab) throws IOException {
    return new TrafficTable(
        Files.readString(file(lab)),
        lab.hosts().stream().collect(Collectors.toMap(LabHost::address, LabHost::name)));
  }

  private static Path file(Lab lab) {
    return lab.directory().resolve("traffic.log");
  }

  /** {@return the counts of the whole process} */
  List<String> lines() {
    return count("all phases", events);
  }

  /**
   * {@return the counts of each phase, and of the whole process} A phase lasts until the next one
   * begins.
   *
   * @param start of the process, in seconds since 1970
   */
  List<String> lines(List<Phase> phases, double start) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < phases.size(); i++) {
      double from = start + phases.get(i).begin();
      double to = i + 1 < phases.size() ? start + phases.get(i + 1).begin() : Double.MAX_VALUE;
      lines.addAll(
          count(
              phases.get(i).name(),
              events.stream().filter(event -> event.at() >= from && event.at() < to).toList()));
    }
    lines.addAll(lines());
    return lines;
  }

  private static List<String> count(String phase, List<Event> events) {
    if (events.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("traffic of the SDK's last round: " + phase));
    events.stream()
        .collect(Collectors.groupingBy(Event::subject, TreeMap::new, Collectors.toList()))
        .forEach((subject, same) ->
            lines.add("%6s %s%s".formatted(same.size(), subject, scripts(same))));
    return List.copyOf(lines);
  }

  private static String scripts(List<Event> events) {
    Map<String, Long> counts =
        events.stream()
            .filter(event -> !event.script().isEmpty())
            .collect(Collectors.groupingBy(Event::script, TreeMap::new, Collectors.counting()));
    return counts.isEmpty()
        ? ""
        : counts.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .map(count -> count.getValue() + " " + count.getKey())
            .collect(Collectors.joining(", ", ": ", ""));
  }
}
