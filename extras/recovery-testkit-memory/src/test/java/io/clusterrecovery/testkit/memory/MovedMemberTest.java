package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.growth.MemberRetirement;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The replacement of the master b, which is said to have moved to the host d. */
class MovedMemberTest {
  private final InMemoryCluster cluster;

  MovedMemberTest(@TempDir Path folder) {
    cluster = InMemoryCluster.start(folder, "a", "b", "c");
  }

  @Test
  void plan_originalStillRunsAtTheOldAddress_isRefused() {
    assertThat(refusals())
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.code()).isEqualTo(Code.LOST_MEMBER_ALIVE))
        .satisfies(refusal -> assertThat(refusal.found()).startsWith("The old b still runs at"));
  }

  @Test
  void plan_oldAddressIsSilent_isNotRefused() {
    cluster.lose("b");

    assertThat(refusals()).isEmpty();
  }

  private List<Refusal> refusals() {
    cluster.create("d");
    MemberRetirement.Leaving moved =
        new MemberRetirement.Leaving(
            "b", cluster.peerUrl("etcd-1"), Optional.of(cluster.host("d")), true);
    return new MemberRetirement(
            EtcdEndpoints.of(cluster.etcd("a")),
            cluster.restoreMethod(),
            List.of(moved),
            Map.of("b", cluster.address("d")),
            Optional.empty(),
            "replace b")
        .prepared(RunContext.builder().clock(cluster.clock()).listener(EventListener.NONE).build())
        .plan()
        .refusals();
  }
}
