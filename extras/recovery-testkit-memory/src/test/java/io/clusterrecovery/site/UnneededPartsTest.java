package io.clusterrecovery.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.site.internal.recovery.SiteAssembly;
import io.clusterrecovery.testkit.memory.InMemoryCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore of quorum alone, while AWS or a value of the site file cannot be used. */
class UnneededPartsTest {
  private static final String NO_PROFILE =
      "aws: {profile: of-nobody, zone: corp.test, ec2Witness: true}";

  @TempDir Path folder;
  private InMemoryCluster cluster;
  private volatile boolean expired = true;
  private final AtomicInteger requests = new AtomicInteger();

  @BeforeEach
  void loseQuorum() {
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.stopEtcd("m1");
    cluster.cutOff("m1");
    cluster.lose("m2");
  }

  @Test
  void run_storeWithoutASigningKey_leavesTheBackupAsATask() throws IOException {
    Report report = book(restore(site("backup: {store: ., signingKey: elsewhere}"))).run();

    report.orThrow();
    assertThat(report.remaining()).anyMatch(task -> task.contains("'recover backup take'"));
  }

  @ParameterizedTest
  @ValueSource(strings = {NO_PROFILE, "aws: {zone: my zone}", "aws: {zone: Z1, endpoint: nowhere}"})
  void run_unusableSettingsOfAws_restoresAndLeavesATask(String aws) throws IOException {
    Runbook book = book(restore(site(aws)));

    RunbookPlan plan = book.plan();
    Report report = book.run(plan);

    report.orThrow();
    assertThat(cluster.hasQuorum()).isTrue();
    assertThat(plan.summary()).contains("unseen   correct DNS", "correct DNS: will try to");
    assertThat(report.remaining())
        .anySatisfy(task ->
            assertThat(task).contains("correct DNS", "site.yaml, line ", cluster.address("m1")));
  }

  @Test
  void plan_witnessCannotBeAsked_saysSoAndProvesNothing() throws IOException {
    ClusterRestore restore = restore(site(NO_PROFILE));

    assertThat(book(restore).plan().summary()).containsOnlyOnce("EC2: unknown (could not be asked");
    assertThat(book(restore.requireWitness()).plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.LOSS_UNCONFIRMED);
  }

  @Test
  void runbook_newMasters_needAwsButTheRestorerDoesNot() throws IOException {
    cluster.create("m3");
    Remedy remedy =
        restore(site(NO_PROFILE)).masters(new Master("m3", cluster.address("m3"))).build();

    assertThatThrownBy(remedy::runbook)
        .isInstanceOf(InvalidSiteException.class)
        .hasMessageContainingAll("line ", "AWS", "of-nobody");
    cluster.carryOut(remedy.restorer().orElseThrow());
    assertThat(cluster.hasQuorum()).isTrue();
  }

  @Test
  void restorer_kubeconfigIsMissing_restores() throws IOException {
    String stacked = cluster.description().text();
    ClusterOperations operations =
        ClusterOperations.of(read(stacked + "kubernetes: {kubeconfig: gone}")).lost("m1", "m2");

    cluster.carryOut(operations.restorer().fromOwnData().build());

    assertThat(cluster.hasQuorum()).isTrue();
    assertThatThrownBy(operations::kubernetes).hasMessageContaining("gone");
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void run_credentialsFailOrReturnAfterThePlan_restoresAndAResumeDoesTheRest(
      boolean atPlan, boolean atRun) {
    Runbook book = withBalancer(assemble());
    expired = atPlan;
    RunbookPlan plan = book.plan();
    assertThat(book.plan().fingerprint()).isEqualTo(plan.fingerprint());
    expired = atRun;

    Report report = book.run(RunbookPlan.fromJson(plan.toJson()));

    report.orThrow();
    assertThat(report.remaining().toString().contains("Token")).isEqualTo(atRun);
    assertThat(cluster.targets()).hasSize(atRun ? 3 : 1);
    expired = false;
    Report resumed = book.resume();
    resumed.orThrow();
    assertThat(resumed.remaining()).noneMatch(task -> task.contains("load balancer"));
    assertThat(cluster.targets()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(RecoveryOrder.class)
  void run_anyOrder_doesWithoutTheBalancer(RecoveryOrder order) {
    Report report =
        LostMastersRecovery.after(true)
            .survivors(new Master("m0", cluster.address("m0")))
            .order(order)
            .balancer(this::serving)
            .optionalDnsAndBalancer()
            .build()
            .runbook("any")
            .build()
            .run();

    report.orThrow();
    assertThat(report.remaining()).singleElement().asString().contains("Token");
  }

  @Test
  void resume_successorHasALostAddress_keepsItsTarget() {
    Runbook book = withBalancer(assemble());
    book.run(book.plan()).orThrow();
    cluster.reconnect("m1");
    cluster
        .run(MasterChange.of(cluster.description(ClusterDescription.reader())).add("m1").build())
        .orThrow();
    expired = false;

    assertThat(book.resume().failure())
        .hasMessageContaining("m1 has joined in place of a master that this run would take out")
        .extracting("code")
        .isEqualTo(Code.RUN_ENDED);
    assertThat(cluster.targets()).hasSize(3);
  }

  private RecoverySiteBuilder assemble() {
    ClusterDescription site = cluster.description(ClusterDescription.reader());
    SiteAssembly described =
        new SiteAssembly(
            site.unwrap(),
            site.host("m0"),
            List.of(site.host("m1"), site.host("m2")),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            false);
    return RecoverySiteBuilder.of(
        described,
        site.platform()
            .onSite(site.unwrap().document().platformSettings(), site.host("m0").master()),
        Optional.empty());
  }

  private Runbook withBalancer(RecoverySiteBuilder site) {
    return site.balancer(this::serving)
        .withoutNewMasters()
        .restoring(QuorumRestorerBuilder::fromOwnData)
        .build()
        .runbook("recover")
        .clock(cluster.clock())
        .journal(folder.resolve("journal"))
        .build();
  }

  /** No two failures have the same words. */
  private RecoveryStep<?> serving(List<String> targets, List<String> leaving) {
    RecoveryStep<Boolean> real =
        cluster.loadBalancerUpdater().asPort().serving(targets, leaving).map(result -> true);
    return new ForwardingStep<>(
        real,
        run -> {
          if (expired) {
            throw Refusals.refused(
                Code.CLOUD_CREDENTIALS_EXPIRED,
                "Token %s has expired.".formatted(requests.incrementAndGet()),
                "Log in.");
          }
          return real.prepare(run);
        });
  }

  private Runbook book(ClusterRestore restore) {
    return restore.build().runbook().clock(cluster.clock()).build();
  }

  private static ClusterRestore restore(ClusterDescription site) {
    return ClusterRestore.of(site).lost("m1", "m2").restoring(QuorumRestorerBuilder::fromOwnData);
  }

  private ClusterDescription site(String more) throws IOException {
    return read(cluster.description().text() + more);
  }

  private ClusterDescription read(String text) throws IOException {
    Files.writeString(folder.resolve("ssh_config"), "ProxyCommand false\n");
    return ClusterDescription.reader()
        .platform(cluster.description().platform())
        .hosts(
            Stream.of("m0", "m1", "m2").collect(Collectors.toMap(cluster::address, cluster::host)))
        .read(Files.writeString(folder.resolve("site.yaml"), text));
  }
}
