package io.clusterrecovery.etcd.internal.platform.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdLab;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.LabHost;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** When a real systemd lets a guarded unit start. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UnitStartBlockIT {
  private static final String FOLDER = "/run/systemd/system/guarded.service.d";
  private static final String DROP_IN = FOLDER + "/90-cluster-recovery-copying.conf";

  private EtcdLab lab;
  private LabHost host;
  private SshHost ssh;
  private UnitStartBlock guard;

  @BeforeAll
  void boot() {
    lab = EtcdLab.of("a");
    host = lab.lab.host("a");
    ssh = lab.ssh(host);
    guard = new UnitStartBlock(ssh, "guarded");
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
  }

  @AfterEach
  void startLeavesNothing() {
    guard.start();

    assertThat(starts()).isTrue();
    assertNoGuard();
  }

  @AfterAll
  void close() {
    ssh.close();
    lab.close();
  }

  @Test
  void stop_keepsTheUnitFromStarting() {
    stop();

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

    guard.lift();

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

  private void stop() {
    guard.stop(RestorePaths.of("/root/data", "/root/run", true), RunContext.builder().build());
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
