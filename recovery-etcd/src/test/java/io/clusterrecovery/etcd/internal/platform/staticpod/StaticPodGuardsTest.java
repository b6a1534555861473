package io.clusterrecovery.etcd.internal.platform.staticpod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.FolderHost;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.client.FakeEtcd;
import io.clusterrecovery.etcd.internal.host.PodManifest;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.testkit.FakeClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StaticPodGuardsTest {
  private static final int KILLED = 128 + 9;
  private static final String MANIFEST =
      "{kind: Pod, spec: {containers: [{name: etcd, image: 'etcd:3.6.16', command: [etcd]}]}}";
  private static final StaticPodFiles FILES =
      new StaticPodFiles(
          "/etc/manifests",
          "/var/r/manifests",
          Map.of(StaticPodFiles.ETCD, PodManifest.parse(MANIFEST).orElseThrow()),
          Optional.empty(),
          List.of());

  private final FakeClock clock = new FakeClock();
  private final FakeEtcd etcd = new FakeEtcd(clock);
  private final RunContext run =
      RunContext.builder().clock(clock).deadline(Duration.ofSeconds(2)).build();
  private final RecordingHost host =
      new RecordingHost("m0")
          .prints(
              PrintedInventory.PROCESSES,
              PrintedInventory.process(
                  77, "", "0::/" + "c".repeat(64), "etcd --force-new-cluster"));
  private final StaticPodHost pods = new StaticPodHost(host, FILES);

  @Test
  void stop_etcdSurvivesTheKill_fails() {
    assertThatThrownBy(() -> pods.stop(run)).hasMessageContaining("still run: [77]");
  }

  @Test
  void force_usualManifestIsBack_doesNotForceAgain() {
    force();

    assertThat(host.commands()).noneMatch(text -> text.contains(StaticPodScripts.PLACE));
  }

  @Test
  void force_etcdStillHasOtherMembers_isNotStopped() {
    host.holds(FILES.aside() + "/" + StaticPodFiles.ETCD, MANIFEST);
    etcd.put(FakeEtcd.member("2", "two", EtcdMember.Role.VOTER));

    assertThatThrownBy(this::force).hasMessageContaining("etcd has 2 members");

    assertThat(host.commands()).noneMatch(text -> text.contains(StaticPodScripts.END));
  }

  @ParameterizedTest
  @CsvSource({"etcd, true", "postgres, false"})
  void end_processWithThatId_isKilledOnlyIfItIsOfTheControlPlane(
      String program, boolean killed, @TempDir Path folder) throws Exception {
    FolderHost here = new FolderHost(folder).program("readlink", "echo /usr/bin/" + program);
    Process process = new ProcessBuilder("cat").start();
    try {
      here.sh(StaticPodScripts.END, String.valueOf(process.pid()));
    } finally {
      process.getOutputStream().close();
    }

    assertThat(process.waitFor()).isEqualTo(killed ? KILLED : 0);
  }

  private void force() {
    new ForcedPod(host, FILES, pods, etcd.cluster(), FakeEtcd.peer("one"))
        .start(Change.of("start", "start etcd", "m0", "stopped", "running"))
        .act()
        .accept(run);
  }
}
