package io.clusterrecovery.testkit.internal.platform.kubeadm;

import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.LabPki;
import io.clusterrecovery.testkit.internal.lab.PodRuntimeSeed;

/** Sets a host up for kubeadm: what runs pods, and a kubelet; kubeadm itself does the rest. */
final class KubeadmSeed {
  private static final String PKI = "/etc/kubernetes/pki/";

  private KubeadmSeed() {}

  static void write(HostSeed seed, PodRuntimeSeed runtime) {
    runtime.write(seed, "host/make-etcd-image");
    seed.file("/etc/kubernetes/manifests/.keep", "")
        .file(
            "/etc/systemd/system/kubelet.service",
            HostSeed.resource("host/kubeadm-kubelet.service"))
        .enable("kubelet.service");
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
