package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.site.ClusterChecker;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.RecoveryReadiness;
import io.clusterrecovery.site.RecoveryReadiness.Answer;
import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import io.clusterrecovery.site.RecoveryReadiness.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckInMemoryTest {
  @TempDir Path folder;

  private InMemoryCluster start(String... masters) {
    InMemoryCluster cluster = InMemoryCluster.start(folder, masters);
    cluster.write("kept");
    return cluster;
  }

  private static RecoveryReadiness check(
      InMemoryCluster cluster, Path snapshot, String... described) {
    try (ClusterDescription site = cluster.description(described)) {
      return ClusterChecker.on(site).fromSnapshot(snapshot).build().check();
    }
  }

  private static List<Answer> row(RecoveryReadiness found, Disaster disaster) {
    return found.masters().stream().map(master -> found.answer(disaster, master)).toList();
  }

  @Test
  void check_healthyCluster_isReadyAndChangesNothing() {
    InMemoryCluster cluster = start("a", "b", "c");
    Set<String> keys = cluster.keys();

    RecoveryReadiness found = check(cluster, cluster.saveSnapshot());

    assertThat(found.toString())
        .startsWith(
            """
            Ready: the check has found no obstacle to a recovery.

              master       if it is lost:  if only it is left:  if only it is left:
                           replace it      restore its data     restore a backup
              a            ready           ready                ready
              b            ready           ready                ready
              c            ready           ready                ready
              all masters  no remedy  (restore a backup on empty hosts)
            """);
    assertThat(found.warnings()).isEmpty();
    assertThat(cluster.voters()).containsExactlyInAnyOrder("a", "b", "c");
    assertThat(cluster.keys()).isEqualTo(keys);
    assertThat(cluster.host("a").read(LockEntry.FILE)).isEmpty();
  }

  @Test
  void forecast_withoutObstacles_leavesTheGateClosed() {
    InMemoryCluster cluster = start("a", "b", "c");
    QuorumRestorer restorer = cluster.restorer("a").fromOwnData().lost("b", "c").build();

    assertThat(restorer.forecast().fromOwnData()).isEmpty();

    assertThatThrownBy(() -> cluster.carryOut(restorer))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.QUORUM_IS_THERE));
  }

  @Test
  void check_quorumIsLost_isNotReadyAndRestoresNothing() {
    InMemoryCluster cluster = start("a", "b", "c");
    Path snapshot = cluster.saveSnapshot();
    cluster.lose("b", "c");

    assertThat(row(check(cluster, snapshot), Disaster.MASTER_LOST)).containsOnly(Answer.NOT_READY);
    assertThat(cluster.hasQuorum()).isFalse();
  }

  @Test
  void check_noBackup_isReadyOnlyForOwnData() {
    try (ClusterDescription site = start("a", "b", "c").description()) {
      RecoveryReadiness found = ClusterOperations.of(site).check();

      assertThat(found.findings(Answer.NOT_READY))
          .extracting(Finding::code)
          .containsExactly(Code.BACKUP_MISSING);
      assertThat(row(found, Disaster.QUORUM_LOST_OWN_DATA)).containsOnly(Answer.READY);
      assertThat(row(found, Disaster.QUORUM_LOST_BACKUP)).containsOnly(Answer.NOT_READY);
    }
  }

  @Test
  void check_silentMaster_isNeverReady() {
    InMemoryCluster cluster = start("a", "b", "c");
    Path snapshot = cluster.saveSnapshot();
    cluster.lose("c");

    RecoveryReadiness found = check(cluster, snapshot);

    assertThat(row(found, Disaster.QUORUM_LOST_OWN_DATA))
        .as(found.details())
        .containsExactly(Answer.READY, Answer.READY, Answer.NOT_READY);
    assertThat(row(found, Disaster.MASTER_LOST)).containsOnly(Answer.NOT_READY);
    assertThat(found.findings(Answer.NOT_READY))
        .extracting(Finding::code)
        .as(found.details())
        .containsExactly(Code.HOST_UNREACHABLE);
  }

  @Test
  void check_noMasterAnswers_cannotBeMade() {
    InMemoryCluster cluster = start("a", "b", "c");
    Path snapshot = cluster.saveSnapshot();
    cluster.lose("a", "b", "c");

    assertThatThrownBy(() -> check(cluster, snapshot))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.HOST_UNREACHABLE));
  }

  @Test
  void check_siteLacksAMember_checksItAndWarns() {
    InMemoryCluster cluster = start("a", "b", "c");

    RecoveryReadiness found = check(cluster, cluster.saveSnapshot(), "a", "b");

    assertThat(found.findings(Answer.NOT_READY))
        .extracting(Finding::code)
        .doesNotContain(Code.MEMBER_UNKNOWN);
    assertThat(found.warnings()).anyMatch(warning -> warning.contains("also uses c"));
  }

  @Test
  void check_masterJoinedAfterTheSnapshot_predictsThePlannersRefusal() {
    InMemoryCluster cluster = start("a", "b");
    Path snapshot = cluster.saveSnapshot();
    cluster.create("c");
    try (ClusterDescription site = cluster.description()) {
      cluster.run(MasterChange.of(site).add(cluster.master("c")).build()).orThrow();
    }

    RecoveryReadiness found = check(cluster, snapshot, "a", "b", "c");
    cluster.lose("a", "b");

    assertThat(row(found, Disaster.QUORUM_LOST_BACKUP))
        .as(found.details())
        .containsExactly(Answer.READY, Answer.READY, Answer.NOT_READY);
    assertThat(
            cluster.restorer("c").fromSnapshot(snapshot).lost("a", "b").build().plan().refusals())
        .extracting(Refusal::found)
        .contains(found.findings(Answer.NOT_READY).get(0).found());
  }

  @Test
  void check_onlyMaster_hasNoReplacement() {
    InMemoryCluster cluster = start("a");

    RecoveryReadiness found = check(cluster, cluster.saveSnapshot());

    assertThat(found.isReady()).as(found.details()).isTrue();
    assertThat(row(found, Disaster.MASTER_LOST)).containsExactly(Answer.NO_REMEDY);
  }

  @Test
  void forecast_snapshotFolderIsAFile_refusesIt() {
    InMemoryCluster cluster = start("a");
    QuorumRestorer restorer =
        QuorumRestorer.on(cluster.host("a"))
            .etcd(cluster.etcd("a"))
            .member("a", EtcdMember.listedBy(cluster.etcd("a")).get(0).peerUrls().get(0))
            .method(cluster.restoreMethod())
            .fromOwnData()
            .safetySnapshotsIn(cluster.saveSnapshot())
            .build();

    assertThat(restorer.forecast().fromOwnData())
        .extracting(Refusal::code)
        .containsExactly(Code.FILE_UNWRITABLE);
  }
}
