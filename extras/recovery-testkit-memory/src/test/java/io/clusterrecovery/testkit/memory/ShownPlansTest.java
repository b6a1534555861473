package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.DnsRecords;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsResult;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.LoadBalancerResult;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.internal.shared.Defragmentation;
import io.clusterrecovery.etcd.internal.shared.MemberRemover;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.ClusterOperations;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cases of {@link PlanContract} for the steps that run on the cluster in memory. */
class ShownPlansTest {
  private Path journal;
  private InMemoryCluster cluster;
  private PlanContract contract;

  @BeforeEach
  void start(@TempDir Path folder) {
    journal = folder.resolve("journal");
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.create("m3");
    contract = PlanContract.by(cluster.clock());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void carryOut_restoresAndRollbacks_run(boolean ownData) {
    Path snapshot = cluster.saveSnapshot();
    cluster.write("/later");
    cluster.lose("m1", "m2");
    QuorumRestorerBuilder settings = cluster.restorer("m0").lost("m1", "m2");
    Supplier<QuorumRestorer> restorer =
        (ownData ? settings.fromOwnData() : settings.fromSnapshot(snapshot))::build;

    RestoreResult first = contract.assertRuns("QuorumRestorer", restorer);
    contract.assertRuns(
        "QuorumRestorer.undoing(RestoreResult)", () -> restorer.get().undoing(first));
    RestoreResult second =
        contract.assertRuns("PausableRestore.pausing()", () -> restorer.get().pausing());
    contract.assertRuns(
        "QuorumRestorer.undoingRun(RunId)", () -> restorer.get().undoingRun(second.run()));
    contract.assertRuns("RecoveryStep.map(Function)", () -> restorer.get().map(RestoreResult::run));
    assertThat(cluster.hasQuorum()).isTrue();
    contract.assertRuns("QuorumRestorer.undoing()", () -> restorer.get().undoing());
    assertThat(cluster.hasQuorum()).isFalse();
  }

  @Test
  void carryOut_changesOfMembers_run() {
    contract.assertRunsReadOnly(
        "HistoryCheck",
        () ->
            HistoryCheck.by(cluster.restoreMethod())
                .staying("m0", cluster.host("m0"), () -> cluster.etcd("m0"))
                .leaving("m1", cluster.host("m1"))
                .build());
    contract.assertRuns("MemberExpander", this::expander);
    contract.assertRuns(
        "MemberRetirer",
        () ->
            MemberRetirer.on(cluster.etcd("m0"), cluster.restoreMethod())
                .remove("m1", cluster.peerUrl("etcd-1"), cluster.host("m1"))
                .build());
    cluster.lose("m2");
    contract.assertRuns("MemberRemover", () -> MemberRemover.of(cluster.etcd("m0"), "m2"));

    assertThat(cluster.voters()).containsExactly("m0", "m3");
  }

  @Test
  void carryOut_discardOfTheOldMembersAfterARestore_runs() {
    Path snapshot = cluster.saveSnapshot();
    cluster.stopEtcd("m1", "m2");
    cluster.carryOut(
        cluster
            .restorer("m0")
            .lost("m1", "m2")
            .acceptUncheckedHost("m1")
            .acceptUncheckedHost("m2")
            .fromSnapshot(snapshot)
            .build());

    contract.assertRuns(
        "HistoryCheck.discarding(List, Optional)",
        () ->
            HistoryCheck.by(cluster.restoreMethod())
                .staying("m0", cluster.host("m0"), () -> cluster.etcd("m0"))
                .leaving("m1", cluster.host("m1"))
                .keepClusterOf("m0")
                .build()
                .discarding(List.of("m1"), Optional.empty()));
  }

  @Test
  void carryOut_defragmentation_runs() {
    cluster.fillDatabase("m1");

    contract.assertRuns(
        "Defragmentation",
        () ->
            Defragmentation.on(
                cluster.restoreMethod(), List.of("m0", "m1", "m2"), cluster::host, cluster::etcd));

    assertThat(ClusterDiagnoser.on(cluster.description()).build().diagnose().isHealthy()).isTrue();
  }

  @Test
  void carryOut_approval_runs() {
    Instant created = cluster.clock().now().minusSeconds(60);

    contract.assertRuns(
        "CsrApprover",
        () -> cluster.approver().createdAfter(created).expectNode("m3", at("m3")).build());

    assertThat(cluster.awaitingApproval()).isEmpty();
  }

  @Test
  void carryOut_changesOfRecords_run() {
    Supplier<DnsUpdater> updater =
        () -> cluster.dnsUpdater().record("etcd-1", at("m3")).lost(at("m1")).build();

    DnsResult done = contract.assertRuns("DnsUpdater", updater);
    contract.assertRuns("DnsUpdater.undoing(DnsResult)", () -> updater.get().undoing(done));
    book(updater.get()).build().run().orThrow();
    contract.assertRuns(
        "DnsUpdaterBuilder.undoingRun(RunHistory)",
        () -> cluster.dnsUpdater().undoingRun(RunHistory.read(journal)).orElseThrow());

    assertThat(cluster.records()).containsEntry("etcd-1", at("m1"));
  }

  @Test
  void carryOut_stepsOfThePorts_run() {
    DnsRecords dns = cluster.dnsUpdater().asPort();

    contract.assertRuns(
        "DnsRecords.pointing(List)",
        () -> dns.pointing(List.of(new AddressRecord("etcd-1", at("m3")))));
    contract.assertRuns(
        "DnsRecords.pointing(List, List)",
        () -> dns.pointing(List.of(new AddressRecord("etcd-1", at("m1"))), List.of(at("m3"))));
    contract.assertRuns(
        "DnsRecords.replacing(Map, List)",
        () -> dns.replacing(Map.of(at("m2"), at("m3")), List.of(at("m2"))));
    contract.assertRuns(
        "TargetPool.serving(List, List)",
        () ->
            cluster
                .loadBalancerUpdater()
                .asPort()
                .serving(List.of(at("m0"), at("m1")), List.of(at("m2"))));
  }

  @Test
  void carryOut_changesOfTargets_run() {
    Supplier<LoadBalancerUpdater> updater =
        () -> cluster.loadBalancerUpdater().targets(at("m0")).leaving(at("m1"), at("m2")).build();

    LoadBalancerResult done = contract.assertRuns("LoadBalancerUpdater", updater);
    contract.assertRuns(
        "LoadBalancerUpdater.undoing(LoadBalancerResult)", () -> updater.get().undoing(done));
    book(updater.get()).build().run().orThrow();
    contract.assertRuns(
        "LoadBalancerUpdaterBuilder.undoingRun(RunHistory)",
        () -> cluster.loadBalancerUpdater().undoingRun(RunHistory.read(journal)).orElseThrow());

    assertThat(cluster.targets()).hasSize(3);
  }

  @Test
  void carryOut_abandoningAFailedRun_runs() {
    RunId failed = failAfter(expander());

    try (ClusterDescription site = cluster.description("m0", "m1", "m2", "m3")) {
      contract.assertRuns(
          "ClusterOperations.abandoning(RunId)",
          () -> ClusterOperations.of(site).abandoning(failed));
    }
  }

  @Test
  void carryOut_rollingBackAFailedRun_runs() {
    RunId failed = failAfterARestore();

    try (ClusterDescription site = cluster.description("m0", "m1", "m2")) {
      contract.assertRuns(
          "ClusterOperations.rollingBack(RunId)",
          () -> ClusterOperations.of(site).rollingBack(failed));
    }
  }

  @Test
  void carryOut_releasingTheControllersOfAFailedRun_runs() {
    RunId failed = failAfterARestore();

    try (ClusterDescription site = cluster.description("m0", "m1", "m2")) {
      contract.assertRuns(
          "ClusterOperations.releasingControllers(RunId)",
          () -> ClusterOperations.of(site).releasingControllers(failed));
    }
  }

  @Test
  void carryOut_stepsOfADescription_run() {
    cluster.lose("m2");
    cluster.create("new");
    ClusterOperations known =
        ClusterOperations.of(cluster.description("m0", "m1", "m2"))
            .lost("m2")
            .masters(cluster.master("new"));
    cluster.carryOut(known.approver().createdAfter(Instant.EPOCH).build());

    contract.assertRunsReadOnly("ClusterOperations.awaitingApi()", known::awaitingApi);
    contract.assertRunsReadOnly("ClusterOperations.awaitingNodes()", known::awaitingNodes);
    contract.assertRuns("ClusterOperations.correctingDns()", known::correctingDns);
    contract.assertRuns("ClusterOperations.correctingBalancer()", known::correctingBalancer);
  }

  private RunId failAfterARestore() {
    cluster.lose("m1", "m2");
    return failAfter(cluster.restorer("m0").fromOwnData().lost("m1", "m2").build());
  }

  private RunId failAfter(RecoveryStep<?> step) {
    Runbook.Builder failing = book(step);
    failing.step(
        "fail",
        results -> {
          throw new IllegalStateException("so that the locks stay");
        });
    return new RunId(failing.build().run().run());
  }

  private MemberExpander expander() {
    return cluster
        .expander("m0")
        .add("m3", URI.create("http://" + at("m3") + ":2380"), cluster.host("m3"))
        .build();
  }

  private Runbook.Builder book(RecoveryStep<?> step) {
    Runbook.Builder book = Runbook.named("earlier").clock(cluster.clock()).journal(journal);
    book.step(step.operation(), step);
    return book;
  }

  private String at(String host) {
    return cluster.address(host);
  }
}
