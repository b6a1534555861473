package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.QuorumRestorer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host that is dropped for a mistake in its name would stay without a fence. */
class MistypedMemberTest {
  @Test
  void plan_hostHasTheAddressOfALostMember_isRefused(@TempDir Path folder) {
    InMemoryCluster cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    Path snapshot = cluster.saveSnapshot();
    cluster.lose("m2");
    cluster.stopEtcd("m1");

    QuorumRestorer restorer =
        cluster
            .restorer("m0")
            .fromSnapshot(snapshot)
            .lost("m1", "m2")
            .acceptUncheckedHost("m1")
            .lostHost("n1", cluster.host("m1"))
            .memberAt("n1", new Master("n1", cluster.address("m1")))
            .build();

    assertThat(restorer.plan().refusals())
        .singleElement()
        .asString()
        .contains("MEMBER_UNKNOWN", "n1");
  }
}
