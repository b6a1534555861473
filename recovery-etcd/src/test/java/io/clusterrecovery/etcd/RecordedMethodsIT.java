package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.memberdata.OpenShift4Survivor;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Plans, change ids and files on hosts are stored data: an interrupted run of an earlier release
 * resumes by them. Each test compares them with a file in {@code recorded}, and leaves its own
 * transcript in {@code target/recorded}.
 */
// Takes about 120 s: it restores and rolls back from each source.
@Tag("long")
class RecordedMethodsIT {
  private static final String NAME = "master-0";

  @TempDir Path folder = Path.of("unset");

  @Test
  void transcript_underSystemd_isAsRecorded() throws Exception {
    SystemdEtcd method = SystemdEtcd.unit("etcd");
    try (EtcdLab lab = EtcdLab.of(NAME)) {
      assertSequences("systemd", lab, method, method, host -> {});
    }
  }

  @Test
  void transcript_withKubeadm_isAsRecorded() throws Exception {
    KubeadmStaticPods method = KubeadmStaticPods.ofHost();
    try (EtcdLab lab = EtcdLab.byKubeadm(LabBuilder.ETCD_VERSION, NAME)) {
      assertSequences("kubeadm", lab, method, method, Kubeadm::awaitProxy);
    }
  }

  @ParameterizedTest
  @EnumSource
  void transcript_onOpenShift4_isAsRecorded(OpenShift4Layout layout) throws Exception {
    try (OpenShift4Survivor survivor = OpenShift4Survivor.start(layout, folder)) {
      MethodTranscript seen =
          new MethodTranscript(
              survivor.lab(), survivor.host(), survivor.ssh(), OpenShift4.scripts());
      Path backup = survivor.backup();

      seen.begin("from own data").restoreOwnData();
      seen.begin("from a backup").restore(backup).rollBack();
      seen.begin("another master").fence().unfence();

      assertRecorded("openshift-" + layout.name().toLowerCase(Locale.ROOT), seen);
    }
  }

  private void assertSequences(
      String platform,
      EtcdLab lab,
      RestoreMethod method,
      MemberStarter starter,
      Consumer<LabHost> awaitPods)
      throws Exception {
    LabHost host = lab.lab.host(NAME);
    Path snapshot = folder.resolve("snapshot.db");
    lab.etcdctl(List.of(host), "put", "/before", "v");
    lab.etcdctl(List.of(host), "snapshot", "save", snapshot.toString());
    try (SshHost ssh = lab.ssh(host)) {
      MethodTranscript seen = new MethodTranscript(lab, host, ssh, method);

      seen.begin("from a snapshot").restore(snapshot).rollBack();
      awaitPods.accept(host);
      seen.begin("from own data").restoreOwnData().rollBack();
      awaitPods.accept(host);
      seen.begin("on a fenced survivor, as for a rewind or a copy of the database")
          .fence()
          .restore(snapshot)
          .unfence();
      seen.begin("another master").fence().unfence().fence().rejoin(starter);

      assertRecorded(platform, seen);
    }
  }

  private static void assertRecorded(String platform, MethodTranscript seen) throws IOException {
    String file = platform + ".txt";
    Files.writeString(
        Files.createDirectories(Path.of("target/recorded")).resolve(file), seen.text());
    assertThat(Path.of("target/recorded", file))
        .hasSameTextualContentAs(
            Path.of("src/test/resources/io/clusterrecovery/etcd/recorded", file));
  }
}
