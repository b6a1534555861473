package io.clusterrecovery.etcd.internal.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.testkit.FakeHost;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostInventoryTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 137})
  void read_scriptEndsEarly_failsWithoutQuotingIt(int status) {
    FakeHost host = FakeHost.named("h");
    host.on("")
        .does(command ->
            new CommandResult(
                status, "#section unit etcd\nEnvironment=A=hush\n", "", Duration.ZERO));

    assertThatThrownBy(() -> SystemdUnit.of(host, "etcd"))
        .isInstanceOf(StepFailedException.class)
        .hasMessageContaining("reading the unit etcd")
        .hasMessageNotContaining("hush");
  }

  @Test
  void processes_notAskedFor_areNotTakenForNone() {
    HostInventory inventory = HostInventory.read(new RecordingHost("h"), HostInventory.Part.PODS);

    assertThatThrownBy(inventory::processes).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void toString_ofAllThatIsRead_hasNoSecret() {
    RecordingHost host =
        new RecordingHost("h")
            .prints("show etcd", "LoadState=loaded\nEnvironment=A=hush\nExecStart=etcd --a=hush\n")
            .prints(PrintedInventory.PROCESSES, PrintedInventory.process("etcd --a=hush"))
            .holds(
                "/etc/kubernetes/manifests/etcd.yaml",
                "{kind: Pod, spec: {containers: [{command: [etcd, --a=hush]}]}}");
    HostInventory all = HostInventory.readPrograms(host);
    List<EtcdInstance> instances = EtcdInstance.on(host, Optional.empty());

    assertThat(instances).hasSize(3);
    assertThat(
            List.of(
                    all.units(),
                    all.processes(),
                    all.manifests(),
                    instances,
                    StaticPodFiles.in(all, "/run"),
                    EtcdUnit.of(host, "etcd"))
                .toString())
        .doesNotContain("hush");
  }

  @Test
  void unit_unreadableEnvironmentFile_isRefusedUntilItIsCorrected() {
    FakeHost host = FakeHost.named("h");
    String unit = "LoadState=loaded\n#section environment:etcd /env\n";
    host.on("unit=etcd").prints(PrintedInventory.of(unit + "!cannot be read", "unit=etcd"));
    assertThatThrownBy(() -> SystemdUnit.of(host, "etcd"))
        .hasMessageContaining("FILE_UNREADABLE")
        .hasMessageContaining("/env cannot be read");

    String corrected = Base64.getEncoder().encodeToString("A=1".getBytes(UTF_8));
    host.on("unit=etcd").prints(PrintedInventory.of(unit + corrected, "unit=etcd"));
    assertThat(SystemdUnit.of(host, "etcd").environment()).containsEntry("A", "1");
  }
}
