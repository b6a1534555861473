package io.clusterrecovery.testkit.internal.platform.kubeadm;

import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.LabPki;
import io.clusterrecovery.testkit.internal.lab.MasterParts;
import java.util.Map;

/** Sets a host up for kubeadm: what runs pods, and a kubelet; kubeadm itself does the rest. */
final class KubeadmSeed {
  private static final String PKI = "/etc/kubernetes/pki/";
  private static final String UNITS = "/etc/systemd/system/";

  private KubeadmSeed() {}

  static void write(HostSeed seed, MasterParts parts) {
    parts.runtime().write(seed, "host/make-etcd-image");
    seed.file("/etc/kubernetes/manifests/.keep", "")
        .file(UNITS + "kubelet.service", HostSeed.resource("host/kubeadm-kubelet.service"))
        .enable("kubelet.service")
        .template(
            UNITS + "node-network.service",
            "host/node-network.service",
            Map.of("GATEWAY", parts.gateway()))
        .enable("node-network.service")
        // kube-proxy's pod mounts this folder.
        .file("/usr/lib/modules/.keep", "")
        // kubeadm's preflight would pull a missing image, and a lab has no registry.
        .file(UNITS + "ssh.service.d/images.conf", "[Unit]\nAfter=images.service\n");
  }

  /** Adds the authorities of the lab, which kubeadm takes instead of making its own. */
  static void founding(HostSeed seed, LabPki pki) {
    seed.file(PKI + "ca.crt", pki.kubernetes().certificate())
        .secret(PKI + "ca.key", pki.kubernetes().key())
        .file(PKI + "etcd/ca.crt", pki.etcd().certificate())
        .secret(PKI + "etcd/ca.key", pki.etcd().key())
        .secret(PKI + "sa.key", pki.serviceAccountKey())
        .file(PKI + "sa.pub", pki.serviceAccountPublicKey());
  }
}
