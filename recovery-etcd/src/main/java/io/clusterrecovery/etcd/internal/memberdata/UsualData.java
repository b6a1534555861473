package io.clusterrecovery.etcd.internal.memberdata;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.host.HostData;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Finds etcd's data on a host whose settings are gone. Nothing proves that etcd last ran with that
 * data, so it only names hosts and folders, and is never a source or a reason to start etcd.
 */
public final class UsualData {
  /** Those of kubeadm, Kubespray, and the packages of Debian and Red Hat. */
  private static final List<String> FOLDERS =
      List.of("/var/lib/etcd", "/var/lib/etcd/default", "/var/lib/etcd/default.etcd");

  private UsualData() {}

  public static Optional<String> findFolder(RemoteHost host) {
    return FOLDERS.stream()
        .filter(folder -> !(HostData.on(host, folder) instanceof HostData.None))
        .findFirst();
  }

  /** {@return the members that it lists; none if it is absent or unreadable} */
  public static List<EtcdMember> readMembers(RemoteHost host) {
    Optional<String> folder = findFolder(host);
    try {
      return folder.isEmpty() ? List.of() : HostDatabase.read(host, folder.get()).current();
    } catch (IOException e) {
      return List.of();
    }
  }
}
