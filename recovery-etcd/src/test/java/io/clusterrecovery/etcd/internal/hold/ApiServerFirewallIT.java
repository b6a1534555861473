package io.clusterrecovery.etcd.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Hazard;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.Wait;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The hold with a real firewall and a real systemd, and with firewalls that do not work. */
// Takes about 30 s: the host is held in each case, and reboots once.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ApiServerFirewallIT {
  private static final String NO_NFT = "ln -s /bin/false /usr/local/sbin/nft\n";

  /** The trial passes, and the service fails. */
  private static final String FAILING_SERVICE =
      """
      mkdir /run/systemd/system/cluster-recovery-api-door.service.d
      printf '[Service]\\nExecStartPre=/bin/false\\n' > /run/systemd/system/cluster-recovery-api-door.service.d/fail.conf
      """;

  private HeldHost held;

  @BeforeAll
  void start() {
    held = new HeldHost(Lab.builder());
  }

  @AfterEach
  void releaseAndRepair() {
    held.host
        .script("rm -rf /usr/local/sbin/* /run/systemd/system/cluster-recovery-api-door*")
        .orThrow();
    held.release();
    held.assertOpen();
  }

  @AfterAll
  void stop() {
    held.close();
  }

  @Test
  void hold_withIptablesAlone_keepsOtherHostsOutAlsoAfterAReboot() throws IOException {
    held.host.script(NO_NFT).orThrow();
    String before = held.rules();

    assertThat(HeldHost.plan(held.ssh).warnings()).isEmpty();
    assertThat(held.rules()).as("a plan changes nothing").isEqualTo(before);
    held.hold(true);

    held.assertClosed();
    held.reboot();
    held.assertClosed();
  }

  @Test
  void hold_iptablesThatListsButCannotMatch_warnsBeforehandAndHoldsTheControllers() {
    held.host.script(NO_NFT + HeldHost.IPTABLES_WITHOUT_MATCHES).orThrow();

    Plan plan = HeldHost.plan(held.ssh);
    held.hold(true);

    assertThat(plan.warnings())
        .singleElement()
        .asString()
        .contains("neither with nft nor with iptables", "RULE_APPEND failed");
    assertThat(plan.changes().get(0).what()).isEqualTo("stop kube-scheduler");
    assertThat(held.controllerRuns()).isFalse();
  }

  @Test
  void plan_noRulesForIpv6_saysSo() {
    held.host.script(NO_NFT + "ln -s /bin/false /usr/local/sbin/ip6tables").orThrow();

    assertThat(HeldHost.plan(held.ssh).warnings()).singleElement().asString().contains("over IPv6");
  }

  @Test
  void hold_thatFails_isTakenBack() {
    held.host.script(FAILING_SERVICE).orThrow();

    assertThatThrownBy(() -> held.hold(true))
        .isInstanceOf(StepFailedException.class)
        .hasMessageContaining("has taken the hold");

    assertThat(ControllerHold.isThere(held.ssh)).isFalse();
    assertThat(held.controllerRuns()).isTrue();
    held.assertOpen();
  }

  /** Earlier releases left the record when the firewall failed. */
  @Test
  void hold_recordOfAFailedOne_failsOnlyARunThatAsksForIt() {
    held.host.script(FAILING_SERVICE).orThrow();
    new HeldControllers(
            "earlier",
            "2026-12-01T00:00:00Z",
            List.of("kube-scheduler"),
            "/m",
            List.of(),
            List.of(),
            null,
            null,
            List.of(),
            null)
        .writeTo(held.ssh);

    assertThatThrownBy(() -> held.hold(true)).isInstanceOf(StepFailedException.class);
    assertThat(ControllerHold.isThere(held.ssh)).as("an earlier hold is not taken back").isTrue();

    assertThat(held.hold(false).remaining()).singleElement().asString().contains("Close port 6443");
    assertThat(held.controllerRuns()).isFalse();
  }

  @Test
  void hold_balancerOnTheHost_closesItsFrontendAndNoOther() {
    held.host.script(NO_NFT).orThrow();
    held.assertHoldsBehindABalancer();
  }

  @Test
  void plan_balancerOnThisMachine_isAHazard() throws IOException {
    try (ServerSocket _ = new ServerSocket(6443)) {
      assertThat(HeldHost.plan(held.ssh).hazards())
          .singleElement()
          .satisfies(
              hazard -> assertThat(hazard.kind()).isEqualTo(Hazard.Kind.HOLD_BYPASSED),
              hazard -> assertThat(hazard.danger()).contains("this machine", "port 6443"));
    }
  }

  @Test
  void findWayPast_newMasterRunsAnApiServer_objectsUntilTheRelease() {
    List<Master> fresh = List.of(new Master("new", held.other.address()));
    held.hold(true);
    assertThat(ControllerHold.findWayPast(held.ssh, fresh)).isEmpty();

    held.other
        .script("systemd-run --unit=api socat TCP-LISTEN:6443,fork,reuseaddr EXEC:/usr/bin/id")
        .orThrow();
    try {
      RunContext.standalone()
          .await(
              Wait.named("the objection", Duration.ofSeconds(30)),
              () ->
                  ControllerHold.findWayPast(held.ssh, fresh)
                      .map(Poll::done)
                      .orElseGet(() -> Poll.notYet("none")));
      held.release();
      assertThat(ControllerHold.findWayPast(held.ssh, fresh)).isEmpty();
    } finally {
      held.other.script("systemctl stop api").orThrow();
    }
  }

  @Test
  void plan_jumpHostAndProxy_namesBoth() {
    held.host
        .script(
            "cp /usr/bin/sleep /usr/local/sbin/haproxy; systemd-run --service-type=exec --unit=proxy /usr/local/sbin/haproxy 600")
        .orThrow();
    try (SshHost jump = held.sshOfOther();
        SshHost behind = held.sshThrough(jump)) {
      assertThat(HeldHost.plan(behind).warnings())
          .satisfiesExactly(
              warning -> assertThat(warning).startsWith("haproxy runs on"),
              warning -> assertThat(warning).contains("lets " + held.other.address() + " in"));
    } finally {
      held.host.script("systemctl stop proxy").orThrow();
    }
  }
}
