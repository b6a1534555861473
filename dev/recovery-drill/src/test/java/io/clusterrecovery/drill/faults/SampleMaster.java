package io.clusterrecovery.drill.faults;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A small master with a unit, an environment file, a manifest and a kubeconfig. */
final class SampleMaster {
  static final String MANIFEST =
      """
      spec:
        containers:
        - command:
          - kube-apiserver
          - --secure-port=6443
          - --etcd-servers=https://127.0.0.1:2379
          - --etcd-cafile=/etc/pki/ca.crt
          - --service-cluster-ip-range=10.96.0.0/12
          # - --commented=out
          image: kube-apiserver:v1
          volumeMounts:
          - mountPath: /etc/pki
          - mountPath: /etc/unused
      """;
  static final Map<String, String> FILES =
      Map.of(
          "/etc/kubernetes/manifests/kube-apiserver.yaml", MANIFEST,
          "/etc/systemd/system/etcd.service",
              "[Service]\nEnvironmentFile=-/etc/etcd.env\nExecStart=/usr/bin/etcd\n",
          "/etc/etcd.env",
              "ETCD_DATA_DIR=/var/lib/etcd\nETCD_TRUSTED_CA_FILE=/etc/pki/ca.crt\nETCD_CERT_FILE=/etc/pki/etcd.crt\nETCD_KEY_FILE=/etc/pki/etcd.key\n",
          "/lib/systemd/system/kubelet.service",
              "[Service]\nExecStart=/usr/bin/kubelet \\\n  --kubeconfig=/etc/kubelet.conf --node-ip=10.0.0.1\n",
          "/etc/kubelet.conf",
              "    server: https://api:6443\n    certificate-authority-data: QQ==\n",
          "/etc/pki/ca.crt", "-----BEGIN CERTIFICATE-----\n",
          "/etc/pki/etcd.crt", "-----BEGIN CERTIFICATE-----\n",
          "/etc/pki/etcd.key", "-----BEGIN PRIVATE KEY-----\n");
  private static final String LISTENERS =
      """
      LISTEN 0 4096 *:6443 *:* users:(("kube-apiserver",pid=7,fd=3))
      LISTEN 0 4096 127.0.0.1:40111 0.0.0.0:* users:(("kubelet",pid=8,fd=3))
      LISTEN 0 128 0.0.0.0:22 0.0.0.0:* users:(("sshd",pid=9,fd=3))
      """;
  static final List<SingleFault> CATALOG =
      FaultCatalog.derive(
          Installation.readAll(path -> Optional.ofNullable(FILES.get(path))),
          LISTENERS,
          "10.0.0.249");

  private SampleMaster() {}

  static SingleFault fault(String id) {
    return CATALOG.stream().filter(fault -> fault.id().equals(id)).findFirst().orElseThrow();
  }
}
