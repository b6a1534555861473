package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.SnapshotSource;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ProvenOrigin;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file has m0, m1 and m2, whatever has become of them. */
@Tag("simulation")
class OldSiteFileTest {
  @TempDir Path folder;
  private InMemoryCluster cluster;

  @BeforeEach
  void start() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.create("m3", "m4");
    cluster.write("/key");
  }

  @Test
  void withPresentMasters_nothingHasChanged_keepsTheText() {
    cluster.lose("m1", "m2");

    assertThat(old().withPresentMasters().text()).isEqualTo(old().text());
  }

  @Test
  void diagnose_twoWereReplaced_isHealthyWithOneWarning() {
    replace(1, "m3");
    replace(2, "m4");

    Diagnosis found = ClusterDiagnoser.on(old()).build().diagnose();

    assertThat(found.situation()).isEqualTo(Situation.HEALTHY);
    assertThat(found.members())
        .extracting(MemberHealth::name)
        .containsExactlyInAnyOrder("m0", "m3", "m4");
    assertThat(old().withPresentMasters().warnings())
        .singleElement()
        .asString()
        .containsSubsequence("also uses", "m3", "former m1", "m2");
  }

  @Test
  void diagnose_successorsAreOnlyStopped_advisesNoRestore() {
    replace(1, "m3");
    replace(2, "m4");
    cluster.stopEtcd("m0", "m3", "m4");

    Diagnosis found = ClusterDiagnoser.on(old()).build().diagnose();

    assertThat(found.toString()).containsOnlyOnce("out of date");
    assertThat(found.advice())
        .as("%s", found)
        .extracting(Advice::action)
        .containsExactly(Advice.Action.START);
  }

  @Test
  void plan_withAFoundMaster_namesIt() {
    replace(1, "m3");

    assertThat(MasterChange.of(old()).replace("m2").build().runbook().build().plan().toString())
        .contains("out of date", cluster.address("m3"));
  }

  @Test
  void withPresentMasters_afterARemoval_keepsTheHostOnlyIfItIsNamed() {
    cluster.run(MasterChange.of(old()).remove("m0").build()).orThrow();

    assertThat(names(old().withPresentMasters())).containsExactly("m1", "m2");
    assertThat(names(old().withPresentMasters(List.of("m0"), List.of())))
        .containsExactly("m0", "m1", "m2");
  }

  @Test
  void withPresentMasters_afterARestore_keepsLostAndFencedHosts() {
    cluster.lose("m2");
    cluster.damageDatabase("m1");
    cluster
        .run(
            ClusterRestore.of(old())
                .survivor("m0")
                .lost("m2")
                .withoutRejoin()
                .restoring(QuorumRestorerBuilder::fromOwnData)
                .build())
        .orThrow();

    assertThat(names(old().withPresentMasters())).containsExactly("m0", "m1", "m2");
  }

  @Test
  void withPresentMasters_sameReplacementAgain_leavesTheNewMasterNew() {
    replace(1, "m3");

    assertThat(
            names(
                old()
                    .withPresentMasters(
                        List.of("m1"), List.of(new Master("m3", cluster.address("m3"))))))
        .containsExactly("m0", "m1", "m2");
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, false", "false, true"})
  void restore_survivorJoinedAfterTheSnapshot_needsAProvenOrigin(boolean proven, boolean damaged) {
    SnapshotSource source = save(proven);
    replace(1, "m3");
    cluster.write("/later");
    cluster.lose("m0", "m2");
    if (damaged) {
      cluster.damageDatabase("m3");
    }
    Remedy restore =
        ClusterRestore.of(cluster.description("m0", "m2", "m3"))
            .lost("m0", "m2")
            .restoring(etcd ->
                etcd.from(source).lost("m1").acceptMemberListOfSnapshot().acceptLossOfNewerData())
            .build();

    if (proven) {
      cluster.run(restore).orThrow();
      assertThat(cluster.voters()).containsExactly("m3");
      assertThat(cluster.keys()).contains("/key").doesNotContain("/later");
    } else {
      assertThat(restore.runbook().build().plan().refusals())
          .extracting(Refusal::code)
          .containsExactly(Code.SNAPSHOT_OF_OTHER_CLUSTER);
    }
  }

  @Test
  void rewind_onAMasterThatJoinedLater_keepsThePresentMasters() {
    SnapshotSource source = save(true);
    replace(1, "m3");
    cluster.write("/later");

    cluster
        .run(
            ClusterRestore.of(old())
                .survivor("m3")
                .restoring(etcd -> etcd.from(source).lost("m1").rewind())
                .build())
        .orThrow();

    assertThat(cluster.voters()).containsExactlyInAnyOrder("m0", "m2", "m3");
    assertThat(cluster.keys()).contains("/key").doesNotContain("/later");
  }

  /** The restore drops m3 and m4 from etcd's list, so only the lock still names them. */
  @Test
  void resume_afterTheRestore_hasTheSameMasters() {
    replace(1, "m3");
    replace(2, "m4");
    cluster.lose("m3");
    cluster.damageDatabase("m4");
    Supplier<Runbook.Builder> book =
        () ->
            ClusterRestore.of(old())
                .survivor("m0")
                .lost("m1", "m2", "m3")
                .restoring(QuorumRestorerBuilder::fromOwnData)
                .build()
                .runbook()
                .journal(folder.resolve("journal"))
                .clock(cluster.clock());
    Report stopped =
        book.get()
            .listener(event -> {
              if (event instanceof Event.ChangeStarted started
                  && started.change().id().startsWith("restore/start")) {
                cluster.cutOff("m4");
              }
            })
            .build()
            .run();
    assertThat(stopped.failure()).isNotNull();
    assertThat(cluster.voters()).containsExactly("m0");
    cluster.reconnect("m4");

    book.get().build().resume().orThrow();

    assertThat(cluster.voters()).containsExactlyInAnyOrder("m0", "m4");
  }

  private SnapshotSource save(boolean proven) {
    Path file = cluster.saveSnapshot();
    return (run, plan) -> {
      if (proven) {
        plan.add(new ProvenOrigin());
      }
      return file;
    };
  }

  private void replace(int place, String name) {
    cluster.lose("m" + place);
    cluster.carryOut(
        cluster
            .dnsUpdater()
            .record("etcd-" + place, cluster.address(name))
            .lost(cluster.address("m" + place))
            .build());
    cluster
        .run(
            MasterChange.of(old())
                .replace("m" + place, new Master(name, cluster.address(name)))
                .build())
        .orThrow();
  }

  private ClusterDescription old() {
    return cluster.description("m0", "m1", "m2");
  }

  private static List<String> names(ClusterDescription described) {
    return described.hosts().stream().map(ClusterHost::name).toList();
  }
}
