package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two people remove a member each, and each plan counts on the other's member. */
class TwoOperatorsTest {
  @Test
  void remove_whileAnotherRemovalWorks_isRefused(@TempDir Path folder) {
    var cluster = InMemoryCluster.start(folder, "a", "b", "c");
    Remedy second = MasterChange.of(cluster.description()).remove("c").build();
    List<Refusal> refusals = new ArrayList<>();

    MasterChange.of(cluster.description())
        .remove("b")
        .build()
        .runbook()
        .clock(cluster.clock())
        .listener(event -> {
          if (event instanceof Event.ChangeStarted started
              && started.change().id().startsWith("remove/")) {
            refusals.addAll(second.runbook().clock(cluster.clock()).build().plan().refusals());
          }
        })
        .build()
        .run()
        .orThrow();

    assertThat(refusals).extracting(Refusal::code).containsExactly(Code.HOST_LOCKED);
  }

  @Test
  void retire_stayingVoterWasRemovedSinceThePlan_removesNobody(@TempDir Path folder) {
    var cluster = InMemoryCluster.start(folder, "a", "b", "c");
    RunContext run = RunContext.builder().clock(cluster.clock()).build();
    var planned = retirer(cluster, "b").prepare(run);
    cluster.carryOut(retirer(cluster, "c"));

    assertThatThrownBy(() -> planned.act().apply(run)).hasMessageContaining("has counted on c");

    assertThat(cluster.voters()).containsExactly("a", "b");
    assertThat(retirer(cluster, "b").plan().warnings()).anyMatch(text -> text.contains("1 of 1"));
  }

  private static MemberRetirer retirer(InMemoryCluster cluster, String member) {
    return MemberRetirer.on(cluster.etcd("a"), cluster.restoreMethod())
        .remove(member, URI.create("https://" + member + ".test:2380"))
        .build();
  }
}
