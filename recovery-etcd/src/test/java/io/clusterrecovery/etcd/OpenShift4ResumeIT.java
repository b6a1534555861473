package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.memberdata.OpenShift4Survivor;
import io.clusterrecovery.testkit.OpenShift4Layout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program that dies at any change of a restore by OpenShift's scripts is taken up again. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpenShift4ResumeIT {
  private OpenShift4Survivor survivor;
  private Path folder = Path.of("unset");
  private Path snapshot = Path.of("unset");

  @BeforeAll
  void makeCluster(@TempDir Path temporary) throws Exception {
    folder = temporary;
    survivor = OpenShift4Survivor.start(OpenShift4Layout.FROM_4_18, temporary);
    survivor.objects().create("before");
    snapshot = survivor.backup();
  }

  @AfterAll
  void stop() {
    survivor.close();
  }

  /** Each of these runs once on the host: the script, the kubelet's start, the cleaning up. */
  @ParameterizedTest
  @CsvSource({
    "true, -restore, AFTER, true",
    "false, -restore, AFTER, true",
    "false, systemctl start --no-block, AFTER, true",
    "false, manifests-stopped, BEFORE, false",
    "false, there was no etcd data, AFTER, false",
    "true, copy of the etcd data directory, AFTER, false"
  })
  void resume_restoreThatDied_endsWithItsContent(
      boolean ownData, String words, CrashingHost.When when, boolean reboots) throws Exception {
    crashAndResume(ownData, words, when, reboots);

    survivor.objects().awaitNames("before");
    assertThat(survivor.etcdctl("member", "list").lines()).hasSize(1);
    assertThat(survivor.usualPods()).isEqualTo(1);
  }

  private void crashAndResume(
      boolean ownData, String words, CrashingHost.When when, boolean reboots) throws Exception {
    survivor.loseQuorum();
    RestoreBook book = new RestoreBook(Files.createTempDirectory(folder, "run").resolve("journal"));
    CrashingHost crashing = new CrashingHost(survivor.ssh(), words, when);
    assertThatThrownBy(() -> book.run(settings(crashing, ownData)))
        .isInstanceOf(CrashingHost.Crash.class);
    if (reboots) {
      survivor.host().powerOff();
      survivor.host().boot();
    }

    book.isDoneWhenResumed(settings(survivor.ssh(), ownData));
  }

  private QuorumRestorerBuilder settings(RemoteHost on, boolean ownData) {
    QuorumRestorerBuilder settings = survivor.restorer(on, OpenShift4.scripts());
    return ownData
        ? settings.fromOwnData()
        : settings.fromSnapshot(snapshot).acceptLossOfNewerData();
  }
}
