package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.health.EtcdLog;
import io.clusterrecovery.etcd.internal.health.ServiceState.Supervision;
import io.clusterrecovery.etcd.internal.host.HostAnswers;
import io.clusterrecovery.internal.shared.HostScripts;
import java.util.List;
import java.util.Optional;

/**
 * The kubelet and the container runtime of a host, and the log of its static pod of etcd.
 *
 * @param seen what {@code kubelet-state.sh} has printed
 */
public record KubeletState(String host, HostAnswers seen) {
  private static final String SCRIPT =
      EtcdLog.FILTER + HostScripts.load(KubeletState.class, "kubelet-state.sh");

  /** Looks at a host whose pod of etcd is in that namespace. */
  public static KubeletState of(RemoteHost host, String namespace) {
    return new KubeletState(
        host.name(),
        new HostAnswers(runScript(host, "reading the kubelet's state", SCRIPT, namespace).out()));
  }

  /** {@return whether the kubelet starts a pod whose manifest is in place} */
  public Supervision supervision() {
    if (isStopped()) {
      return Supervision.STOPPED;
    }
    return seen.is("young") ? Supervision.STARTING : Supervision.STARTED;
  }

  /** {@return how often the kubelet has started etcd again} */
  public int restarts() {
    return seen.all("restarts").stream()
        .filter(count -> count.matches("\\d{1,9}"))
        .mapToInt(Integer::parseInt)
        .reduce(0, (older, newer) -> newer);
  }

  public EtcdLog log() {
    return EtcdLog.parse(seen.all("log"));
  }

  /**
   * {@return what is wrong with the runtime, or else with the kubelet}
   *
   * @param runs whether etcd's container runs
   */
  public Optional<Cause> cause(boolean runs) {
    return runtime().or(() -> kubelet(runs));
  }

  private boolean isStopped() {
    return seen.text("kubelet").equals("inactive");
  }

  private Optional<Cause> runtime() {
    String runtime = seen.text("runtime");
    return seen.is("runtime_runs") || runtime.isEmpty()
        ? Optional.empty()
        : Optional.of(
            cause(
                Kind.RUNTIME_DOWN,
                "The container runtime %s does not run.".formatted(runtime),
                "Start the runtime.",
                "systemctl",
                "start",
                runtime));
  }

  private Optional<Cause> kubelet(boolean runs) {
    if (seen.text("kubelet").equals("active") || (isStopped() && !runs)) {
      return Optional.empty();
    }
    if (isStopped()) {
      return Optional.of(
          cause(
              Kind.KUBELET_DOWN,
              "The kubelet is stopped, so nothing restarts the control plane's pods.",
              "Start the kubelet.",
              "systemctl",
              "start",
              "kubelet"));
    }
    String error = seen.text("error");
    // "running with swap on is not supported" (pkg/kubelet/cm/container_manager_linux.go)
    if (seen.is("swap") && error.contains("swap")) {
      return Optional.of(
          cause(
              Kind.SWAP,
              "The kubelet refuses to run, because swap is on.",
              "Turn swap off, and remove it from /etc/fstab.",
              "swapoff",
              "-a"));
    }
    return Optional.of(
        cause(
            Kind.KUBELET_DOWN,
            "The kubelet fails at each start%s.".formatted(error.isEmpty() ? "" : ": " + error),
            "Read 'journalctl -u kubelet', and mend the cause."));
  }

  private Cause cause(Kind kind, String evidence, String cure, String... command) {
    return new Cause(
        kind,
        host,
        evidence,
        cure,
        command.length == 0 ? List.of() : List.of(new HostCommand(host, List.of(command))));
  }
}
