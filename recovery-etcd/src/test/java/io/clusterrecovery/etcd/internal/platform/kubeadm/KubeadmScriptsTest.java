package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.FolderHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeadmScriptsTest {
  private static final String RENEW =
      RenewableCertificate.CONFIG
          + HostScripts.load(CertificateRenewal.class, "renew-certificates.sh");
  private static final String PKI = "/etc/kubernetes/pki";
  private static final String KUBELETS = "/var/lib/kubelet/pki/kubelet-client-current.pem";

  private final FolderHost host;

  KubeadmScriptsTest(@TempDir Path folder) {
    host = new FolderHost(folder);
  }

  @Test
  void renew_repeated_keepsTheCertificatesFromBeforeTheFirstTime() {
    String certificate = PKI + "/apiserver.crt";
    host.file(certificate, "old");

    for (int time = 0; time < 2; time++) {
      CommandResult result = renew("apiserver", "echo new > " + certificate);
      assertThat(result.succeeded()).as(result.summary()).isTrue();
    }

    assertThat(host.path(certificate)).hasContent("new");
    assertThat(host.path("/var/kept" + host.path(certificate))).hasContent("old");
  }

  @ParameterizedTest
  @CsvSource({"PRIVATE KEY, PRIVATE KEY", "'', old"})
  void renew_kubeletsCertificate_isReplacedOnlyByOneWithAKey(String printed, String after) {
    host.file(KUBELETS, "old").file("/etc/kubernetes/kubelet.conf", "");

    renew("system:node:m0", "echo client-key-data: $(echo %s | base64)".formatted(printed));

    assertThat(host.path(KUBELETS)).hasContent(after);
  }

  private CommandResult renew(String name, String kubeadm) {
    host.program("kubeadm", "[ $1 != version ] || exec echo v1.33.0\n" + kubeadm);
    return host.sh(RENEW, "/var/kept", "", PKI, name, "RSA-2048", "8760h");
  }

  @Test
  void moveSettings_repeated_replacesWholeAddressesAndKeepsTheFirstFiles() {
    String manifest = "/var/aside/etcd.yaml";
    host.file(manifest, "https://10.0.0.1:2379,https://10.0.0.11:2379 host: 10.0.0.1")
        .file("/etc/kubernetes/kubelet.conf", "https://10.0.0.2:6443");

    for (int time = 0; time < 2; time++) {
      CommandResult result =
          host.sh(
              HostScripts.load(AddressChange.class, "move-settings.sh"),
              "/var/kept",
              "/etc/kubernetes/manifests",
              "/var/aside",
              "10.0.0.1",
              "10.9.0.1",
              "10.0.0.1",
              "10.0.0.2");
      assertThat(result.succeeded()).as(result.summary()).isTrue();
    }

    assertThat(host.path(manifest))
        .hasContent("https://10.9.0.1:2379,https://10.0.0.11:2379 host: 10.9.0.1");
    assertThat(host.path("/etc/kubernetes/kubelet.conf")).hasContent("https://10.9.0.1:6443");
    assertThat(host.path("/var/kept" + host.path(manifest))).content().doesNotContain("10.9");
  }

  @Test
  void reset_certificateOfAnExternalAuthority_comesBack() {
    host.file(PKI + "/apiserver.crt", "placed")
        .file(PKI + "/etcd/peer.crt", "old")
        .program("kubeadm", "rm -r " + PKI);

    new KubeadmJob(host.remote(), "two")
        .reset("/var/copy", false, List.of(PKI + "/apiserver.crt"), Optional.empty());

    assertThat(host.path(PKI + "/apiserver.crt")).hasContent("placed");
    assertThat(host.path(PKI + "/etcd/peer.crt")).doesNotExist();
  }
}
