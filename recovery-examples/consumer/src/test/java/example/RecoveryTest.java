package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real five operations on a cluster in memory. These tests need no root and no network. */
class RecoveryTest {
  @Test
  void twoMastersLost_areReplaced(@TempDir Path folder) {
    var cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    var restorer = cluster.restorer("m0").fromSnapshot(cluster.saveSnapshot()).lost("m1", "m2");
    cluster.lose("m1", "m2");
    cluster.create("m3", "m4", "stranger");
    String ip0 = cluster.address("m0"), ip3 = cluster.address("m3"), ip4 = cluster.address("m4");

    var restored = cluster.carryOut(restorer.build());
    var approver = cluster.approver().expectNode("m3", ip3).expectNode("m4", ip4);
    cluster.carryOut(
        approver.acceptRequestsWithoutHost().createdAfter(restored.verifiedAt()).build());
    var dns = cluster.dnsUpdater().record("etcd-1", ip3).record("etcd-2", ip4);
    cluster.carryOut(dns.lost(cluster.address("m1"), cluster.address("m2")).build());
    var expander = cluster.expander("m0").add("m3", cluster.peerUrl("etcd-1"), cluster.host("m3"));
    expander.add("m4", cluster.peerUrl("etcd-2"), cluster.host("m4"));

    assertEquals(List.of("m3", "m4"), cluster.carryOut(expander.build()).added());
    cluster.carryOut(cluster.loadBalancerUpdater().targets(ip0, ip3, ip4).build());

    assertEquals(List.of("m0", "m3", "m4"), cluster.voters());
    assertEquals(List.of(ip0, ip3, ip4), cluster.targets());
    assertEquals(List.of("stranger"), cluster.awaitingApproval());
  }

  @Test
  void healthyCluster_isNotRestored(@TempDir Path folder) {
    var cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    var restorer = cluster.restorer("m0").fromSnapshot(cluster.saveSnapshot()).lost("m1", "m2");

    var refused = assertThrows(RefusedException.class, () -> cluster.carryOut(restorer.build()));

    assertEquals(Code.QUORUM_IS_THERE, refused.code());
    assertTrue(cluster.hasQuorum());
  }

  @Test
  void lostQuorum_isDiagnosedAndRestored(@TempDir Path folder) {
    var cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/last");
    cluster.lose("m1", "m2");

    var found = ClusterDiagnoser.on(cluster.description()).lost("m1", "m2").build().diagnose();
    assertEquals(Situation.QUORUM_LOST, found.situation());
    cluster.run(found.remedy().orElseThrow()).orThrow();

    assertEquals(List.of("m0"), cluster.voters());
    assertTrue(cluster.keys().contains("/last"));
  }
}
