package io.clusterrecovery.backup.internal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.Master;
import io.clusterrecovery.backup.TestSite;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.collect.Components;
import io.clusterrecovery.backup.internal.collect.YamlText;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files are those that kubeadm 1.34 wrote, with an encryption flag that was added by hand. */
class KubeadmFilesTest {
  private static final Contents BACKUP = TestSite.CONTENTS;
  private static final Master NEW = new Master("new-0", "10.0.102.101");

  private final KubeadmFiles files = files(BACKUP.of("master-1"), "10.0.102.11:6443");

  @Test
  void manifest_ofAMasterThatHadJoined_hasOnlyTheNewNameAndAddress() {
    MasterFile etcd = files.manifest(files.pod("etcd"), NEW);

    assertThat(Components.pod(etcd).command())
        .contains(
            "--name=new-0",
            "--initial-cluster=new-0=https://10.0.102.101:2380",
            "--listen-client-urls=https://127.0.0.1:2379,https://10.0.102.101:2379");
    assertThat(etcd.text()).doesNotContain("master-", "10.0.102.11");
    assertThat(files.manifest(files.pod("kube-apiserver"), NEW).text())
        .contains("--advertise-address=10.0.102.101", "--encryption-provider-config=")
        .doesNotContain("10.0.102.11");
  }

  @Test
  void shared_leavesOutWhatKubeadmMakesOrCopies() {
    assertThat(files.shared())
        .extracting(MasterFile::path)
        .containsExactly("/etc/kubernetes/enc/enc.yaml");
  }

  @Test
  void initConfiguration_endpointMoves_keepsTheOldOneInTheCertificate() {
    JsonNode join = YamlText.parse("nodeRegistration: {criSocket: 'unix:///x'}").orElseThrow();

    assertThat(files.initConfiguration(NEW, join, true))
        .contains(
            "\"controlPlaneEndpoint\":\"10.0.102.101:6443\"",
            "\"certSANs\":[\"10.0.102.11\"]",
            "\"criSocket\":\"unix:///x\",\"name\":\"new-0\"",
            "KubeletConfiguration");
  }

  @ParameterizedTest
  @CsvSource({
    "lb.example.com:6443, lb.example.com",
    "lb, lb",
    "'[fd00::1]:6443', fd00::1",
    "fd00::1, fd00::1",
    "'', 10.0.102.11"
  })
  void endpointHost_table(String endpoint, String host) {
    assertThat(files(List.of(), endpoint).endpointHost()).isEqualTo(host);
  }

  @ParameterizedTest
  @CsvSource({
    "10.0.0.1:2379 10.0.0.11 110.0.0.1 10.0.0.1., 10.0.0.1, X:2379 10.0.0.11 110.0.0.1 X.",
    "'[fd00::1]:2379 fd00::1a', fd00::1, '[X]:2379 fd00::1a'"
  })
  void readdressed_replacesWholeAddressesOnly(String text, String from, String wanted) {
    assertThat(IpAddresses.replaceIn(text, from, "X")).isEqualTo(wanted);
  }

  private static KubeadmFiles files(List<MasterFile> files, String endpoint) {
    return new KubeadmFiles(
        BACKUP.manifest().hosts().get(1),
        files,
        YamlText.parse(
                BACKUP
                    .kubeadm()
                    .orElseThrow()
                    .replaceFirst(
                        "controlPlaneEndpoint: .*", "controlPlaneEndpoint: '" + endpoint + "'"))
            .orElseThrow());
  }
}
