package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.site.internal.recovery.NewTargetPolicy;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewTargetPolicyTest {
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
    assertThat(NewTargetPolicy.judge(etcd, api, order).isPresent()).isEqualTo(waits);
  }

  /** All records of this zone have one address, so only the peer URLs can tell them apart. */
  @ParameterizedTest
  @CsvSource({"true, correct DNS", "false, correct DNS for clients"})
  void withPeerNames_recordOfALostMaster_changesEarlyOnlyIfTheJoinNeedsIt(
      boolean byName, String step, @TempDir Path folder) {
    InMemoryCluster cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    Path snapshot = cluster.saveSnapshot();
    cluster.lose("m1", "m2");
    cluster.create("m3");
    RecoverySiteBuilder described =
        RecoverySite.on(SitePlatform.of(cluster.restoreMethod(), cluster.memberStarter()))
            .survivor(new Master("m0", cluster.address("m0")))
            .lost(new Master("m1", cluster.address("m1")), new Master("m2", cluster.address("m2")))
            .masters(new Master("m3", cluster.address("m3")))
            .hosts(master -> cluster.host(master.name()))
            .etcd(cluster.etcd("m0"))
            .kubernetes(cluster.api())
            .dns(cluster.dnsUpdater().asPort())
            .fromSnapshot(snapshot);
    if (byName) {
      described.peerUrls(cluster.peerUrl("etcd-0"), cluster.peerUrl("etcd-1"));
    }

    try (RecoverySite site = described.build()) {
      assertThat(site.runbook("recover").clock(cluster.clock()).build().plan().steps())
          .filteredOn(ahead ->
              Stream.ofNullable(ahead.plan())
                  .flatMap(plan -> plan.changes().stream())
                  .anyMatch(change -> change.id().contains("/etcd-1.")))
          .extracting(RunbookPlan.Ahead::step)
          .containsExactly(step);
    }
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
      NewTargetPolicy targets = new NewTargetPolicy(site.unwrap(), site.unwrap().settings());
      List<Master> harmless = List.of(empty, new Master("m1", cluster.address("m1")));

      assertThat(targets.findObjection(harmless)).isEmpty();
      assertThat(targets.findServing(harmless))
          .containsExactly(cluster.address("m0"), cluster.address("m1"));
      assertThat(targets.findObjection(List.of(empty, new Master("other", cluster.address("m1")))))
          .contains("other runs an etcd that is no voter of this cluster.");
    }
  }
}
