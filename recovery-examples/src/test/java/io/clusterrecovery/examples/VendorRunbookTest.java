package io.clusterrecovery.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VendorRunbookTest {
  @Test
  void recover_twoMastersLost_replacesThemUnderOneApproval(@TempDir Path folder) {
    var cluster = InMemoryCluster.start(folder, "master-0", "master-1", "master-2");
    cluster.write("/last");
    cluster.lose("master-1", "master-2");

    VendorRunbook.recover(
        cluster.description(),
        cluster.provisioner(),
        folder.resolve("journal"),
        plan -> {
          assertThat(plan.toString())
              .contains(
                  "source   the own data of master-0",
                  "with new master: master-3, for master-1 at 10.0.0.11",
                  "register the address of master-4",
                  "add master-4 to etcd at http://etcd-2.cluster.test:2380")
              .doesNotContain("its code", "203.0.113");
          return plan.fingerprint();
        });

    assertThat(cluster.voters()).containsExactly("master-0", "master-3", "master-4");
    assertThat(cluster.keys()).contains("/last");
    assertThat(cluster.awaitingApproval()).isEmpty();
    assertThat(cluster.records()).containsEntry("etcd-2", cluster.address("master-4"));
    assertThat(cluster.targets()).containsExactly("10.0.0.10", "10.0.0.13", "10.0.0.14");
  }
}
