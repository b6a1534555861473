package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first plan of a restore refuses the data that the growth would refuse, and no other. */
class NewHostDataTest {
  private final InMemoryCluster cluster;

  NewHostDataTest(@TempDir Path folder) {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    cluster.lose("m2");
    cluster.damageDatabase("m1");
    cluster.create("m3");
  }

  @Test
  void plan_newHostHasDataWithoutALog_isRefusedUntilThatIsGone() {
    machine("m3").logMissing = true;
    assertThat(refusals("m3", "m2"))
        .singleElement()
        .asString()
        .contains("MEMBER_ALREADY_THERE", "new member m3", "the data has no log");

    machine("m3").logMissing = false;
    assertThat(refusals("m3", "m2")).isEmpty();
  }

  @Test
  void plan_newHostIsFenced_acceptsItsData() {
    machine("m3").logMissing = true;
    machine("m3").fenced = true;

    assertThat(refusals("m3", "m2")).isEmpty();
  }

  @Test
  void plan_rejoiningHostHasNoLog_acceptsItsData() {
    machine("m1").logMissing = true;

    assertThat(refusals("m3", "m2")).isEmpty();
  }

  @Test
  void plan_newHostIsThatOfALostMaster_leavesItsDataToTheFence() {
    cluster.stopEtcd("m1");
    machine("m1").logMissing = true;

    assertThat(refusals("m1", "m1", "m2")).isEmpty();
  }

  @Test
  void checkNew_interruptedRunHasBegunTheJoin_acceptsItsData() {
    machine("m3").logMissing = true;
    machine("m3").enabled = true;
    machine("m3").joining = List.of("m3=" + cluster.peerUrl("etcd-2"));

    assertThat(cluster.memberStarter().checkNew("m3", cluster.host("m3"))).isEmpty();
  }

  private Machine machine(String name) {
    return ((ModelHost) cluster.host(name)).machine();
  }

  private List<Refusal> refusals(String fresh, String... lost) {
    return ClusterRestore.of(cluster.description())
        .survivor("m0")
        .lost(lost)
        .masters(new Master(fresh, cluster.address(fresh)))
        .restoring(QuorumRestorerBuilder::fromOwnData)
        .build()
        .runbook()
        .clock(cluster.clock())
        .build()
        .plan()
        .refusals();
  }
}
