package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first plan refuses the data that the growth would refuse, and no other. */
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

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void change_newHostIsANeighboursMember_isRefusedUntilItsDataIsGone(
      boolean stopped, @TempDir Path folder) {
    InMemoryCluster own = InMemoryCluster.start(folder, "m0", "m1", "m2");
    own.lose("m2");
    Machine taken = foundNeighbour(own);
    own.carryOut(
        own.dnsUpdater().record("etcd-2", own.address("x")).lost(own.address("m2")).build());
    if (stopped) {
      own.stopEtcd("x");
    }
    MasterChange change =
        MasterChange.of(own.description())
            .replace("m2", new Master("x", own.address("x")))
            .keepClusterOf("m0");

    assertThatThrownBy(change::build)
        .hasMessageContaining("x is in use")
        .hasMessageNotContaining("keepClusterOf");
    assertThatThrownBy(() ->
            own.carryOut(
                own.expander("m0")
                    .add("x", taken.peerUrl, own.host("x"))
                    .keepClusterOf("m0")
                    .build()))
        .hasMessageContaining("x is in use");

    own.stopEtcd("x");
    taken.data = null;
    own.run(change.build()).orThrow();
    assertThat(own.voters()).containsExactly("m0", "m1", "x");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void plan_newHostHasStoppedData_refusesOnlyANeighbours(boolean emptySurvivor) {
    foundNeighbour(cluster);
    cluster.stopEtcd("x", "m1", "m0");
    machine("m1").condition = MemberHealth.Data.SOUND;
    if (emptySurvivor) {
      machine("m0").data = null;
    }

    assertThat(refusals("x", "m1", "m2").toString()).contains("x is in use");
    assertThat(refusals("m1", "m1", "m2").toString()).doesNotContain("is in use");
  }

  /** {@return the host x, which forms another cluster with y} */
  private static Machine foundNeighbour(InMemoryCluster beside) {
    beside.create("x", "y");
    ModelHost host = (ModelHost) beside.host("x");
    List<Machine> members = List.of(host.machine(), ((ModelHost) beside.host("y")).machine());
    members.forEach(
        member -> member.peerUrl = URI.create("https://%s:2380".formatted(member.address())));
    host.world().etcd().found(members);
    for (Machine member : members) {
      member.data =
          member.data().append(member.data().term(), member.data().agreed().put("/theirs"));
    }
    return host.machine();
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
