package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.internal.shared.MemberRemover;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.testkit.internal.contract.PlanContract;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Somebody else acts between a plan and its run. */
class FinishedWorkTest {
  private InMemoryCluster cluster;

  @BeforeEach
  void start(@TempDir Path folder) {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.create("m3", "m4", "m5");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void update_oneRecordWasCorrected_correctsTheOther(boolean byAddress) {
    RecoveryStep<?> step =
        byAddress
            ? replacing()
            : cluster
                .dnsUpdater()
                .record("etcd-1", at("m3"))
                .record("etcd-2", at("m4"))
                .lost(at("m1"), at("m2"))
                .build();

    runAfter(step, pointing("etcd-1", "m3"));

    assertThat(cluster.records()).containsEntry("etcd-2", at("m4"));
  }

  @ParameterizedTest
  @CsvSource({"etcd-1, m5", "etcd-1, m4", "further, m1"})
  void update_recordGotAnotherAddress_isDrift(String record, String host) {
    assertDrift(replacing(), pointing(record, host));
    assertThat(cluster.records()).containsEntry("etcd-2", at("m2"));
  }

  @Test
  void run_runbookWhoseRecordsWereAllCorrected_changesNothing() {
    Runbook.Builder steps = Runbook.named("records").clock(cluster.clock());
    steps.step("correct", replacing());
    Runbook book = steps.build();
    String shown = book.plan().toJson();
    cluster.carryOut(replacing());

    assertThat(book.run(RunbookPlan.fromJson(shown)).orThrow().steps())
        .allMatch(step -> step.outcome() == Outcome.UNCHANGED);
  }

  @Test
  void update_oneTargetHasLeft_removesTheOther() {
    runAfter(serving("m0"), serving("m0", "m1"));

    assertThat(cluster.targets()).containsExactly(at("m0"));
  }

  @Test
  void update_wantedTargetHasLeft_isDrift() {
    assertDrift(serving("m0", "m1"), serving("m0"));
  }

  @Test
  void approve_oneNodeWasApproved_approvesTheOther() {
    runAfter(approving("m3", "m4").build(), approving("m3").acceptRequestsWithoutHost().build());

    assertThat(cluster.awaitingApproval()).containsExactly("m5");
  }

  @Test
  void expand_oneMemberWasAdded_addsTheOther() {
    runAfter(adding("m3", "m4"), adding("m3"));

    assertThat(cluster.voters()).contains("m3", "m4");
  }

  @Test
  void expand_anotherMemberWasAdded_isDrift() {
    assertDrift(adding("m3"), adding("m5"));
  }

  @Test
  void restore_somebodyElseHasRestored_isDrift() {
    cluster.lose("m1", "m2");
    RecoveryStep<?> restore = cluster.restorer("m0").fromOwnData().lost("m1", "m2").build();

    assertDrift(restore, restore);
  }

  @Test
  void remove_memberWasRemoved_changesNothing() {
    cluster.lose("m2");
    MemberRemover remover = MemberRemover.of(cluster.etcd("m0"), "m2");

    assertThat(runAfter(remover, remover)).isEmpty();
  }

  @Test
  void remove_memberHasReturned_isDrift() {
    cluster.stopEtcd("m2");

    PlanContract.by(cluster.clock())
        .assertDriftsAfter(
            MemberRemover.of(cluster.etcd("m0"), "m2"), () -> cluster.startEtcd("m2"));
  }

  private List<String> runAfter(RecoveryStep<?> step, RecoveryStep<?> other) {
    return PlanContract.by(cluster.clock()).assertRunsAfter(step, () -> cluster.carryOut(other));
  }

  private void assertDrift(RecoveryStep<?> step, RecoveryStep<?> other) {
    PlanContract.by(cluster.clock()).assertDriftsAfter(step, () -> cluster.carryOut(other));
  }

  private RecoveryStep<?> pointing(String record, String host) {
    return cluster.dnsUpdater().record(record, at(host)).lost(at("m1"), at("m2")).build();
  }

  private RecoveryStep<?> replacing() {
    return cluster.dnsUpdater().replace(at("m1"), at("m3")).replace(at("m2"), at("m4")).build();
  }

  private RecoveryStep<?> serving(String... hosts) {
    return cluster
        .loadBalancerUpdater()
        .targets(Stream.of(hosts).map(this::at).toArray(String[]::new))
        .leaving(
            Stream.of("m1", "m2")
                .filter(host -> !List.of(hosts).contains(host))
                .map(this::at)
                .toArray(String[]::new))
        .build();
  }

  private CsrApprover.Builder approving(String... hosts) {
    CsrApprover.Builder approver =
        cluster.approver().createdAfter(cluster.clock().now().minusSeconds(60));
    List.of(hosts).forEach(host -> approver.expectNode(host, at(host)));
    return approver;
  }

  private RecoveryStep<?> adding(String... hosts) {
    MemberExpander.Builder expander = cluster.expander("m0");
    List.of(hosts)
        .forEach(host ->
            expander.add(host, URI.create("http://" + at(host) + ":2380"), cluster.host(host)));
    return expander.build();
  }

  private String at(String host) {
    return cluster.address(host);
  }
}
