package io.clusterrecovery.etcd.internal.platform.openshift4;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFilesTest {
  private static final OpenShift4Release BEFORE_418 = new OpenShift4Release(4, 17);
  private static final OpenShift4Release FROM_418 = new OpenShift4Release(4, 18);

  @TempDir Path folder;

  @Test
  void of_snapshotOfABackup_findsTheFileWithItsDate() throws IOException {
    Path own = pack("static_kuberesources_2026-01-02_030405__POSSIBLY_DIRTY__.tar.gz");
    pack("static_kuberesources_2026-01-01_000000.tar.gz");

    BackupFiles found =
        BackupFiles.of(
            snapshot("snapshot_2026-01-02_030405__POSSIBLY_DIRTY__.db"), Optional.empty());

    assertThat(found.file()).isEqualTo(own);
    assertThat(found.pods()).containsOnlyKeys(OpenShift4Files.CONTROL_PLANE);
    assertThat(found.pods().values())
        .allSatisfy(pod -> assertThat(pod.images()).containsExactly("quay.test/a@1"));
  }

  @Test
  void beside_packedSnapshot_findsTheFileToo() throws IOException {
    Path own = pack("static_kuberesources_1.tar.gz");

    assertThat(BackupFiles.beside(folder.resolve("snapshot_1.db.gz"))).hasValue(own);
  }

  @Test
  void of_snapshotAlone_saysWhereTheOtherFileIsFrom() {
    RefusedException refused =
        catchThrowableOfType(
            RefusedException.class,
            () -> BackupFiles.of(snapshot("snapshot_1.db"), Optional.empty()));

    assertThat(refused.code()).isEqualTo(Code.FILE_UNREADABLE);
    assertThat(refused.getMessage()).contains("staticResources(…)", "snapshot_1.db");
  }

  @Test
  void of_givenFileThatIsDamaged_isRefused() throws IOException {
    Path broken = Files.writeString(folder.resolve("broken.tar.gz"), "no gzip");

    RefusedException refused =
        catchThrowableOfType(
            RefusedException.class, () -> BackupFiles.of(snapshot("s.db"), Optional.of(broken)));

    assertThat(refused.code()).isEqualTo(Code.FILE_UNREADABLE);
  }

  @Test
  void refusals_backupThatLacksAManifest_areForReleasesThatStartThemFromIt() {
    Map<String, OpenShift4Pod> pods = new HashMap<>(pods("a@1"));
    pods.remove("kube-scheduler-pod.yaml");

    assertThat(BackupRules.refusals("m0", BEFORE_418, pods, pods("a@1")))
        .singleElement()
        .extracting(Refusal::found)
        .asString()
        .contains("kube-scheduler-pod.yaml");
    assertThat(BackupRules.refusals("m0", FROM_418, pods, pods("a@1"))).isEmpty();
  }

  @Test
  void refusals_otherImages_areOneAndMirrorsAreNone() {
    assertThat(BackupRules.refusals("m0", FROM_418, pods("mirror/b@1"), pods("a@1"))).isEmpty();
    assertThat(BackupRules.refusals("m0", FROM_418, pods("a@2"), pods("a@1")))
        .singleElement()
        .satisfies(refusal -> {
          assertThat(refusal.code()).isEqualTo(Code.BACKUP_UNFIT);
          assertThat(refusal.found()).contains("another release than m0");
        });
  }

  private static Map<String, OpenShift4Pod> pods(String image) {
    Map<String, OpenShift4Pod> pods = new HashMap<>();
    OpenShift4Files.CONTROL_PLANE.forEach(
        name -> pods.put(name, new OpenShift4Pod(List.of("x"), Set.of(image))));
    return pods;
  }

  private Snapshot snapshot(String name) {
    Snapshot like = SnapshotFixture.whole("00");
    return new Snapshot(
        folder.resolve(name), like.size(), like.sha256(), like.checksum(), like.contents());
  }

  private Path pack(String name) throws IOException {
    Path file = folder.resolve(name);
    try (TarArchiveOutputStream tar =
        new TarArchiveOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      for (String manifest : OpenShift4Files.CONTROL_PLANE) {
        String text =
            "{\"kind\":\"Pod\",\"spec\":{\"containers\":[{\"name\":\"x\",\"image\":\"quay.test/a@1\"}]}}";
        add(tar, "%s-7/%s".formatted(manifest.replace(".yaml", ""), manifest), text);
      }
      add(tar, "etcd-pod-7/configmaps/etcd-pod/forceRedeploymentReason", "x");
    }
    return file;
  }

  private static void add(TarArchiveOutputStream tar, String name, String text) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry("static-pod-resources/" + name);
    entry.setSize(text.length());
    tar.putArchiveEntry(entry);
    tar.write(text.getBytes(UTF_8));
    tar.closeArchiveEntry();
  }
}
