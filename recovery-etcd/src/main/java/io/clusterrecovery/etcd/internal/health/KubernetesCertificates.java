package io.clusterrecovery.etcd.internal.health;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.setup.ApiServers;
import java.util.List;
import java.util.stream.Stream;

/** The certificates that the Kubernetes programs of a host use. */
public final class KubernetesCertificates {
  /** kubeadm's, as its manifests and its kubelet name them. */
  private static final List<String> CLIENTS =
      List.of(
          "/etc/kubernetes/admin.conf",
          "/etc/kubernetes/controller-manager.conf",
          "/etc/kubernetes/scheduler.conf",
          "/etc/kubernetes/kubelet.conf",
          "/var/lib/kubelet/pki/kubelet-client-current.pem");

  private KubernetesCertificates() {}

  /** {@return their files; some may not exist} */
  public static List<String> on(RemoteHost host) {
    ApiServers flags = ApiServers.on(host);
    Stream<String> named =
        Stream.of(
                "tls-cert-file",
                "client-ca-file",
                "etcd-certfile",
                "kubelet-client-certificate",
                "proxy-client-cert-file")
            .flatMap(flag -> flags.values(flag).stream());
    return Stream.concat(named, CLIENTS.stream()).distinct().toList();
  }
}
