package io.clusterrecovery.etcd.internal.hold;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.HostSystem;
import io.clusterrecovery.testkit.Lab;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The hold on a host where only {@code nft} can set a rule. The lab's Debian 12 has no nft. */
@Tag("long")
class NftHoldIT {

  @Test
  void hold_withNftAlone_keepsOtherHostsOutUntilTheRelease() throws IOException {
    try (HeldHost held = new HeldHost(Lab.builder().hostSystem(HostSystem.DEBIAN_13))) {
      held.host.script(HeldHost.IPTABLES_WITHOUT_MATCHES).orThrow();
      // Debian's own rules begin with "flush ruleset"; here they come late.
      held.host
          .script(
              """
              rm /etc/systemd/system/nftables.service
              mkdir /etc/systemd/system/nftables.service.d
              printf '[Service]\\nExecStartPre=/usr/bin/sleep 2\\n' > /etc/systemd/system/nftables.service.d/late.conf
              systemctl enable nftables
              """)
          .orThrow();
      String before = held.rules();

      assertThat(HeldHost.plan(held.ssh).warnings()).isEmpty();
      assertThat(held.rules()).as("a plan changes nothing").isEqualTo(before);
      held.hold(true);

      assertThat(held.rules())
          .contains("table inet cluster_recovery")
          .doesNotContain("CLUSTER-RECOVERY");
      held.assertClosed();
      held.reboot();
      held.assertClosed();
      held.release();
      held.assertOpen();
      held.assertHoldsBehindABalancer();
    }
  }
}
