package io.clusterrecovery.etcd.internal.platform.systemd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.FolderHost;
import io.clusterrecovery.etcd.PrintedInventory;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.platform.Actions;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemdGuardsTest {

  private final FolderHost disk;
  private final FakeHost host;
  private final RunContext run =
      RunContext.builder().clock(new FakeClock()).deadline(Duration.ofSeconds(1)).build();

  SystemdGuardsTest(@TempDir Path folder) {
    disk = new FolderHost(folder);
    host = disk.remote();
  }

  @Test
  void fence_repeatedAfterTheStop_keepsTheFirstState() {
    showUnit("unit=etcd", "inactive");
    showUnit("state=etcd", "inactive");

    for (String state : List.of("active", "inactive")) {
      disk.program("systemctl", "echo ActiveState=" + state);
      new SystemdFence(host, List.of("etcd")).fence("/var/r").act().accept(run);
    }

    assertThat(disk.path(UnitFence.record("/var/r", "etcd"))).hasContent("ActiveState=active");
  }

  @Test
  void fence_unitDoesNotEnd_fails() {
    showUnit("unit=etcd", "active");
    showUnit("state=etcd", "deactivating");
    Actions fence = new SystemdFence(host, List.of("etcd")).fence("/var/r");

    assertThatThrownBy(() -> fence.act().accept(run)).hasMessageContaining("deactivating");
  }

  @Test
  void join_unitAlreadyUsesTheCopyOfItsConfiguration_doesNotDeleteIt() {
    String copy = "/run/cluster-recovery-etcd.service/etcd.yaml";
    disk.file(copy, "name: m0");
    EtcdUnit unit =
        EtcdUnit.of(
            new SystemdUnit(
                "etcd", "loaded", "inactive", "", Map.of("ETCD_CONFIG_FILE", copy), List.of(), ""),
            List.of("etcd"),
            "",
            path -> Optional.of("name: m0"));

    new JoinDropIn(host, "etcd").write(unit, List.of("m0=https://m0.test:2380"));

    assertThat(disk.path(copy)).content().contains("m0.test", "existing");
  }

  private void showUnit(String part, String state) {
    host.on(" " + part).prints(PrintedInventory.of("LoadState=loaded\nActiveState=" + state, part));
  }
}
