package io.clusterrecovery.etcd.internal.host;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the lines {@code /proc/PID/FILE:VALUE} of {@code inventory.sh}. */
final class ProcessTable {
  private static final Pattern LINE = Pattern.compile("(?md)^/proc/(\\d+)/([a-z/]+):(.*)");

  /** The name is the second field, and the start is the 22nd (proc_pid_stat(5)). */
  private static final Pattern STAT = Pattern.compile("(?s)\\d+ \\((.*)\\)(?: \\S+){19} (\\d+).*");

  private final Map<Long, Map<String, List<String>>> files = new TreeMap<>();

  /** The script's own process shows the time and the host's network. */
  private final long shell;

  ProcessTable(String printed, long shell) {
    this.shell = shell;
    Matcher line = LINE.matcher(printed);
    while (line.find()) {
      files
          .computeIfAbsent(Long.valueOf(line.group(1)), pid -> new HashMap<>())
          .computeIfAbsent(line.group(2), file -> new ArrayList<>())
          .add(line.group(3));
    }
  }

  List<HostProcess> processes() {
    return files.keySet().stream()
        .filter(pid -> pid != shell)
        .flatMap(pid -> process(pid).stream())
        .toList();
  }

  long now() {
    return process(shell).orElseThrow().started();
  }

  /** A process without a command line has ended. */
  private Optional<HostProcess> process(long pid) {
    Matcher stat = STAT.matcher(String.join(" ", all(pid, "stat")));
    if (!stat.matches() || all(pid, "cmdline").isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> environment = new HashMap<>();
    all(pid, "environ").forEach(variable -> EnvironmentText.add(variable, environment));
    String network = first(pid, "ns/net");
    return Optional.of(
        new HostProcess(
            pid,
            stat.group(1),
            Long.parseLong(stat.group(2)),
            first(pid, "exe"),
            network.isEmpty() || network.equals(first(shell, "ns/net")),
            all(pid, "cgroup"),
            first(pid, "mountinfo"),
            all(pid, "cmdline"),
            environment));
  }

  private String first(long pid, String file) {
    return all(pid, file).stream().findFirst().orElse("");
  }

  private List<String> all(long pid, String file) {
    return files.getOrDefault(pid, Map.of()).getOrDefault(file, List.of());
  }
}
