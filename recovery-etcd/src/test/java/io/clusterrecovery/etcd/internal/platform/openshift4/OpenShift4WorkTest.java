package io.clusterrecovery.etcd.internal.platform.openshift4;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Command;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.platform.RestoreCommand;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** An action that has not worked ends the restore, before the next one can harm. */
class OpenShift4WorkTest {
  private final FakeMaster master = new FakeMaster("4.21");
  private final FakeHost host = FakeHost.named("m0");
  private final RunContext run =
      RunContext.builder().clock(new FakeClock()).deadline(Duration.ofSeconds(2)).build();

  OpenShift4WorkTest() {
    host.on("").does(master::run);
  }

  @Test
  void pull_registryDoesNotAnswer_fails() {
    host.on(OpenShift4HostScripts.PULL).fails(1, "no route");

    assertThatThrownBy(() -> act(OpenShift4Action.PULL, OpenShift4Source.BACKUP))
        .hasMessageContaining("DOWNLOAD_UNREACHABLE");
  }

  @Test
  void stop_containerKeepsRunning_fails() {
    host.on(OpenShift4HostScripts.END).prints("c0ffee\n");

    assertThatThrownBy(() -> act(OpenShift4Action.STOP, OpenShift4Source.BACKUP))
        .hasMessageContaining("containers still run");
  }

  @Test
  void runScript_scriptOfAnEarlierAttemptRuns_keepsItsFiles() {
    host.on("earlier-script").hangs();
    host.start(RestoreCommand.jobName(run.runId()), Command.of("earlier-script"));

    assertThatThrownBy(() -> act(OpenShift4Action.RUN_SCRIPT, OpenShift4Source.BACKUP))
        .isInstanceOf(TimedOutException.class);

    assertThat(master.acts).isEmpty();
  }

  @Test
  void runScript_ownData_doesNotClearTheDataDirectory() {
    master.kubelet = false;
    host.file(OpenShift4Files.ETCD_MANIFEST, FakeMaster.OF_QUORUM_RESTORE);

    act(OpenShift4Action.RUN_SCRIPT, OpenShift4Source.OWN_DATA);

    assertThat(master.acts).contains("script").doesNotContain("tidy");
  }

  @Test
  void runScript_scriptLeavesTheUsualPod_fails() {
    host.file(OpenShift4Files.ETCD_MANIFEST, FakeMaster.USUAL).on(OpenShift4HostScripts.RUN);

    assertThatThrownBy(() -> act(OpenShift4Action.RUN_SCRIPT, OpenShift4Source.BACKUP))
        .hasMessageContaining("VERIFICATION_FAILED");
  }

  private void act(OpenShift4Action action, OpenShift4Source source) {
    String folder = RunFolder.of(run.runId());
    OpenShift4Order order =
        new OpenShift4Order(
            host,
            "m0",
            URI.create("https://10.0.0.4:2380"),
            mock(RestoreMethod.Gate.class),
            source,
            Optional.empty(),
            Duration.ofMillis(1));
    new OpenShift4Work(order, OpenShift4Facts.of(host, folder), folder, run.runId())
        .act(action, run);
  }
}
