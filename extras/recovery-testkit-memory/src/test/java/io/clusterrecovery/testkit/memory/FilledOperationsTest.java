package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.Event;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.Witness;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.site.Diagnosis;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After lost(…) and masters(…), the operations of a description ask for no further fact. */
class FilledOperationsTest {
  @TempDir Path folder;
  private InMemoryCluster memory;

  @BeforeEach
  void loseTwoMasters() {
    memory = InMemoryCluster.start(folder, "m0", "m1", "m2");
    memory.write("/last");
    memory.lose("m1", "m2");
  }

  @Test
  void singleOperations_inAnotherProcessEach_findTheRestoreOnTheSurvivor() {
    memory.create("m3", "m4", "stranger");

    given().restorer().build().restore();
    var _ = memory.carryOut(given().awaitingApi());
    given().approver().build().approve();
    var _ = memory.carryOut(given().awaitingNodes());
    given().dns().build().update();
    given().balancer().build().update();
    given().expander().build().expand();
    assertThat(given().cleaner().build().plan().toString()).contains("m1", "m2");

    assertWhole();
    assertThat(memory.awaitingApproval()).containsExactly("stranger");
    assertThat(given().restorer().build().plan().satisfied()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void recovery_withoutASource_isWhole(boolean provisioned) {
    if (!provisioned) {
      memory.create("m3", "m4");
    }

    (provisioned ? made() : given()).recovery().build().runbook().build().run().orThrow();

    assertWhole();
    Diagnosis after = ClusterOperations.of(memory.description("m0", "m3", "m4")).diagnose();
    assertThat(after.isHealthy()).as(after.details()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void runbook_hostsExistAlready_showsTheirAddresses(boolean provisioned) {
    memory.create("m3", "m4");
    Runbook book = runbook(provisioned ? made() : given()).build();

    RunbookPlan plan = book.plan();
    book.run(plan).orThrow();

    assertThat(plan.summary()).contains("10.0.0.11 (TTL 10 s) -> 10.0.0.13");
    assertWhole();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "restore quorum",
        "get new masters",
        "approve certificate requests",
        "update DNS",
        "update load balancer",
        "grow etcd",
        "check and clean the cluster"
      })
  void runbook_killedAfterAStepsFirstChange_resumesInAnotherProcess(String step) {
    Runbook dying =
        runbook(made())
            .listener(event -> {
              if (event instanceof Event.ChangeFinished && event.step().equals(step)) {
                throw new LinkageError("killed");
              }
            })
            .build();
    RunbookPlan plan = dying.plan();
    assertThatThrownBy(() -> dying.run(plan)).hasMessage("killed");

    runbook(made()).build().resume().orThrow();

    assertWhole();
  }

  @Test
  void fingerprint_coversTheNewMastersAndTheirPlaces() {
    ClusterOperations lost = described().lost("m1", "m2");

    assertThat(
            Stream.of(
                    made(),
                    made(),
                    lost.masters(memory.provisioner(), "m4", "m3"),
                    lost.masters(memory.provisioner(), "m3", "m5"))
                .map(cluster -> runbook(cluster).build().plan().fingerprint())
                .distinct())
        .hasSize(3);
  }

  @Test
  void runbook_withoutTheStepThatMakesTheHosts_isRefusedBeforeTheRestore() {
    ClusterOperations cluster = made();

    RunbookPlan plan =
        cluster
            .runbook("r")
            .then(cluster.restorer().build())
            .then(cluster.dns().build())
            .build()
            .plan();

    assertThat(plan.refusals())
        .singleElement()
        .satisfies(one -> assertThat(one.next()).contains("newMasters()"));
  }

  @Test
  void runbook_wrongZone_isRefusedBeforeTheHostsAreMade() {
    ClusterOperations cluster = made();

    RunbookPlan plan =
        cluster
            .runbook("r")
            .then(cluster.newMasters())
            .then(cluster.dns().zone("ZOTHER").build())
            .build()
            .plan();

    assertThat(plan.refusals()).extracting(Refusal::code).containsExactly(Code.ZONE_UNKNOWN);
  }

  @Test
  void provisioner_givesTheSurvivorsAddress_changesNoRecord() {
    Provisioner wrong =
        new Provisioner() {
          @Override
          public Optional<Master> find(String name) {
            return Optional.of(make(name));
          }

          @Override
          public Master make(String name) {
            return new Master(name, memory.address("m0"));
          }
        };

    assertThatThrownBy(described().lost("m1").masters(wrong, "m3").dns().build()::update)
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("has the name or the address of m0");
  }

  @Test
  void setters_overrideWhatTheDescriptionKnows() {
    memory.create("m3", "m4");
    ClusterOperations cluster = given();

    assertThat(cluster.dns().record("etcd-2", "10.0.0.13").build().plan().changes())
        .singleElement()
        .satisfies(change -> assertThat(change.on()).contains("etcd-2"));
    assertThat(cluster.balancer().targets("10.0.0.10", "10.0.0.11").build().plan().toString())
        .contains("10.0.0.12")
        .doesNotContain("10.0.0.13");
    assertThat(
            cluster
                .restorer()
                .safetySnapshotsIn(folder.resolve("other"))
                .fromDatabaseCopy()
                .build()
                .plan()
                .details())
        .contains("other")
        .doesNotContain("own data of");
    cluster.restorer().build().restore();
    assertThat(cluster.approver().expectNode("m3", "10.0.0.99").build().plan().details())
        .contains("Without the host of m3", "request the client certificate of m4");
    assertThat(
            cluster
                .expander()
                .add("m3", URI.create("http://10.0.0.13:2380"), memory.host("m3"))
                .build()
                .toString())
        .contains("[m4, m3]");
  }

  @Test
  void restorer_logIsDamaged_takesTheDatabase_andNamesIt() {
    memory.damageLog("m0");
    QuorumRestorer restorer = described().lost("m1", "m2").restorer().build();

    Plan plan = restorer.plan();
    restorer.restore(plan);

    assertThat(plan.toString()).contains("source   a copy of the database on m0");
    assertThat(memory.voters()).containsExactly("m0");
  }

  @Test
  void restorer_noDataIsSound_asksForASource() {
    memory.damageDatabase("m0");

    assertThat(described().lost("m1", "m2").restorer().build().plan().refusals())
        .singleElement()
        .satisfies(one -> assertThat(one.found()).contains("No source is given", "snapshot"));
  }

  @Test
  void restorer_lostWasNotKept_saysSo() {
    assertThatThrownBy(described()::restorer).hasMessageContaining("cluster = cluster.lost(");
  }

  @Test
  void ownServices_serveCheckRecoveryAndSingleSteps() {
    // As BIND's adapter, this one cannot find records by their addresses.
    DnsRecords byName =
        records ->
            memory.dnsUpdater().asPort().pointing(records, List.of("10.0.0.11", "10.0.0.12"));
    TargetPool pool =
        (targets, leaving) -> memory.loadBalancerUpdater().asPort().serving(targets, leaving);
    List<String> asked = new CopyOnWriteArrayList<>();
    Witness witness =
        host -> {
          asked.add(host.name());
          return Testimony.unknown("the inventory");
        };
    ClusterDescription site =
        memory.description(
            ClusterDescription.reader().dnsRecords(byName).targetPool(pool).witness(witness));
    ClusterOperations cluster =
        ClusterOperations.of(site).lost("m1", "m2").masters(memory.provisioner(), "m3", "m4");

    assertThat(
            cluster
                .runbook("r")
                .then(cluster.newMasters())
                .then(cluster.correctingDns())
                .then(cluster.correctingBalancer())
                .build()
                .plan()
                .summary())
        .contains("etcd-1.cluster.test", "the address of m3", "deregister 10.0.0.11");
    assertThatThrownBy(cluster::dns).hasMessageContaining("correctingDns()");
    assertThat(cluster.check().toString()).contains("your own DNS service");
    cluster.recovery().build().runbook().build().run().orThrow();

    assertWhole();
    assertThat(asked).contains("m1", "m2");
  }

  @Test
  void diagnosis_namesTheNewMastersThatItWasGiven() {
    memory = InMemoryCluster.start(folder, "m0", "m1", "m2");
    memory.lose("m2");
    memory.create("m3");

    assertThat(described().lost("m2").masters(memory.master("m3")).diagnose().textForPrompt())
        .contains("new Master(\"m3\", \"10.0.0.13\")")
        .doesNotContain("NAME");
  }

  @Test
  void resume_withOtherNewMasters_makesNoHost() {
    Runbook dying =
        runbook(made())
            .listener(event -> {
              if (event instanceof Event.ChangeFinished && event.step().equals("get new masters")) {
                throw new LinkageError("killed");
              }
            })
            .build();
    RunbookPlan plan = dying.plan();
    assertThatThrownBy(() -> dying.run(plan)).hasMessage("killed");
    Runbook other =
        runbook(described().lost("m1", "m2").masters(memory.provisioner(), "x1", "x2")).build();

    assertThatThrownBy(() -> other.resume().orThrow()).hasMessageContaining("other settings");
    assertThat(memory.provisioner().find("x1")).isEmpty();
  }

  @Test
  void newMasterAtALostAddress_keepsItsTargetAndItsRecord() {
    ClusterOperations cluster =
        described()
            .lost("m1", "m2")
            .masters(new Master("m3", "10.0.0.11"), new Master("m4", "10.0.0.14"));

    Plan dns = cluster.dns().build().plan();

    assertThat(dns.changes())
        .singleElement()
        .satisfies(one -> assertThat(one.on()).contains("etcd-2"));
    assertThat(dns.details()).doesNotContain("old address");
    assertThat(cluster.balancer().build().plan().toString())
        .contains("deregister the target 10.0.0.12")
        .doesNotContain("10.0.0.11");
  }

  @Test
  void dns_newMasterHasTheSurvivorsAddress_isRejected() {
    assertThatThrownBy(described().lost("m1").masters(new Master("m3", "10.0.0.10")).dns()::build)
        .hasMessageContaining("has the name or the address of m0");
  }

  @Test
  void secondOutage_withTheOldDescription_isRefusedBeforeDeadMastersGetClients() {
    Runbook first = runbook(made()).build();
    first.run(first.plan()).orThrow();
    memory.lose("m3", "m4");
    ClusterOperations again =
        described().lost("m3", "m4").survivor("m0").masters(memory.provisioner(), "m5", "m6");

    assertThat(
            again
                .runbook("r")
                .then(again.newMasters())
                .then(again.balancer().build())
                .build()
                .plan()
                .refusals())
        .singleElement()
        .satisfies(one -> assertThat(one.found()).contains("not named as lost: m1, m2"));
  }

  @Test
  void runbook_anotherMasterLives_saysThatItStaysOut() {
    memory = InMemoryCluster.start(folder, "m0", "m1", "m2", "m3", "m4");
    memory.lose("m2", "m3", "m4");
    ClusterOperations cluster =
        described()
            .lost("m2", "m3", "m4")
            .survivor("m0")
            .masters(memory.provisioner(), "m5", "m6", "m7");
    Runbook book = runbook(cluster).build();

    RunbookPlan plan = book.plan();

    assertThat(plan.summary()).contains("m1 is not named as lost, but stays out");
    assertThat(book.run(plan).orThrow().remaining())
        .anyMatch(task -> task.startsWith("Let m1 join again"));
  }

  @Test
  void fingerprint_coversTheCleanersTime() {
    ClusterOperations cluster = made();

    assertThat(
            Stream.of(cluster.cleaner(), cluster.cleaner().restoredAt(Instant.EPOCH))
                .map(cleaner ->
                    cluster
                        .runbook("r")
                        .then(cluster.restorer().build())
                        .then(cleaner.build())
                        .build()
                        .plan()
                        .fingerprint()))
        .doesNotHaveDuplicates();
  }

  private Runbook.Builder runbook(ClusterOperations cluster) {
    Runbook.Builder book =
        cluster
            .runbook("lost masters")
            .journal(folder.resolve("journal"))
            .then(cluster.restorer().build())
            .then(cluster.awaitingApi());
    return book.then(cluster.newMasters())
        .then(cluster.approver().build())
        .then(cluster.awaitingNodes())
        .then(cluster.dns().build())
        .then(cluster.balancer().build())
        .then(cluster.expander().build())
        .then(cluster.cleaner().build());
  }

  private ClusterOperations described() {
    return ClusterOperations.of(memory.description());
  }

  private ClusterOperations given() {
    return described().lost("m1", "m2").masters(memory.master("m3"), memory.master("m4"));
  }

  private ClusterOperations made() {
    return described().lost("m1", "m2").masters(memory.provisioner(), "m3", "m4");
  }

  private void assertWhole() {
    assertThat(memory.voters()).containsExactly("m0", "m3", "m4");
    assertThat(memory.keys()).contains("/last");
    assertThat(memory.targets()).containsExactly("10.0.0.10", "10.0.0.13", "10.0.0.14");
    assertThat(memory.records()).containsEntry("etcd-1", "10.0.0.13");
    assertThat(memory.awaitingApproval()).doesNotContain("m3", "m4");
  }
}
