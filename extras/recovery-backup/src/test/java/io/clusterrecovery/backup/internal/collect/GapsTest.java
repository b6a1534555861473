package io.clusterrecovery.backup.internal.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.TestSite;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.backup.internal.archive.Places;
import io.clusterrecovery.etcd.EncryptedBy;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GapsTest {
  private static final List<MasterFile> ALL = TestSite.CONTENTS.files();
  private static final Places PLACES = Places.of(List.of("etcd"), List.of());

  @Test
  void gaps_wholeCluster_hasNone() {
    assertThat(Gaps.of(ALL)).isEmpty();
    assertThat(Gaps.ofKubeadm(ALL, TestSite.CONTENTS.kubeadm())).isEmpty();
    assertThat(MasterFiles.outside(ALL, PLACES)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/kubernetes/pki/ca.key, 'pki/ca.key, as with an external CA'",
    "/etc/kubernetes/manifests/etcd.yaml, cannot be restored on empty hosts"
  })
  void gaps_fileIsOnNoMaster_isSaid(String path, String said) {
    assertThat(
            Gaps.ofKubeadm(
                ALL.stream().filter(file -> !file.path().equals(path)).toList(),
                TestSite.CONTENTS.kubeadm()))
        .singleElement()
        .asString()
        .contains(said);
  }

  @Test
  void gaps_kmsPlugin_isSaid() {
    MasterFile configuration =
        file(
            "/etc/kubernetes/enc.yaml",
            "kind: EncryptionConfiguration\nresources: [{providers: [{kms: {name: vault}}]}]");

    assertThat(Gaps.of(List.of(configuration)))
        .singleElement()
        .asString()
        .contains("key of the KMS plugin 'vault'");
    assertThat(
            Gaps.missingKeys(
                List.of(
                    new EncryptedBy("kms", "v2", "vault", 1),
                    new EncryptedBy("aescbc", "v1", "vault", 1)),
                List.of(configuration)))
        .extracting(EncryptedBy::provider)
        .containsExactly("aescbc");
  }

  @Test
  void outside_filesThatPodsAndUnitsName_areFoundByTheirPathsOnTheHost() {
    MasterFile pod =
        TestSite.CONTENTS.file("master-0", StaticPod.FOLDER + "kube-apiserver.yaml").orElseThrow();
    MasterFile unit =
        file(
            "/etc/systemd/system/etcd.service",
            "# /opt/old/x\nExecStart=/usr/bin/etcd --cert-file=/srv/tls/etcd.pem --key-file /etc/etcd/key.pem");

    assertThat(
            MasterFiles.outside(
                List.of(
                    pod.with(
                        pod.text().replace("{path: /etc/kubernetes/enc}", "{path: /opt/keys/}")),
                    unit),
                PLACES))
        .containsExactly("/opt/keys", "/opt/keys/enc.yaml", "/srv/tls/etcd.pem");
  }

  private static MasterFile file(String path, String text) {
    return new MasterFile("m", path, 0600, "root:root", Secret.of(text));
  }
}
