package io.clusterrecovery.etcd.internal.caches;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.HostCommands;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The processes of a host that cache etcd's content, as its kernel has them.
 *
 * @param now when the host was looked at, in the kernel's ticks since it was started, by which
 *     processes tell their start; setting a clock does not change them
 */
public record CachingProcesses(long now, List<CachingProcess> all) {
  /**
   * One line each: process id, start, the container's folder in its pod, control groups, command
   * line. A control plane uses the host's own network; what has another one belongs to a cluster
   * inside of this one.
   */
  private static final String LIST =
      """
      started() {
        stat=$(cat "/proc/$1/stat" 2>/dev/null) || return 1
        set -- ${stat##*) }
        echo "${20}"
      }
      echo "now $(started $$)"
      own=$(readlink "/proc/$$/ns/net")
      for file in $(grep -lE 'kube|k3s|rke2|openshift|etcd-servers' /proc/[0-9]*/cmdline 2>/dev/null); do
        process=${file%/cmdline}
        network=$(readlink "$process/ns/net" 2>/dev/null)
        [ "${network:-$own}" = "$own" ] || continue
        start=$(started "${process#/proc/}") || continue
        pod=$(grep -oE '/pods/[^/ ]+/containers/[^/ ]+' "$process/mountinfo" 2>/dev/null | head -n 1)
        printf '%s %s %s ' "${process#/proc/}" "$start" "${pod:--}"
        tr '\\n ' '|_' < "$process/cgroup" 2>/dev/null
        printf ' '
        tr '\\000\\n' '\\t ' < "$process/cmdline" 2>/dev/null
        echo
      done
      """;

  /** Ends processes, unless another one has got the id meanwhile. Arguments: id:start. */
  private static final String END =
      """
      for each in "$@"; do
        stat=$(cat "/proc/${each%:*}/stat" 2>/dev/null) || continue
        start=${each#*:}
        case " $(echo "${stat##*) }" | cut -d' ' -f20) " in
          " $start ") kill -KILL "${each%:*}" 2>/dev/null || true ;;
        esac
      done
      """;

  /** Prints when a process was started, 0 if there is none. Argument: its id. */
  private static final String START =
      """
      stat=$(cat "/proc/$1/stat" 2>/dev/null) || { echo 0; exit; }
      set -- ${stat##*) }
      echo "${20}"
      """;

  /**
   * A process that caches etcd's content.
   *
   * @param started in the kernel's ticks
   * @param path the program's path; its arguments may say more than a log should hold
   */
  public record CachingProcess(
      long pid, long started, CachingProgram program, String path, Supervisor keeper) {

    @Override
    public String toString() {
      String called = path.endsWith("/" + program.program()) ? "" : " as " + program.program();
      return "process %s (%s%s, %s)".formatted(pid, path, called, keeper);
    }
  }

  public static CachingProcesses on(RemoteHost host) {
    String action = "the search for processes that cache etcd's data";
    CommandResult listed = runScript(host, action, LIST);
    return parse(listed.wholeOut()).orElseThrow(() -> HostCommands.failed(host, action, listed));
  }

  /** {@return what was printed, or nothing if the host did not look} */
  static Optional<CachingProcesses> parse(String printed) {
    return printed
        .lines()
        .filter(line -> line.matches("now \\d+"))
        .findFirst()
        .map(line -> Long.parseLong(line.substring(4)))
        .map(
            now ->
                new CachingProcesses(
                    now, printed.lines().flatMap(CachingProcesses::process).toList()));
  }

  private static Stream<CachingProcess> process(String line) {
    String[] parts = line.split(" ", 5);
    if (parts.length < 5) {
      return Stream.empty();
    }
    List<String> words = Arrays.stream(parts[4].split("\t", -1)).filter(w -> !w.isEmpty()).toList();
    Supervisor keeper =
        Supervisor.of(parts[2].equals("-") ? "" : parts[2], List.of(parts[3].split("\\|", -1)));
    return CachingProgram.of(words).stream()
        .map(
            program ->
                new CachingProcess(
                    Long.parseLong(parts[0]),
                    Long.parseLong(parts[1]),
                    program,
                    words.get(0),
                    keeper));
  }

  /** {@return when a process was started, in the kernel's ticks; 0 if there is none} */
  public static long startOf(RemoteHost host, String pid) {
    return Long.parseLong(
        runScript(host, "reading the start of process " + pid, START, pid).text());
  }

  /** Ends these at once: none of them has a state that could be lost. */
  public static void end(RemoteHost host, List<CachingProcess> processes) {
    List<String> each = processes.stream().map(p -> p.pid() + ":" + p.started()).toList();
    runChecked(
        host, "ending the processes that cache etcd's data", HostScripts.sh(END, each).asRoot());
  }
}
