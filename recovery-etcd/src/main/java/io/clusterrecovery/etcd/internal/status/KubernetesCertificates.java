package io.clusterrecovery.etcd.internal.status;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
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
    return of(ApiServers.on(host));
  }

  private static List<String> of(ApiServers flags) {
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

  /**
   * {@return whether kubeadm has set a host's API server up, whatever runs etcd} kubeadm annotates
   * its manifest.
   */
  public static boolean areKubeadms(RemoteHost host) {
    return HostInventory.read(host, HostInventory.Part.PODS).manifests().stream()
        .anyMatch(file ->
            file.text()
                .contains("kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint"));
  }

  /**
   * {@return whether a certificate has expired that kubeadm has made for a host with another
   * installer's etcd}
   */
  public static boolean haveExpiredOfKubeadm(RemoteHost host) {
    if (!areKubeadms(host)) {
      return false;
    }
    ApiServers servers = ApiServers.on(host);
    List<String> files =
        of(servers).stream()
            .filter(file -> !servers.values("etcd-certfile").contains(file))
            .toList();
    return !CertificateDates.of(host, files).invalid().isEmpty();
  }
}
