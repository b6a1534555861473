package io.clusterrecovery.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.examples.ApprovedRecovery.Clients;
import io.clusterrecovery.examples.ApprovedRecovery.Outage;
import io.clusterrecovery.examples.ApprovedRecovery.Result;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each call of {@code service} stands for a new process. */
class ApprovedRecoveryTest {
  @TempDir Path folder;
  private InMemoryCluster cluster;
  private Path snapshot;
  private boolean crashes;

  @BeforeEach
  void loseTwoMasters() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    snapshot = cluster.saveSnapshot();
    cluster.lose("m1", "m2");
    cluster.create("m3", "stranger");
  }

  @Test
  void run_approvedPlan_bringsTheSuccessorIn() {
    String approved = service("m3").plan().fingerprint();

    assertThat(service("m3").run(approved)).isEqualTo(Result.DONE);

    assertThat(cluster.voters()).containsExactly("m0", "m3");
    assertThat(cluster.targets()).containsExactly(cluster.address("m0"), cluster.address("m3"));
    assertThat(cluster.awaitingApproval()).containsExactly("stranger");
  }

  @Test
  void run_approvalOfAnotherSuccessor_changesNothing() {
    String approved = service("m3").plan().fingerprint();

    assertThat(service("stranger").run(approved)).isEqualTo(Result.NEEDS_APPROVAL);

    assertThat(cluster.hasQuorum()).isFalse();
  }

  @Test
  void resume_afterACrash_finishesTheApprovedPlanOnly() {
    crashInTheGrowth();

    assertThat(service("stranger").resume()).isEqualTo(Result.NEEDS_APPROVAL);
    assertThat(cluster.awaitingApproval()).containsExactly("stranger");
    assertThat(service("m3").resume()).isEqualTo(Result.DONE);
    assertThat(cluster.voters()).containsExactly("m0", "m3");
  }

  @Test
  void run_approvedRest_coversOnlyItsSuccessor() {
    crashInTheGrowth();
    String approved = service("m3").plan().fingerprint();

    assertThat(service("stranger").run(approved)).isEqualTo(Result.NEEDS_APPROVAL);
    assertThat(service("m3").run(approved)).isEqualTo(Result.DONE);
  }

  @Test
  void run_afterACrash_takesTheEarlierApprovalAndNoOther() {
    String approved = crashInTheGrowth();

    assertThat(service("m3").run("0000000000000000")).isEqualTo(Result.NEEDS_APPROVAL);
    assertThat(cluster.voters()).containsExactly("m0");
    assertThat(service("m3").run(approved)).isEqualTo(Result.DONE);
  }

  private String crashInTheGrowth() {
    String approved = service("m3").plan().fingerprint();
    crashes = true;
    assertThatThrownBy(() -> service("m3").run(approved)).isInstanceOf(LinkageError.class);
    crashes = false;
    return approved;
  }

  private ApprovedRecovery service(String successor) {
    // A run handles no Error, so it ends as abruptly as by a kill.
    MemberStarter starter =
        (member, run, plan) -> {
          if (crashes) {
            throw new LinkageError("crash");
          }
          return cluster.memberStarter().prepareStart(member, run, plan);
        };
    return new ApprovedRecovery(
        new Clients(
            cluster::host,
            cluster.etcd("m0"),
            cluster.restoreMethod(),
            starter,
            cluster.api(),
            cluster.route53(),
            cluster.loadBalancing(),
            cluster.clock()),
        new Outage(
            master("m0"),
            cluster.peerUrl("etcd-0"),
            master("m1"),
            master("m2"),
            master(successor),
            cluster.peerUrl("etcd-1"),
            InMemoryCluster.ZONE_ID,
            InMemoryCluster.TARGET_GROUP,
            snapshot),
        folder);
  }

  private Master master(String name) {
    return new Master(name, cluster.address(name));
  }
}
