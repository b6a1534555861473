package io.clusterrecovery.etcd.internal.platform.staticpod;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdPresence;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.PresenceDecision;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import java.util.Optional;

/**
 * etcd as the kubelet of a host runs it.
 *
 * @param manifest the path of etcd's manifest, where the kubelet looks for it
 */
public record KubeletPod(RemoteHost host, String manifest) {

  /**
   * Whether a member runs there. Between two starts of its container no process shows it (the
   * kubelet's {@code MaxContainerBackOff} is five minutes).
   *
   * @param data etcd's data directory on the host, if it is known
   */
  public EtcdPresence presence(EtcdMember member, Optional<String> data) {
    EtcdPresence seen = new PresenceDecision(member, EtcdProcesses.at(host, data)).presence();
    boolean mayStart =
        seen.state() == EtcdPresence.State.STOPPED
            && host.read(manifest).isPresent()
            && SystemdUnit.of(host, "kubelet").running();
    return mayStart
        ? EtcdPresence.mayRun("the kubelet runs, and starts the member from " + manifest)
        : seen;
  }
}
