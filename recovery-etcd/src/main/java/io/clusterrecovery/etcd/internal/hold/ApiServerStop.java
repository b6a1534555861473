package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Change;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.caches.CachingProcesses;
import io.clusterrecovery.etcd.internal.caches.HostCaches;
import io.clusterrecovery.etcd.internal.setup.CachingProgram;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Stops the API servers of a host, so that nothing more is written to etcd through them. For one in
 * a pod, the kubelet is stopped too. A reboot starts them again: a fence follows where that
 * matters.
 */
public final class ApiServerStop {
  private static final String SCRIPT = HostScripts.load(ApiServerStop.class, "api-servers.sh");

  private static final String RECORD = "/stopped-api-servers";

  private ApiServerStop() {}

  public static Change change(RemoteHost host) {
    return Change.of(
        "rewind/stop-api@" + host.name(),
        "stop the API server",
        host.name(),
        "takes writes",
        "stopped");
  }

  public static void stop(RemoteHost host, RunContext run) {
    List<String> units =
        HostCaches.on(host).holders().stream()
            .filter(holder -> holder.runs(CachingProgram.API_SERVER))
            .map(holder -> holder.isPod() ? "kubelet" : holder.unitName())
            .distinct()
            .toList();
    if (!units.isEmpty()) {
      List<String> arguments = new ArrayList<>(List.of("stop", fileOf(run.runId())));
      arguments.addAll(units);
      runScript(host, "stopping the API server", SCRIPT, arguments.toArray(String[]::new));
    }
    CachingProcesses.end(
        host,
        CachingProcesses.on(host).all().stream()
            .filter(process -> process.program() == CachingProgram.API_SERVER)
            .toList());
  }

  /** Starts what {@link #stop} has stopped; does nothing on other hosts. */
  public static void start(RemoteHost host) {
    runScript(host, "starting the API server", SCRIPT, "start");
  }

  /** Likewise, but only the API servers that one run has stopped. */
  public static void undo(RemoteHost host, RunId run) {
    runScript(host, "starting the API server", SCRIPT, "start", RunFolder.of(run));
  }

  /** {@return whether that run has stopped API servers on a host} */
  public static boolean isBy(RunId run, RemoteHost host) {
    return isBy(RunFolder.of(run), host);
  }

  /** {@return the same for the run with that folder} */
  public static boolean isBy(String runFolder, RemoteHost host) {
    return host.read(runFolder + RECORD).isPresent();
  }

  /**
   * {@return whether that run keeps a host's API server stopped in any way: by this class, or by a
   * fence}
   */
  public static boolean isKeptBy(RunId run, RemoteHost host) {
    return Stream.of(RECORD, "/manifests/kube-apiserver.yaml", "/fence-kube-apiserver.service")
        .anyMatch(file -> host.read(RunFolder.of(run) + file).isPresent());
  }

  private static String fileOf(RunId run) {
    return RunFolder.of(run) + RECORD;
  }
}
