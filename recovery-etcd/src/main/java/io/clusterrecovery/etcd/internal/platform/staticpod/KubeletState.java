package io.clusterrecovery.etcd.internal.platform.staticpod;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.etcd.internal.status.ServiceState.Supervision;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.List;
import java.util.Optional;

/**
 * The kubelet of a host, and the log of its static pod of etcd.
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

  /**
   * {@return the commands for a person}
   *
   * @param etcdctl its path in etcd's container
   */
  public ServiceState.Controls controls(Optional<Long> process, String log, String etcdctl) {
    return new ServiceState.Controls(
        List.of(new HostCommand(host, List.of("systemctl", "restart", "kubelet"))),
        List.of(new HostCommand(host, List.of("systemctl", "stop", "kubelet"))),
        log,
        process.map(id -> "/proc/" + id + "/root" + etcdctl).orElse("etcdctl"));
  }

  public EtcdLog log() {
    return EtcdLog.parse(seen.all("log"));
  }

  private boolean isStopped() {
    return seen.text("kubelet").equals("inactive");
  }
}
