package io.clusterrecovery.backup.internal.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Secret;
import io.clusterrecovery.backup.TestSite;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.backup.internal.archive.Manifest;
import io.clusterrecovery.backup.internal.archive.MasterFile;
import io.clusterrecovery.etcd.EncryptedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GapsTest {
  private static final List<MasterFile> ALL = TestSite.CONTENTS.files();

  @Test
  void gaps_wholeCluster_hasNone() {
    assertThat(Gaps.of(ALL)).isEmpty();
    assertThat(Gaps.ofKubeadm(ALL, TestSite.CONTENTS.kubeadm())).isEmpty();
    assertThat(Omissions.gaps(TestSite.CONTENTS)).isEmpty();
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
  void lacking_filesThatAPodNames_areFollowedByTheirPathsOnTheHost() {
    List<MasterFile> files = new ArrayList<>();
    TestSite.CONTENTS
        .of("master-0")
        .forEach(file ->
            files.add(
                file.with(
                    file.text()
                        .replace("{path: /etc/kubernetes/enc}", "{path: /opt/keys/}")
                        .replace(
                            "    - kube-apiserver\n",
                            "    - kube-apiserver\n    - --admission-control-config-file=/etc/kubernetes/enc/admission\n    - --oidc-ca-file=/in/the/image\n"))));
    files.add(
        file("/opt/keys/admission", "{kind: AdmissionConfiguration, plugins: [{path: images}]}"));
    files.add(file("/opt/keys/images", "imagePolicy: {kubeConfigFile: /etc/kubernetes/enc/hook}"));
    files.add(
        file(
            "/opt/keys/hook",
            "{current-context: c, contexts: [{name: c, context: {user: u}}], users: [{name: u, user: {client-key: hook.key}}]}"));
    Manifest manifest = TestSite.CONTENTS.manifest();

    assertThat(
            Omissions.lacking(
                new Contents(manifest, files, Optional.empty()), manifest.hosts().get(0)))
        .containsExactly("/opt/keys/enc.yaml", "/opt/keys/hook.key");
  }

  private static MasterFile file(String path, String text) {
    return new MasterFile("master-0", path, 0600, "root:root", Secret.of(text));
  }
}
