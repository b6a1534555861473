package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Diagnosis;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Diagnoses and remedies, as a user of the kit tests them. */
class DiagnosisInMemoryTest {
  @TempDir Path folder;
  private InMemoryCluster cluster;

  @BeforeEach
  void start() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
  }

  @Test
  void remedy_hostsAreSilent_needsTheWordThatTheyAreOff() {
    cluster.lose("m1", "m2");
    Diagnosis found = diagnose();
    Advice restore = found.advice().get(1);

    assertThat(found.remedy()).isEmpty();
    assertThatThrownBy(() -> found.remedy(restore, Advice.Need.CHOICE))
        .hasMessageContaining("needs WORD_THAT_OFF");

    cluster.run(found.remedy(restore, Advice.Need.WORD_THAT_OFF).orElseThrow()).orThrow();
    assertThat(cluster.voters()).containsExactly("m0");
  }

  @Test
  void fullDatabase_hasARemedy_whichWaitsForAStoppedVoter() {
    cluster.fillDatabase("m1");
    cluster.stopEtcd("m2");
    assertThat(Remedy.freeingSpace(cluster.description()).runbook().build().plan().summary())
        .contains("MEMBERSHIP_UNHEALTHY");
    cluster.startEtcd("m2");

    assertThat(diagnose().textForPrompt()).contains("Remedy.freeingSpace(");
    cluster.run(diagnose().remedy().orElseThrow()).orThrow();

    assertThat(diagnose().isHealthy()).isTrue();
  }

  @Test
  void damagedMember_isReplaced() {
    cluster.damageDatabase("m1");
    var diagnoser = ClusterDiagnoser.on(cluster.description()).build();

    Diagnosis found = diagnoser.diagnose();
    assertThat(found.situation()).isEqualTo(Situation.MINORITY_BROKEN);
    cluster.run(found.remedy().orElseThrow()).orThrow();

    assertThat(diagnoser.diagnose().isHealthy()).isTrue();
  }

  @Test
  void damageLog_ofAllMembers_isRestoredWithAJournal() {
    cluster = InMemoryCluster.start(folder, "m0", "m1");
    cluster.write("/late");
    cluster.damageLog("m0", "m1");

    Diagnosis found = diagnose();
    found
        .remedy()
        .orElseThrow()
        .runbook(folder.resolve("journal"))
        .clock(cluster.clock())
        .build()
        .run()
        .orThrow();

    assertThat(cluster.voters()).containsExactly("m0", "m1");
    assertThat(cluster.keys()).contains("/late");
  }

  @Test
  void stopEtcd_ofAMajority_needsOnlyAStart() {
    cluster.stopEtcd("m1", "m2");

    assertThat(diagnose().advice().get(0).action()).isEqualTo(Advice.Action.START);
    cluster.startEtcd("m1", "m2");
    assertThat(diagnose().isHealthy()).isTrue();
  }

  @Test
  void cutOff_oneMember_isDiagnosedUntilItIsReconnected() {
    cluster.cutOff("m2");

    assertThat(diagnose().causes())
        .extracting(Cause::kind)
        .containsOnly(Cause.Kind.PEER_PORT_BLOCKED);
    cluster.reconnect("m2");
    assertThat(diagnose().isHealthy()).isTrue();
  }

  @Test
  void diagnose_descriptionLacksASuccessorAtTheSamePeerUrl_namesIt() {
    replaceM2ByM3();

    Diagnosis found = diagnose();

    assertThat(found.members()).extracting(MemberHealth::name).containsExactly("m0", "m1", "m3");
    assertThat(found.advice()).isEmpty();
    assertThat(diagnose("m0", "m1", "m3").isHealthy()).isTrue();
  }

  @Test
  void remove_descriptionLacksASuccessorAtTheSamePeerUrl_removesItOnlyByItsName() {
    replaceM2ByM3();

    assertThat(cluster.run(MasterChange.of(cluster.description()).remove("m2").build()).failure())
        .hasMessageContaining("MEMBER_MISMATCH");
    assertThat(cluster.voters()).containsExactly("m0", "m1", "m3");

    cluster
        .run(MasterChange.of(cluster.description("m0", "m1", "m3")).remove("m3").build())
        .orThrow();
    assertThat(cluster.voters()).containsExactly("m0", "m1");
  }

  @Test
  void remove_anotherVoterIsBroken_namesIt() {
    cluster.stopEtcd("m1");

    assertThat(cluster.run(MasterChange.of(cluster.description()).remove("m2").build()).failure())
        .hasMessageContaining("Not healthy: m1 (does not answer)");
  }

  @Test
  void rewind_snapshotListsAFormerMember_saysWhereItIsFrom() {
    Path snapshot = cluster.saveSnapshot();
    cluster.run(MasterChange.of(cluster.description()).remove("m2").build()).orThrow();
    cluster.lose("m2");
    Remedy rewind =
        ClusterRestore.of(cluster.description("m0", "m1"))
            .survivor("m0")
            .restoring(restore -> restore.fromSnapshot(snapshot).rewind())
            .build();

    assertThat(cluster.run(rewind).failure())
        .hasMessageContaining("m2 (not given as lost)")
        .hasMessageContaining("a former member that the snapshot");
  }

  @Test
  void remove_memberByAnotherNameWithItsOwnHost_isDone() {

    cluster.carryOut(
        MemberRetirer.on(cluster.etcd("m0"), cluster.restoreMethod())
            .hostOf("m0", cluster.host("m0"))
            .remove("node-2", cluster.peerUrl("etcd-2"), cluster.host("m2"))
            .build());

    assertThat(cluster.voters()).containsExactly("m0", "m1");
  }

  private void replaceM2ByM3() {
    cluster.lose("m2");
    cluster.create("m3");
    cluster.carryOut(
        cluster
            .dnsUpdater()
            .record("etcd-2", cluster.address("m3"))
            .lost(cluster.address("m2"))
            .build());
    cluster
        .run(
            MasterChange.of(cluster.description())
                .replace("m2", new Master("m3", cluster.address("m3")))
                .build())
        .orThrow();
  }

  @Test
  void add_voter_announcesNoMoveOfItsData() {

    Remedy add = MasterChange.of(cluster.description()).add("m2").build();

    assertThat(add.runbook().clock(cluster.clock()).build().plan().details())
        .contains("m2 is a voter already")
        .doesNotContain("aside");
  }

  @Test
  void diagnose_afterAForcedRestore_advisesNeitherItsOldSnapshotNorItsLostHost() {
    cluster.stopEtcd("m0");
    IntStream.range(0, 20).forEach(i -> cluster.write("/given-up-" + i));
    Path snapshot = cluster.saveSnapshot();
    cluster.lose("m1");
    cluster.damageDatabase("m2");
    cluster.run(fromOwnData("m0", "m1").build()).orThrow();
    cluster.write("/new");
    cluster.lose("m0");

    List<Advice> advice =
        ClusterDiagnoser.on(cluster.description()).snapshot(snapshot).build().diagnose().advice();

    assertThat(advice)
        .extracting(Advice::action)
        .containsExactly(Advice.Action.SWITCH_ON, Advice.Action.RESTORE_OWN_DATA);
    assertThat(advice.get(0).text()).contains("switch m0 on");
  }

  @Test
  void replace_nameThatNoStepCorrects_isRefusedBeforeTheRemoval() {
    cluster.create("m3");
    Remedy replace =
        MasterChange.of(cluster.description(ClusterDescription.reader()))
            .replace("m2", cluster.master("m3"))
            .build();

    assertThatThrownBy(() -> cluster.run(replace).orThrow())
        .hasMessageContaining("NAME_RESOLUTION");
    assertThat(cluster.voters()).containsExactly("m0", "m1", "m2");

    cluster.carryOut(
        cluster
            .dnsUpdater()
            .record("etcd-2", cluster.address("m3"))
            .lost(cluster.address("m2"))
            .build());
    cluster.run(replace).orThrow();
    assertThat(cluster.voters()).containsExactly("m0", "m1", "m3");
  }

  @Test
  void diagnose_onlyAFencedMasterIsLeft_leadsToARestore() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2", "m3");
    cluster.lose("m2", "m3");
    cluster.run(fromOwnData("m0", "m2", "m3").withoutRejoin().build()).orThrow();
    cluster.lose("m0");
    Remedy restore = fromOwnData("m1", "m0", "m2", "m3").build();

    assertThat(diagnose().advice().get(0).text()).contains("plan a restore");
    assertThatThrownBy(() -> cluster.run(restore).orThrow()).hasMessageContaining("liftFence");
    cluster.liftFence("m1");
    cluster.run(restore).orThrow();

    assertThat(cluster.voters()).containsExactly("m1");
  }

  private ClusterRestore fromOwnData(String survivor, String... lost) {
    return ClusterRestore.of(cluster.description())
        .survivor(survivor)
        .lost(lost)
        .restoring(QuorumRestorerBuilder::fromOwnData);
  }

  @Test
  void findRewindSurvivor_firstMasterIsStopped_isOneWithQuorum() {
    cluster.stopEtcd("m0");

    assertThat(ClusterRestore.of(cluster.description()).findRewindSurvivor())
        .map(ClusterHost::name)
        .contains("m1");
  }

  private Diagnosis diagnose(String... masters) {
    return ClusterDiagnoser.on(cluster.description(masters)).build().diagnose();
  }

  @Test
  void textForPrompt_quorumIsLost_advisesJava() {
    cluster.lose("m1", "m2");

    assertThat(diagnose().textForPrompt())
        .doesNotContain("recover run")
        .containsIgnoringWhitespaces(
            "ClusterRestore.of(cluster.description()).restoring(etcd -> etcd.fromOwnData()).survivor(\"m0\").lost(\"m1\", \"m2\").build().runbook(");
  }

  @Test
  void diagnose_withHashesOfLargeDatabases_provesHealth() {
    var diagnoser = ClusterDiagnoser.on(cluster.description()).hashLargeDatabases().build();

    assertThat(diagnoser.diagnose().isHealthy()).isTrue();
  }
}
