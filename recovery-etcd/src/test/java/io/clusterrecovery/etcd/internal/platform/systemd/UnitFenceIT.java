package io.clusterrecovery.etcd.internal.platform.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.EtcdLab;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.etcd.internal.components.StartTrial;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.etcd.internal.status.ServiceState;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** When a real systemd lets a guarded unit start. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnitFenceIT {
  private static final String FOLDER = "/run/systemd/system/guarded.service.d";
  private static final String DROP_IN = FOLDER + "/90-cluster-recovery-copying.conf";

  private EtcdLab lab;
  private LabHost host;
  private SshHost ssh;
  private SystemdRuntime guard;

  @BeforeAll
  void boot() {
    lab = EtcdLab.of("a");
    host = lab.lab.host("a");
    ssh = lab.ssh(host);
    host.script(
            """
            cat > /run/systemd/system/guarded.service <<END
            [Unit]
            StartLimitIntervalSec=0
            [Service]
            ExecStart=/bin/sleep 1000
            END
            systemctl daemon-reload && systemctl start guarded
            """)
        .orThrow();
    guard = SystemdRuntime.read(ssh, "guarded", List.of(), "/root/run");
  }

  @AfterEach
  void startLeavesNothing() {
    guard.unfenceAndStart();

    assertThat(starts()).isTrue();
    assertNoGuard();
  }

  @AfterAll
  void close() {
    ssh.close();
    lab.close();
  }

  @Test
  void stop_keepsTheUnitFromStartingAlsoAfterAReboot() {
    stop();
    host.script("rm -rf %s; systemctl daemon-reload".formatted(FOLDER)).orThrow();

    assertThat(starts()).isFalse();
  }

  @Test
  void stop_earlierReleaseLeftAGuardThatIsOff_guardsTheUnit() {
    writeDropIn(DROP_IN + ".on");
    assertThat(starts()).isTrue();

    stop();

    assertThat(starts()).isFalse();
  }

  @Test
  void lift_guardOfAnEarlierReleaseThatIsOn_leavesNothing() {
    writeDropIn(DROP_IN + ".on");
    host.run("touch", DROP_IN + ".on").orThrow();
    assertThat(starts()).isFalse();
    assertThat(new SystemdService("guarded").state(ssh).supervision())
        .isEqualTo(ServiceState.Supervision.FENCED);

    UnitFence.unblock(ssh, "guarded");

    assertNoGuard();
  }

  @Test
  void failure_unitWhoseProgramCannotRun_saysSo() {
    host.script(
            "printf '[Service]\\nType=exec\\nExecStart=/etc/hostname\\n' > /run/systemd/system/plain.service; systemctl daemon-reload; ! systemctl start plain")
        .orThrow();

    assertThat(UnitFailure.of(ssh, "plain"))
        .get()
        .asString()
        .contains("/etc/hostname", "Permission denied");
  }

  @Test
  void tryStart_changesUnderARunningEtcd_areNamedAndTheFailedStartIsExplained() {
    host.script(
            """
            set -e; systemctl stop etcd; chown -R daemon /var/lib/etcd /etc/etcd/pki
            sed -i '/^ExecStart/i User=daemon' /etc/systemd/system/etcd.service
            systemctl daemon-reload; systemctl start etcd
            """)
        .orThrow();
    StartTrial calm = SystemdRuntime.read(ssh, "etcd", List.of(), "/unused").tryStart();
    assertThat(calm.obstacles()).isEmpty();
    assertThat(calm.unproven()).isEmpty();

    host.script(
            "printf '%s\\n' ETCD_MAX_WALS=many GOGC=50 >> /etc/etcd/etcd.env; chmod 0 /etc/etcd/pki/peer.key")
        .orThrow();
    StartTrial changed = SystemdRuntime.read(ssh, "etcd", List.of(), "/unused").tryStart();
    assertThat(changed.obstacles())
        .hasSize(2)
        .asString()
        .contains(
            "daemon cannot read /etc/etcd/pki/peer.key", "rejects the value of ETCD_MAX_WALS");
    assertThat(changed.unproven()).asString().contains("ETCD_MAX_WALS, GOGC");

    host.script("sed -i /MAX_WALS/d /etc/etcd/etcd.env; systemctl restart --no-block etcd")
        .orThrow();
    assertThatThrownBy(() ->
            ComponentWatch.ofEtcd(ssh, Optional.empty())
                .await(
                    RunContext.standalone(),
                    Wait.named("etcd", Duration.ofMinutes(2)),
                    () -> Poll.notYet("no answer")))
        .hasMessageContainingAll(
            "VERIFICATION_FAILED", "peer.key: permission denied", "with mode 0", "runs as daemon");
  }

  private void stop() {
    guard
        .forRestore(RestorePaths.of("/root/data", "/root/run", true))
        .stop()
        .act()
        .accept(RunContext.builder().build());
  }

  private void writeDropIn(String absent) {
    host.script(
            "mkdir %s && printf '[Unit]\\nConditionPathExists=!%s\\n' > %s && systemctl daemon-reload"
                .formatted(FOLDER, absent, DROP_IN))
        .orThrow();
  }

  private boolean starts() {
    return host.script("systemctl restart guarded && systemctl is-active guarded").ok();
  }

  private void assertNoGuard() {
    assertThat(host.run("test", "-e", FOLDER).ok()).isFalse();
    assertThat(host.script("systemctl show guarded -P DropInPaths").orThrow()).isEmpty();
  }
}
