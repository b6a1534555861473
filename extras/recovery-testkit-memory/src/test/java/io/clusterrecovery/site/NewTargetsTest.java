package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewTargetsTest {
  @ParameterizedTest
  @CsvSource({
    "false, false, GROWTH_LAST, false",
    "false, true, GROWTH_LAST, false",
    "true, false, GROWTH_LAST, true",
    "true, true, GROWTH_LAST, true",
    "false, false, ONE_BY_ONE, false",
    "false, true, ONE_BY_ONE, true",
    "true, false, ONE_BY_ONE, true",
    "false, false, GROWTH_BEFORE_BALANCER, false",
    "false, true, GROWTH_BEFORE_BALANCER, true"
  })
  void judge_hostThatIsNoVoter_waitsOnlyIfItCouldServeWrongly(
      boolean etcd, boolean api, RecoveryOrder order, boolean waits) {
    assertThat(NewTargets.judge(etcd, api, order).isPresent()).isEqualTo(waits);
  }

  @Test
  void findObjection_runningEtcd_objectsUnlessItVotes(@TempDir Path folder) {
    InMemoryCluster cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.create("m3");
    Master empty = new Master("m3", cluster.address("m3"));
    try (RecoverySite site =
        RecoverySite.on(SitePlatform.of(cluster.restoreMethod(), cluster.memberStarter()))
            .survivor(new Master("m0", cluster.address("m0")))
            .lost(new Master("m2", cluster.address("m2")))
            .masters(empty)
            .hosts(master -> cluster.host(master.name()))
            .etcd(cluster.etcd("m0"))
            .kubernetes(cluster.api())
            .fromSnapshot(cluster.saveSnapshot())
            .build()) {
      NewTargets targets = new NewTargets(site, site.parts().settings());
      List<Master> harmless = List.of(empty, new Master("m1", cluster.address("m1")));

      assertThat(targets.findObjection(harmless)).isEmpty();
      assertThat(targets.findServing(harmless))
          .containsExactly(cluster.address("m0"), cluster.address("m1"));
      assertThat(targets.findObjection(List.of(empty, new Master("other", cluster.address("m1")))))
          .contains("other runs an etcd that is no voter of this cluster.");
    }
  }
}
