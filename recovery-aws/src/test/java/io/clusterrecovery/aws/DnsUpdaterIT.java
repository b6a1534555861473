package io.clusterrecovery.aws;

import static io.clusterrecovery.aws.ZoneSetup.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.aws.internal.dns.DnsConflictException;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.route53.Route53Client;

class DnsUpdaterIT extends SimulatedZone {
  @Override
  protected void configure(AwsSimulatorBuilder simulator) {
    simulator
        .record("etcd-0", "10.0.0.10")
        .record("etcd-1", "10.0.0.11")
        .record("etcd-2", "10.0.0.12")
        .ttl(Duration.ofSeconds(1))
        .syncDelay(Duration.ofSeconds(20));
  }

  @Test
  void update_unknownZone_refusesAndNothingIsTouched() throws Exception {
    DnsUpdater updater = DnsUpdater.on(route53).zone("ZNONE").record("etcd-1", "10.0.1.13").build();

    assertThat(run().plan(updater).refusals())
        .extracting("code")
        .containsExactly(Code.ZONE_UNKNOWN);
    assertThatThrownBy(() -> run().carryOut(updater))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("There is no hosted zone ZNONE");
    assertThat(served()).contains("10.0.0.11 etcd-1.lab.test");
  }

  @Test
  void update_endpointNeverAnswers_refusesWithinItsLimit() throws Exception {
    aws.faults().silent(true);
    DnsUpdater updater = wanted().callLimit(Duration.ofMillis(500)).build();
    Duration start = clock.elapsed();

    assertThatThrownBy(() -> run().carryOut(updater))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.CLOUD_UNREACHABLE));
    assertThat(clock.elapsed().minus(start)).isLessThan(AwsTestClients.PATIENCE);
    assertThat(served()).contains("10.0.0.11 etcd-1.lab.test");
  }

  @Test
  void update_whatDiffers_isChangedOnceAndServed() throws Exception {
    DnsUpdater updater =
        wanted().record("etcd-0", "10.0.0.10").record("etcd-7.lab.test", "10.0.1.17").build();

    DnsResult first = run().carryOut(updater);
    DnsResult second = run().carryOut(updater);

    assertThat(first.changed())
        .extracting(Change::on, Change::from, Change::to)
        .containsExactly(
            tuple(
                "etcd-1.lab.test A in zone " + aws.zoneId(),
                "10.0.0.11 (TTL 1 s)",
                "10.0.1.13 (TTL 1 s)"),
            tuple("etcd-7.lab.test A in zone " + aws.zoneId(), "absent", "10.0.1.17 (TTL 60 s)"));
    assertThat(second.changed()).isEmpty();
    assertThat(run().plan(updater).satisfied()).isTrue();
    assertThat(served())
        .contains("10.0.1.13 etcd-1.lab.test", "10.0.1.17 etcd-7.lab.test")
        .doesNotContain("10.0.0.11");
  }

  @Test
  void update_editedMeanwhile_failsWithBothValuesAndKeepsTheOther() {
    DnsUpdater updater = wanted().build();
    RunContext run = run();
    Prepared<DnsResult> prepared = updater.prepare(run);
    zone.put(set("etcd-1.lab.test", "A", "10.9.9.9").ttl(60L));

    assertThatThrownBy(() -> prepared.act().apply(run))
        .isInstanceOfSatisfying(
            StepFailedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.CONCURRENT_CHANGE);
              assertThat(e.found()).contains("10.0.0.11", "10.9.9.9");
              assertThat(e.changed()).isEmpty();
              assertThat(e.getCause())
                  .isInstanceOfSatisfying(
                      DnsConflictException.class,
                      typed ->
                          assertThat(typed.conflicts())
                              .containsExactly(
                                  new DnsConflictException.Conflict(
                                      "etcd-1.lab.test A",
                                      "10.0.0.11 (TTL 1 s)",
                                      "10.9.9.9 (TTL 60 s)")));
            });
    assertThat(zone.values("etcd-1.lab.test", "A")).containsExactly("10.9.9.9");
  }

  @Test
  void update_answerLostAndNotRepeated_isConfirmed() {
    try (Route53Client client = AwsTestClients.route53(aws.uri())) {
      aws.faults().loseNextAnswersToChanges(1);
      DnsResult result = run().carryOut(etcd1(client));
      assertThat(result.changed()).hasSize(1);
    }
    assertThat(zone.values("etcd-1.lab.test", "A")).containsExactly("10.0.1.13");
  }

  @Test
  void update_requestLost_isSentAgain() {
    try (Route53Client client = AwsTestClients.route53(aws.uri())) {
      Prepared<DnsResult> prepared = etcd1(client).prepare(run());
      aws.faults().loseNextRequests(1);
      assertThat(prepared.act().apply(run()).changed()).hasSize(1);
    }
    assertThat(zone.values("etcd-1.lab.test", "A")).containsExactly("10.0.1.13");
  }

  @Test
  void update_throttledAndBusy_isDoneAllTheSame() {
    try (Route53Client client = AwsTestClients.route53(aws.uri())) {
      aws.faults().throttleNext(2);
      aws.faults().priorRequestNotComplete(2);
      assertThat(run().carryOut(etcd1(client)).changed()).hasSize(1);
    }
  }

  @Test
  void update_neverInSync_timesOutSayingWhatWasChanged() {
    aws.faults().holdPending(true);
    DnsUpdater updater = wanted().syncLimit(Duration.ofSeconds(10)).build();

    assertThatThrownBy(() -> run().carryOut(updater))
        .isInstanceOfSatisfying(
            TimedOutException.class,
            e -> {
              assertThat(e.waitingFor()).endsWith("in sync");
              assertThat(e.found()).contains("PENDING");
              assertThat(e.changed()).hasSize(1);
            });
  }

  @Test
  void plan_recordsOfOtherKinds_areAllRefusedByName() {
    zone.put(set("w.lab.test", "A", "10.0.0.1").ttl(60L).setIdentifier("one").weight(10L));
    zone.put(set("m.lab.test", "A", "10.0.0.1", "10.0.0.2").ttl(60L));
    Plan plan =
        wanted()
            .record("w", "10.0.1.1")
            .record("m", "10.0.1.2")
            .record("a.other.test", "10.0.1.3")
            .build()
            .plan();

    assertThat(plan.refusals())
        .extracting("found")
        .asString()
        .contains(
            "w.lab.test is of kind weighted",
            "m.lab.test is of kind multi-value",
            "a.other.test is not in zone");
    assertThat(plan.changes()).isEmpty();
  }

  @Test
  void update_nameWithAnAddressOfTheOtherFamily_endsWithATask() {
    run().carryOut(inZone().record("both", "fd00::11").build());

    DnsResult result = run().carryOut(inZone().record("both", "10.0.1.1").build());

    assertThat(result.remaining()).singleElement().asString().contains("AAAA fd00::11");
    assertThat(result.toString()).contains("What remains to do:\n  - Correct or delete");
  }

  @Test
  void update_oldTtl_isWaitedForUpToItsLimit() {
    zone.put(set("short.lab.test", "A", "10.0.0.1").ttl(2L));
    zone.put(set("long.lab.test", "A", "10.0.0.1").ttl(3600L));
    Duration start = clock.elapsed();
    DnsResult waited =
        run().carryOut(inZone().record("short", "10.0.1.1").lost("10.0.0.1").build());
    assertThat(clock.elapsed().minus(start)).isGreaterThan(Duration.ofSeconds(2));
    DnsUpdater notWaiting =
        inZone()
            .record("long", "10.0.1.1")
            .lost("10.0.0.1")
            .oldTtlLimit(Duration.ofSeconds(1))
            .build();

    assertThat(run().plan(notWaiting).warnings()).asString().contains("3600 s", "at most 1 s");
    assertThat(waited.staleUntil().orElseThrow()).isBefore(clock.now());
    assertThat(run().carryOut(notWaiting).staleUntil().orElseThrow())
        .isAfter(clock.now().plusSeconds(3000));
  }

  private DnsUpdaterBuilder wanted() {
    return inZone().record("etcd-1", "10.0.1.13").lost("10.0.0.11");
  }

  private DnsUpdater etcd1(Route53Client client) {
    return DnsUpdater.on(client)
        .zone(aws.zoneId())
        .record("etcd-1", "10.0.1.13")
        .lost("10.0.0.11")
        .build();
  }

  private String served() throws Exception {
    return Files.readString(dir.resolve("zone.hosts"));
  }
}
