package io.clusterrecovery.testkit.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.etcd.RestoreResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/** A whole recovery that changes DNS and load balancer early, and waits for them late. */
@Tag("simulation")
class EarlyStartTest {
  private static final String DNS = "correct DNS";
  private static final String DNS_WAIT = "wait for DNS";
  private static final String CLIENT_DNS = "correct DNS for clients";
  private static final String CLIENT_DNS_WAIT = "wait for the clients' DNS";
  private static final String RELEASE = "release the controllers";
  private static final String REGISTRATION = "register the new targets";
  private static final String BALANCER = "correct the load balancer";
  private static final String GROWTH = "grow etcd";
  private static final Duration TTL = Duration.ofSeconds(60);

  private final List<Event> events = new ArrayList<>();
  private Path journal;
  private InMemoryCluster cluster;
  private Path snapshot;

  @BeforeEach
  void start(@TempDir Path folder) {
    journal = folder.resolve("journal");
    cluster = InMemoryCluster.start(folder, "m0", "m1", "m2");
    cluster.write("/saved");
    snapshot = cluster.saveSnapshot();
    cluster.lose("m1", "m2");
    cluster.create("m3", "m4");
    raiseTtls(TTL);
  }

  private void raiseTtls(Duration ttl) {
    cluster
        .route53()
        .listResourceRecordSets(list -> list.hostedZoneId(InMemoryCluster.ZONE_ID))
        .resourceRecordSets()
        .forEach(old -> raiseTtl(old, ttl));
  }

  private void raiseTtl(ResourceRecordSet old, Duration ttl) {
    var change = software.amazon.awssdk.services.route53.model.Change.builder();
    var changes =
        List.of(
            change.action("DELETE").resourceRecordSet(old).build(),
            change
                .action("CREATE")
                .resourceRecordSet(old.toBuilder().ttl(ttl.toSeconds()).build())
                .build());
    cluster
        .route53()
        .changeResourceRecordSets(request ->
            request
                .hostedZoneId(InMemoryCluster.ZONE_ID)
                .changeBatch(batch -> batch.changes(changes)));
  }

  @Test
  void plan_earlyStart_hasEachChangeOfThePlainOrderOnce() {
    RunbookPlan early = book(recovery().startEarly()).plan();

    assertThat(names(early))
        .containsExactly(
            "restore quorum",
            DNS,
            RELEASE,
            CLIENT_DNS,
            REGISTRATION,
            "approve certificate requests",
            DNS_WAIT,
            GROWTH,
            CLIENT_DNS_WAIT,
            BALANCER);
    assertThat(changes(early)).containsExactlyElementsOf(changes(book(recovery()).plan()));
  }

  @Test
  void plan_apiServersNeedTheirOwnMember_andNothingLooksAtThem_registersAfterTheGrowth() {
    assertThat(
            names(book(recovery().order(RecoveryOrder.GROWTH_BEFORE_BALANCER).startEarly()).plan()))
        .endsWith(DNS_WAIT, GROWTH, CLIENT_DNS, REGISTRATION, CLIENT_DNS_WAIT, BALANCER);
  }

  @Test
  void run_earlyStart_waitsForTheTtlOnlyBeforeTheGrowth() {
    Runbook book = book(recovery().startEarly());

    book.run(book.plan()).orThrow();

    assertThat(Duration.between(begin(DNS), begin(DNS_WAIT))).isLessThan(TTL);
    assertThat(events)
        .noneMatch(event ->
            event instanceof Event.Planned planned
                && planned.step().equals(DNS_WAIT)
                && !planned.plan().warnings().isEmpty());
    assertRecovered();
  }

  @Test
  void resume_afterACrashAtEachStepAndChange_recovers(@TempDir Path folders) throws IOException {
    book(recovery().startEarly()).run().orThrow();
    long points = events.stream().filter(EarlyStartTest::isCrashPoint).count();
    assertThat(points).isGreaterThan(10);
    for (int point = 1; point <= points; point++) {
      start(Files.createTempDirectory(folders, "point"));
      events.clear();
      Runbook crashing = book(recovery().startEarly(), crashingAt(point));
      RunbookPlan plan = crashing.plan();
      assertThatThrownBy(() -> crashing.run(plan)).isInstanceOf(Crash.class);

      book(recovery().startEarly()).resume().orThrow();

      assertRecovered();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void resume_runThatBeganInThePlainOrder_keepsIt(boolean withPlan) {
    Runbook plain = book(recovery(), crashingAt(1));
    List<String> order = names(plain.plan());
    assertThatThrownBy(plain::run).isInstanceOf(Crash.class);
    Runbook early = book(recovery().startEarly());

    Report report = (withPlan ? early.resume(early.planResume()) : early.resume()).orThrow();

    assertThat(report.steps()).extracting(Report.Step::name).isEqualTo(order);
    assertRecovered();
  }

  @Test
  void run_planInThePlainOrder_keepsIt() {
    RunbookPlan plain = book(recovery()).plan();

    assertThat(book(recovery().startEarly()).run(plain).orThrow().steps())
        .extracting(Report.Step::name)
        .isEqualTo(names(plain));
  }

  @Test
  void run_recordIsPutBackBeforeTheWait_stops_andAResumeCorrectsIt() {
    Report stopped =
        book(
                recovery().startEarly(),
                event -> {
                  if (event instanceof Event.StepStarted && event.step().equals(DNS_WAIT)) {
                    cluster.carryOut(
                        cluster
                            .dnsUpdater()
                            .record("etcd-1", cluster.address("m1"))
                            .acceptForeign("etcd-1")
                            .build());
                  }
                })
            .run();
    assertThat(stopped.failure()).hasFieldOrPropertyWithValue("code", Code.CONCURRENT_CHANGE);
    assertThat(cluster.voters()).containsExactly("m0");

    book(recovery().startEarly()).resume().orThrow();

    assertRecovered();
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "false, 2", "true, 1", "true, 2"})
  void run_recordsWereCorrectedSinceThePlan_recovers(boolean early, int corrected) {
    // The warning about this TTL is also in the plan of the restore.
    raiseTtls(Duration.ofHours(1));
    Runbook book = book(early ? recovery().startEarly() : recovery());
    RunbookPlan shown = RunbookPlan.fromJson(book.plan().toJson());
    assertThat(shown.warnings()).anyMatch(warning -> warning.contains("old answers"));
    for (int i = 1; i <= corrected; i++) {
      cluster.carryOut(
          cluster
              .dnsUpdater()
              .record("etcd-" + i, cluster.address("m" + (i + 2)))
              .lost(cluster.address("m" + i))
              .build());
    }

    book.run(shown).orThrow();

    assertThat(cluster.voters()).containsExactlyInAnyOrder("m0", "m3", "m4");
  }

  @Test
  void run_recordGotAnotherAddressSinceThePlan_restoresNothing() {
    RunbookPlan shown = book(recovery()).plan();
    cluster.carryOut(
        cluster
            .dnsUpdater()
            .record("etcd-1", cluster.address("m4"))
            .lost(cluster.address("m1"))
            .build());

    assertThatThrownBy(() -> book(recovery()).run(shown).orThrow())
        .hasMessageContaining("has changed since the plan");
    assertThat(cluster.hasQuorum()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void run_apiNameListsTheMasters_getsNewOnesWhenTheTargetsDo(boolean foreignEtcd) {
    addApiName("m0", "m1", "m2");
    Map<String, List<String>> before = new HashMap<>();
    Runbook book =
        book(
            recovery()
                .startEarly()
                .delayTargetsIf(
                    fresh -> Optional.of("m3 runs a foreign etcd.").filter(any -> foreignEtcd)),
            event -> before.computeIfAbsent(event.step(), step -> apiName()));

    Report report = book.run(book.plan()).orThrow();

    assertThat(before.get(RELEASE)).isEqualTo(addresses("m0", "m1", "m2"));
    assertThat(before.get(GROWTH))
        .isEqualTo(foreignEtcd ? addresses("m0", "m1", "m2") : addresses("m0", "m3", "m4"));
    assertThat(apiName()).isEqualTo(addresses("m0", "m3", "m4"));
    assertThat(Duration.between(begin(CLIENT_DNS), begin(foreignEtcd ? BALANCER : GROWTH)))
        .isGreaterThanOrEqualTo(TTL);
    assertThat(report.remaining()).noneMatch(task -> task.contains("record"));
    assertRecovered();
  }

  @Test
  void run_firstSubmissionFails_correctsTheApiNameBeforeTheGrowthAllTheSame() {
    addApiName("m0", "m1", "m2");
    Map<String, List<String>> before = new HashMap<>();
    Runbook book =
        book(
            recovery().startEarly(),
            event -> {
              before.computeIfAbsent(event.step(), step -> apiName());
              // The submission then finds another record than it has read.
              if (event instanceof Event.ChangeStarted
                  && !before.containsKey(RELEASE)
                  && event.step().equals(DNS)) {
                raiseTtls(TTL.plusSeconds(1));
              }
            });

    book.run(book.plan()).orThrow();

    assertThat(events)
        .filteredOn(Event.StepStarted.class::isInstance)
        .extracting(Event::step)
        .containsSubsequence(DNS, RELEASE, DNS, CLIENT_DNS, DNS_WAIT);
    assertThat(before.get(GROWTH)).isEqualTo(addresses("m0", "m3", "m4"));
  }

  @Test
  void undoingRun_bothPartsOfDns_putsAllRecordsBack() {
    addApiName("m0", "m1", "m2");
    Map<String, String> old = cluster.records();
    book(recovery().startEarly()).run().orThrow();

    cluster.carryOut(cluster.dnsUpdater().undoingRun(RunHistory.read(journal)).orElseThrow());

    assertThat(cluster.records()).isEqualTo(old);
    assertThat(apiName()).isEqualTo(addresses("m0", "m1", "m2"));
  }

  private void addApiName(String... masters) {
    ResourceRecordSet record =
        ResourceRecordSet.builder()
            .name(cluster.peerUrl("masters").getHost() + ".")
            .type("A")
            .ttl(TTL.toSeconds())
            .resourceRecords(
                addresses(masters).stream()
                    .map(address -> ResourceRecord.builder().value(address).build())
                    .toList())
            .build();
    var create =
        software.amazon.awssdk.services.route53.model.Change.builder()
            .action("CREATE")
            .resourceRecordSet(record)
            .build();
    cluster
        .route53()
        .changeResourceRecordSets(request ->
            request
                .hostedZoneId(InMemoryCluster.ZONE_ID)
                .changeBatch(batch -> batch.changes(create)));
  }

  private List<String> apiName() {
    return cluster
        .route53()
        .listResourceRecordSets(list -> list.hostedZoneId(InMemoryCluster.ZONE_ID))
        .resourceRecordSets()
        .stream()
        .filter(record -> record.name().startsWith("masters."))
        .flatMap(record -> record.resourceRecords().stream())
        .map(ResourceRecord::value)
        .toList();
  }

  private List<String> addresses(String... hosts) {
    return Stream.of(hosts).map(cluster::address).toList();
  }

  private void assertRecovered() {
    assertThat(cluster.voters()).containsExactlyInAnyOrder("m0", "m3", "m4");
    assertThat(cluster.targets())
        .containsExactlyInAnyOrder(
            cluster.address("m0"), cluster.address("m3"), cluster.address("m4"));
    assertThat(Duration.between(begin(DNS), begin(GROWTH))).isGreaterThanOrEqualTo(TTL);
  }

  private Instant begin(String step) {
    return events.stream()
        .filter(event -> event.step().equals(step))
        .findFirst()
        .orElseThrow()
        .at();
  }

  private static final class Crash extends Error {
    private static final long serialVersionUID = 1L;
  }

  private static boolean isCrashPoint(Event event) {
    return List.of(DNS, DNS_WAIT, REGISTRATION, BALANCER).contains(event.step())
        && (event instanceof Event.StepStarted
            || event instanceof Event.ChangeStarted
            || event instanceof Event.ChangeFinished);
  }

  private static EventListener crashingAt(int point) {
    AtomicInteger seen = new AtomicInteger();
    return event -> {
      if (isCrashPoint(event) && seen.incrementAndGet() == point) {
        throw new Crash();
      }
    };
  }

  private static List<String> names(RunbookPlan plan) {
    return plan.steps().stream().map(RunbookPlan.Ahead::step).toList();
  }

  private static List<Change> changes(RunbookPlan plan) {
    return plan.steps().stream()
        .flatMap(step -> Stream.ofNullable(step.plan()))
        .flatMap(own -> own.changes().stream())
        .toList();
  }

  private LostMastersRecoveryBuilder<RestoreResult> recovery() {
    return LostMastersRecovery.restoring(
            cluster.restorer("m0").fromSnapshot(snapshot).lost("m1", "m2").build())
        .survivors(master("m0"))
        .lost(master("m1"), master("m2"))
        .masters(master("m3"), master("m4"))
        .dns(cluster.dnsUpdater().asPort())
        .balancer(cluster.loadBalancerUpdater().asPort())
        .approval(found ->
            cluster
                .approver()
                .acceptRequestsWithoutHost()
                .expectNode("m3", cluster.address("m3"))
                .expectNode("m4", cluster.address("m4"))
                .createdAfter(found.restored().verifiedAt())
                .build())
        .growth(found ->
            cluster
                .expander("m0")
                .add("m3", cluster.peerUrl("etcd-1"), cluster.host("m3"))
                .add("m4", cluster.peerUrl("etcd-2"), cluster.host("m4"))
                .build());
  }

  private Runbook book(LostMastersRecoveryBuilder<RestoreResult> recovery) {
    return book(recovery, EventListener.NONE);
  }

  private Runbook book(LostMastersRecoveryBuilder<RestoreResult> recovery, EventListener listener) {
    return recovery
        .build()
        .runbook("recover")
        .clock(cluster.clock())
        .journal(journal)
        .listener(listener.andThen(events::add))
        .build();
  }

  private Master master(String name) {
    return new Master(name, cluster.address(name));
  }
}
