package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Closes;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tasks of a whole recovery, in its plan and in its report. */
class RecoveryTasksTest {
  private static final String WIPE = "Keep the old hosts of m1 and m2 off";

  private Path folder;
  private InMemoryCluster cluster;
  private Path snapshot;

  @BeforeEach
  void start(@TempDir Path temporary) {
    folder = temporary;
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    snapshot = cluster.saveSnapshot();
    cluster.lose("m1", "m2");
    cluster.create("m3", "m4");
  }

  @Test
  void run_mastersAreMadeLater_listsNoRecordThatItCorrects() {
    Runbook book =
        book(
            recovery(master("m1"))
                .masters(provisioner(), "m3", "m4")
                .dns(cluster.dnsUpdater().asPort()));

    assertThat(book.plan().remaining()).singleElement().asString().startsWith(WIPE);
    assertThat(book.run().orThrow().remaining()).singleElement().asString().startsWith(WIPE);
  }

  @Test
  void run_oneMasterTooFew_listsTheRecordThatIsLeft() {
    Runbook book =
        book(
            recovery(master("m1")).masters(provisioner(), "m3").dns(cluster.dnsUpdater().asPort()));

    assertThat(book.run().orThrow().remaining())
        .anyMatch(task -> task.contains("record etcd-2"))
        .noneMatch(task -> task.contains("etcd-1"));
  }

  @Test
  void resume_personHasCorrectedARecord_closesTheTaskOfTheFirstPlan() {
    Report stopped =
        book(recovery(master("m1"))
                .masters(master("m3"))
                .dns(cluster.dnsUpdater().asPort())
                .after(
                    RecoveryPart.RESTORE,
                    "stop",
                    found -> {
                      throw new IllegalStateException("stopped");
                    }))
            .run();
    assertThat(stopped.remaining()).anyMatch(task -> task.contains("record etcd-2"));
    cluster.carryOut(
        cluster
            .dnsUpdater()
            .record("etcd-2", cluster.address("m4"))
            .lost(cluster.address("m2"))
            .build());

    Report resumed =
        book(recovery(master("m1")).masters(master("m3")).dns(cluster.dnsUpdater().asPort()))
            .resume();

    assertThat(resumed.orThrow().remaining()).singleElement().asString().startsWith(WIPE);
  }

  @Test
  void run_machineIsOnAtALostAddress_isRefusedUnlessItIsANamedNewMaster() {
    Master m1 = new Master("m1", cluster.address("m3"));

    assertThat(book(recovery(m1).masters(master("m4"))).plan().refusals())
        .anyMatch(why -> why.found().contains("The host of the lost member m1 is on"));
    assertThat(book(recovery(m1).masters(master("m3"))).run().outcome()).isEqualTo(Outcome.DONE);
  }

  /** In the model, a master that is still to be made is on from the start. */
  @Test
  void run_madeMasterGetsALostAddress_doesNotAskToWipeIt() {
    Runbook book =
        book(
            recovery(new Master("m1", cluster.address("m3")), "m1")
                .masters(provisioner(), "m3", "m4")
                .dns(
                    cluster.dnsUpdater().acceptForeign("etcd-1").asPort(),
                    "etcd-0",
                    "etcd-1",
                    "etcd-2")
                .growth(found ->
                    cluster
                        .expander("m0")
                        .add("m3", cluster.peerUrl("etcd-1"), cluster.host("m3"))
                        .add("m4", cluster.peerUrl("etcd-2"), cluster.host("m4"))
                        .build()));

    assertThat(book.run().orThrow().remaining())
        .singleElement()
        .asString()
        .contains("hosts of m2 off");
  }

  private LostMastersRecoveryBuilder<RestoreResult> recovery(Master m1, String... unchecked) {
    QuorumRestorerBuilder restorer =
        cluster
            .restorer("m0")
            .fromSnapshot(snapshot)
            .withoutSafetySnapshots()
            .lost("m1", "m2")
            .memberAt("m1", m1);
    List.of(unchecked).forEach(restorer::acceptUncheckedHost);
    return LostMastersRecovery.restoring(restorer.build())
        .survivors(master("m0"))
        .lost(m1, master("m2"));
  }

  private Runbook book(LostMastersRecoveryBuilder<RestoreResult> recovery) {
    return recovery
        .build()
        .runbook("recover")
        .clock(cluster.clock())
        .journal(folder.resolve("journal"))
        .build();
  }

  private Master master(String name) {
    return new Master(name, cluster.address(name));
  }

  private Provisioner provisioner() {
    return new Provisioner() {
      @Override
      public Optional<Master> find(String name) {
        return Optional.empty();
      }

      @Override
      public Master make(String name) {
        return master(name);
      }
    };
  }

  @Test
  void plan_dnsTakesANameFromALostHost_settlesOnlyTheTasksAboutThatName() {
    Plan plan = cluster.dnsUpdater().replace(master("m1").address(), "10.9.9.9").build().plan();

    assertThat(plan.all(Closes.class))
        .map(Closes::subject)
        .containsExactly(TaskSubject.address("etcd-1.cluster.test"));
  }

  @Test
  void plan_ownDnsStepMovesAListedName_showsNeitherWarningNorTask() {
    Task listed = Task.about(TaskSubject.address("etcd-1.cluster.test"), "Mend --etcd-servers.");
    Plan.Builder seen = Plan.of("look", "m0");
    OpenTasks.warn(seen, listed);
    OpenTasks.plan(seen, listed);
    var look =
        new ForwardingStep<Boolean>(
            cluster.dnsUpdater().record("etcd-0", "10.9.9.8").build(),
            run -> new Prepared<>(seen.build(), acting -> true));
    var recovery = recovery(master("m1")).masters(new Master("m3", "10.9.9.9")).check(look);
    assertThat(book(recovery).plan().summary()).contains("WARNING: Mend", "- Mend");

    Runbook book = book(recovery.dns(cluster.dnsUpdater().asPort()));

    assertThat(book.plan().summary()).doesNotContain("--etcd-servers");
    assertThat(book.run().orThrow().remaining()).doesNotContain(listed.text());
  }
}
