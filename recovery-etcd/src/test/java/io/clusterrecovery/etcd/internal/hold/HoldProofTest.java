package io.clusterrecovery.etcd.internal.hold;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A hold that has not worked ends the step, before controllers can act on restored data. */
class HoldProofTest {
  private final RecordingHost host = new RecordingHost("m0");
  private final RunContext run =
      RunContext.builder().clock(new FakeClock()).deadline(Duration.ofSeconds(1)).build();

  @Test
  void carryOut_unitDoesNotEnd_fails() {
    host.prints("--type=service", "Id=kube-scheduler.service\nActiveState=active\nExecStart=\n")
        .prints("systemctl show kube-scheduler", "ActiveState=deactivating\n");

    assertThatThrownBy(() -> planned().carryOut(run)).hasMessageContaining("deactivating");
  }

  @Test
  void carryOut_podDoesNotEnd_fails() {
    host.holds("/etc/kubernetes/manifests/kube-scheduler.yaml", "  name: kube-scheduler\n")
        .prints(
            PrintedInventory.PROCESSES,
            PrintedInventory.process(
                77, "/pods/1/containers/kube-scheduler", "0::/kubepods", "kube-scheduler"));

    assertThatThrownBy(() -> planned().carryOut(run)).hasMessageContaining("still run");
  }

  @Test
  void carryOut_portCannotBeClosedAnyMore_fails() {
    host.prints(PrintedInventory.PROCESSES, PrintedInventory.process("kube-apiserver"));
    ControllerHold hold = planned();
    host.fails("systemctl enable", 1);

    assertThatThrownBy(() -> hold.carryOut(run)).hasMessageContaining("COMMAND_FAILED");
  }

  private ControllerHold planned() {
    return ControllerHold.of(
        host,
        HostInventory.readPrograms(host),
        run,
        new ControllerHold.Reason(true, List.of(), false),
        List::of);
  }
}
