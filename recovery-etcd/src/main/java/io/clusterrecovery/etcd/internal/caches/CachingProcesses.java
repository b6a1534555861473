package io.clusterrecovery.etcd.internal.caches;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.List;
import java.util.stream.Stream;

/**
 * The processes of a host that cache etcd's content, as its kernel has them.
 *
 * @param now when the host was looked at, in the kernel's ticks since it was started, by which
 *     processes tell their start; setting a clock does not change them
 */
public record CachingProcesses(long now, List<CachingProcess> all) {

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
   * @param fromApi whether the kubelet has its pod from the API, as that of a DaemonSet
   */
  public record CachingProcess(
      long pid,
      long started,
      CachingProgram program,
      String path,
      Supervisor keeper,
      boolean fromApi) {

    @Override
    public String toString() {
      String called = path.endsWith("/" + program.program()) ? "" : " as " + program.program();
      return "process %s (%s%s, %s)".formatted(pid, path, called, keeper);
    }
  }

  public static CachingProcesses on(RemoteHost host) {
    return in(HostInventory.read(host, HostInventory.Part.PROCESSES));
  }

  static CachingProcesses in(HostInventory inventory) {
    return new CachingProcesses(
        inventory.now(),
        inventory.processes().stream()
            .filter(HostProcess::inHostNetwork)
            .flatMap(CachingProcesses::process)
            .toList());
  }

  private static Stream<CachingProcess> process(HostProcess one) {
    Supervisor keeper = Supervisor.of(one.podContainer(), one.groups());
    String path = one.command().get(0);
    return CachingProgram.of(one.command()).stream()
        .map(program ->
            new CachingProcess(one.pid(), one.started(), program, path, keeper, one.isInApiPod()));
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
