package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.StepRef;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.k8s.CsrApprover;
import io.clusterrecovery.k8s.CsrReport;
import io.clusterrecovery.k8s.JudgedRequest;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mockito.ArgumentMatchers;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.GetHostedZoneRequest;
import software.amazon.awssdk.services.route53.model.Route53Exception;

/** The real operations on the cluster in memory: what they achieve, and what they refuse. */
class InMemoryClusterTest {
  private Path folder;
  private InMemoryCluster cluster;
  private Path snapshot;

  @BeforeEach
  void start(@TempDir Path temporary) {
    folder = temporary;
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    snapshot = cluster.saveSnapshot();
    cluster.write("/later");
  }

  @Test
  void expander_beforeTheRestore_namesOnlyTheLostQuorum() {
    cluster.lose("m1", "m2");
    cluster.create("m3");

    Plan plan =
        cluster
            .expander("m0")
            .add("m3", cluster.peerUrl("etcd-1"), cluster.host("m3"))
            .build()
            .plan();

    assertThat(plan.refusals()).singleElement().asString().contains("no quorum", "restore quorum");
  }

  @Test
  void runbook_twoMastersLost_recoversAll() {
    cluster.lose("m1", "m2");
    cluster.create("m3", "m4");
    Runbook.Builder book =
        Runbook.named("recover").clock(cluster.clock()).journal(folder.resolve("journal"));
    StepRef<RestoreResult> restored =
        book.step(
            "restore", cluster.restorer("m0").fromSnapshot(snapshot).lost("m1", "m2").build());
    book.step(
        "approve", results -> approver(results.get(restored).verifiedAt(), "m3", "m4").build());
    book.step(
        "DNS",
        cluster.dnsUpdater().replace(ip("m1"), ip("m3")).replace(ip("m2"), ip("m4")).build());
    book.step(
        "balancer", cluster.loadBalancerUpdater().targets(ip("m0"), ip("m3"), ip("m4")).build());
    book.step(
        "grow",
        cluster
            .expander("m0")
            .add("m3", cluster.peerUrl("etcd-1"), cluster.host("m3"))
            .add("m4", cluster.peerUrl("etcd-2"), cluster.host("m4"))
            .build());

    Runbook recovery = book.build();
    Report report = recovery.run(recovery.plan()).orThrow();

    assertThat(report.forced()).isEmpty();
    assertThat(report.remaining())
        .satisfiesExactly(
            task -> assertThat(task).contains("old hosts of m1 and m2"),
            task -> assertThat(task).startsWith("Delete the safety snapshots"));
    assertThat(cluster.voters()).containsExactly("m0", "m3", "m4");
    assertThat(cluster.keys()).contains("/saved").doesNotContain("/later");
    assertThat(cluster.awaitingApproval()).isEmpty();
    assertThat(cluster.records())
        .isEqualTo(Map.of("etcd-0", ip("m0"), "etcd-1", ip("m3"), "etcd-2", ip("m4")));
    assertThat(cluster.targets()).containsExactly(ip("m0"), ip("m3"), ip("m4"));
  }

  @Test
  void restore_healthyCluster_isRefusedWhateverTheOperatorSays() {
    assertFails(
        () -> cluster.carryOut(fromSnapshot().lost("m1", "m2").build()), Code.QUORUM_IS_THERE);

    assertThat(cluster.voters()).containsExactly("m0", "m1", "m2");
    assertThat(cluster.keys()).contains("/later");
  }

  @Test
  void restore_lostMembersNotNamed_isRefused() {
    cluster.lose("m1", "m2");

    assertThatThrownBy(() -> cluster.carryOut(fromSnapshot().build()))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("m1");
    assertThat(cluster.hasQuorum()).isFalse();
  }

  @Test
  void restore_damagedSnapshot_isRefused() throws IOException {
    byte[] bytes = Files.readAllBytes(snapshot);
    bytes[bytes.length / 2]++;
    Files.write(snapshot, bytes);
    cluster.lose("m1", "m2");

    assertThatThrownBy(this::restore)
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("checksum");
  }

  @Test
  void restore_snapshotOfAnotherModel_saysWhy() {
    snapshot = InMemoryCluster.start(folder, "m0", "m1", "m2").saveSnapshot();
    cluster.lose("m1", "m2");

    assertThatThrownBy(this::restore).hasMessageContaining("only its own snapshots");
  }

  @Test
  void approve_nodeWithAnotherAddress_leavesItsServingRequestPending() {
    Instant before = cluster.clock().now();
    cluster.create("m3");
    CsrApprover approver =
        cluster
            .approver()
            .acceptRequestsWithoutHost()
            .expectNode("m3", "10.9.9.9")
            .createdAfter(before)
            .build();

    assertThatThrownBy(() -> cluster.carryOut(approver)).hasMessageContaining(ip("m3"));
    assertThat(cluster.awaitingApproval()).containsExactly("m3");
  }

  @Test
  void approve_requestFromBeforeTheRestore_waitsForTheKubeletsNext() {
    cluster.create("m3");
    cluster.lose("m1", "m2");

    CsrReport report = cluster.carryOut(approver(restore().verifiedAt(), "m3").build());

    assertThat(report.leftPending()).extracting(JudgedRequest::node).containsExactly("m3");
    assertThat(cluster.awaitingApproval()).isEmpty();
  }

  @Test
  void approve_withoutQuorum_findsNoApi() {
    cluster.lose("m1", "m2");
    cluster.create("m3");

    assertFails(
        () -> cluster.carryOut(approver(cluster.clock().now(), "m3").build()),
        Code.API_UNREACHABLE);
  }

  @Test
  void update_zoneChangedSinceThePlan_isRefused() {
    DnsUpdater updater = cluster.dnsUpdater().record("etcd-1", "10.0.0.50").build();
    RunContext run = RunContext.builder().clock(cluster.clock()).build();
    Plan plan = run.plan(updater);
    cluster.carryOut(cluster.dnsUpdater().record("etcd-1", "10.0.0.60").lost(ip("m1")).build());

    assertFails(() -> run.carryOut(updater, plan), Code.PLAN_DRIFTED);
    assertThat(cluster.records()).containsEntry("etcd-1", "10.0.0.60");
  }

  @Test
  void update_warningOfThePlanHasGone_goesOn() {
    Route53Client route53 = mock(Route53Client.class, delegatesTo(cluster.route53()));
    doThrow(
            Route53Exception.builder()
                .statusCode(403)
                .awsErrorDetails(AwsErrorDetails.builder().errorCode("AccessDenied").build())
                .build())
        .doAnswer(delegatesTo(cluster.route53()))
        .when(route53)
        .getHostedZone(ArgumentMatchers.<Consumer<GetHostedZoneRequest.Builder>>any());
    DnsUpdater updater =
        DnsUpdater.on(route53).privateZone("cluster.test").replace(ip("m1"), "10.0.0.50").build();
    Plan plan = RunContext.builder().clock(cluster.clock()).build().plan(updater);
    assertThat(plan.warnings()).isNotEmpty();

    RunContext.builder().clock(cluster.clock()).build().carryOut(updater, plan);

    assertThat(cluster.records()).containsEntry("etcd-1", "10.0.0.50");
  }

  @Test
  void update_unknownZoneOrGroup_isRefused() {
    assertFails(
        () ->
            cluster.carryOut(
                DnsUpdater.on(cluster.route53()).zone("Z1").record("a", "10.0.0.1").build()),
        Code.ZONE_UNKNOWN);
    assertFails(
        () ->
            cluster.carryOut(
                LoadBalancerUpdater.on(cluster.loadBalancing())
                    .targetGroupNamed("other")
                    .targets(ip("m0"))
                    .build()),
        Code.TARGET_GROUP_UNKNOWN);
  }

  @Test
  void update_healthyTarget_leavesOnlyIfNamed() {
    assertFails(
        () -> cluster.carryOut(cluster.loadBalancerUpdater().targets(ip("m0"), ip("m1")).build()),
        Code.TARGET_NOT_NAMED);

    cluster.carryOut(
        cluster.loadBalancerUpdater().targets(ip("m0"), ip("m1")).leaving(ip("m2")).build());

    assertThat(cluster.targets()).containsExactly(ip("m0"), ip("m1"));
  }

  @Test
  void update_targetWhoseNodeWasNotApproved_keepsTheOldTargets() {
    cluster.lose("m2");
    cluster.create("m3");

    assertFails(
        () ->
            cluster.carryOut(
                cluster.loadBalancerUpdater().targets(ip("m0"), ip("m1"), ip("m3")).build()),
        Code.TARGET_UNHEALTHY);
    assertThat(cluster.targets()).contains(ip("m2"));
  }

  @Test
  void expand_beforeDnsLeadsToTheHost_isRefused() {
    cluster.lose("m2");
    cluster.create("m3");
    MemberExpander expander =
        cluster
            .expander("m0")
            .replace("m2", "m3", cluster.peerUrl("etcd-2"), cluster.host("m3"))
            .build();

    assertFails(() -> cluster.carryOut(expander), Code.NAME_RESOLUTION);
    assertThat(cluster.voters()).containsExactly("m0", "m1", "m2");

    cluster.carryOut(cluster.dnsUpdater().record("etcd-2", ip("m3")).lost(ip("m2")).build());
    cluster.carryOut(expander);

    assertThat(cluster.voters()).containsExactly("m0", "m1", "m3");
  }

  @Test
  void rollback_afterARestore_bringsTheOldDataBack() {
    cluster.write("/after-the-snapshot");
    cluster.lose("m1", "m2");
    QuorumRestorer restorer = fromSnapshot().lost("m1", "m2").build();
    RestoreResult restored = cluster.carryOut(restorer);
    assertThat(cluster.keys()).doesNotContain("/after-the-snapshot");

    restorer.rollback(restored);

    assertThat(cluster.hasQuorum()).isFalse();
    cluster.carryOut(cluster.restorer("m0").fromOwnData().lost("m1", "m2").build());
    assertThat(cluster.keys()).contains("/after-the-snapshot");
  }

  @Test
  void operations_byTheSystemsClock_workToo() {
    cluster.lose("m1", "m2");
    cluster.create("m3");

    RestoreResult restored =
        fromSnapshot().lost("m1", "m2").oldMembersWatch(Duration.ofMillis(1)).build().restore();
    CsrReport report =
        approver(restored.verifiedAt(), "m3").rivalWait(Duration.ZERO).build().approve();

    assertThat(report.approved()).hasSize(2);
  }

  @Test
  void model_whatItDoesNotImitate_failsAndSaysSo() {
    assertThatThrownBy(() -> cluster.host("m0").run(Command.of("reboot")))
        .hasMessageContaining("does not know");
    assertThatThrownBy(() -> new CoreV1Api(cluster.api()).listPersistentVolume().execute())
        .hasMessageContaining("does not imitate GET /api/v1/persistentvolumes");
  }

  @Test
  void hosts_unknownOrTakenName_isRejected() {
    assertThatThrownBy(() -> cluster.lose("m7")).hasMessageContaining("[m0, m1, m2]");
    assertThatThrownBy(() -> cluster.create("m1")).hasMessageContaining("is taken");
  }

  private QuorumRestorerBuilder fromSnapshot() {
    return cluster.restorer("m0").fromSnapshot(snapshot).acceptLossOfNewerData();
  }

  private RestoreResult restore() {
    return cluster.carryOut(fromSnapshot().lost("m1", "m2").build());
  }

  private CsrApprover.Builder approver(Instant after, String... nodes) {
    CsrApprover.Builder approver =
        cluster.approver().acceptRequestsWithoutHost().createdAfter(after);
    List.of(nodes).forEach(node -> approver.expectNode(node, ip(node)));
    return approver;
  }

  private String ip(String host) {
    return cluster.address(host);
  }

  private static void assertFails(ThrowingCallable call, Code code) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            RecoveryException.class, e -> assertThat(e.code()).as(e.getMessage()).isEqualTo(code));
  }
}
