package io.clusterrecovery.aws.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.AwsTestClients;
import io.clusterrecovery.aws.DnsResult;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.testkit.AwsCall;
import io.clusterrecovery.testkit.AwsSimulator;
import io.clusterrecovery.testkit.SkippingClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ChangeAction;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

class DnsRollbackIT {
  @TempDir Path dir;
  private final SkippingClock clock = new SkippingClock();
  private AwsSimulator aws;
  private Route53Client route53;

  @BeforeEach
  void start() {
    aws =
        AwsSimulator.in(dir)
            .clock(clock)
            .record("etcd-0", "10.0.0.10")
            .record("etcd-1", "10.0.0.11")
            .record("etcd-2", "10.0.0.12")
            .syncDelay(Duration.ZERO)
            .start();
    route53 = AwsTestClients.retryingRoute53(aws.uri());
  }

  @AfterEach
  void stop() {
    route53.close();
    aws.close();
  }

  @Test
  void etcdRecords_newHosts_takeTheLostOnesIndexesAndTheServiceNamesAll() {
    List<ResourceRecordSet> before = records();
    DnsUpdater updater =
        updater(b -> b.etcdRecords("lab.test", "10.0.1.14", "10.0.0.10", "10.0.1.13", "10.0.1.15"));

    DnsResult result = run().carryOut(updater);

    assertThat(values("etcd-0", "A")).containsExactly("10.0.0.10");
    assertThat(values("etcd-1", "A")).containsExactly("10.0.1.14");
    assertThat(values("etcd-2", "A")).containsExactly("10.0.1.13");
    assertThat(values("etcd-3", "A")).containsExactly("10.0.1.15");
    assertThat(values("_etcd-server-ssl._tcp", "SRV"))
        .hasSize(4)
        .last()
        .isEqualTo("0 10 2380 etcd-3.lab.test");
    assertThat(result.records()).hasSize(5);
    assertThat(updater.update().changed()).isEmpty();

    assertThat(run().plan(updater.undoing(result)).changes()).hasSize(4);
    assertThat(run().carryOut(updater.undoing(result)).changed()).hasSize(4);
    assertThat(records()).isEqualTo(before);
    long changing = changing();
    assertThat(updater.rollback(result).changed()).isEmpty();
    assertThat(changing()).isEqualTo(changing);
  }

  @Test
  void zoneNamed_secondZoneOfThatName_isNotGuessedButTheRunIsUndone() {
    DnsUpdater updater =
        DnsUpdater.on(route53).zoneNamed("Lab.Test.").record("etcd-1", "10.0.1.13").build();
    Runbook.Builder book = Runbook.named("names").clock(clock).journal(dir.resolve("journal"));
    book.step("correct DNS", updater);
    book.build().run().orThrow();
    assertThat(values("etcd-1", "A")).containsExactly("10.0.1.13");
    route53.createHostedZone(zone -> zone.name("lab.test").callerReference("public"));
    RunHistory history = book.build().history();

    run().carryOut(DnsUpdater.on(route53).zoneNamed("lab.test").undoingRun(history).orElseThrow());

    assertThat(values("etcd-1", "A")).containsExactly("10.0.0.11");
    assertThat(DnsUpdater.on(route53).zoneNamed("other.test").undoingRun(history)).isEmpty();
    assertThat(run().plan(updater).refusals())
        .singleElement()
        .asString()
        .contains("ZONE_AMBIGUOUS", "private " + aws.zoneId(), "public ", "Give the id");
  }

  @Test
  void rollback_answerLost_isConfirmed() {
    DnsUpdater updater = updater(b -> b.record("etcd-7", "10.0.1.17"));
    DnsResult result = run().carryOut(updater);
    aws.faults().loseNextAnswersToChanges(1);

    assertThat(run().carryOut(updater.undoing(result)).changed()).hasSize(1);
    assertThat(values("etcd-7", "A")).isEmpty();
  }

  @Test
  void rollback_editedSince_refusesAndLeavesTheEdit() {
    DnsUpdater updater = updater(b -> b.record("etcd-1", "10.0.1.13"));
    DnsResult result = run().carryOut(updater);
    put("etcd-1", "A", b -> b.ttl(60L).resourceRecords(value("10.9.9.9")));

    assertThatThrownBy(() -> run().carryOut(updater.undoing(result)))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.CONCURRENT_CHANGE);
              assertThat(e.found()).contains("10.0.1.13", "10.9.9.9");
            });
    assertThat(values("etcd-1", "A")).containsExactly("10.9.9.9");
  }

  @Test
  void update_acceptedRouted_keepsPolicyTtlAndIdentifierAndComesBack() {
    put("w", "A", b -> weighted(b, "one", 10L, "10.0.0.1"));
    put("w", "A", b -> weighted(b, "two", 20L, "10.0.0.2"));
    List<ResourceRecordSet> before = records();
    DnsUpdater updater = updater(b -> b.record("w", "10.0.1.2").acceptRouted("w", "two"));

    DnsResult result = run().carryOut(updater);

    assertThat(run().plan(updater).forced()).containsExactly("acceptRouted(w, two)");
    assertThat(records())
        .filteredOn(set -> set.name().equals("w.lab.test."))
        .extracting(
            ResourceRecordSet::setIdentifier, ResourceRecordSet::weight, ResourceRecordSet::ttl)
        .containsExactlyInAnyOrder(
            org.assertj.core.groups.Tuple.tuple("one", 10L, 33L),
            org.assertj.core.groups.Tuple.tuple("two", 20L, 33L));
    assertThat(values("w", "A")).containsExactlyInAnyOrder("10.0.0.1", "10.0.1.2");
    run().carryOut(updater.undoing(result));
    assertThat(records()).containsExactlyInAnyOrderElementsOf(before);
  }

  @Test
  void update_ipv6BesideIpv4_isARecordOfItsOwn() {
    run().carryOut(updater(b -> b.record("etcd-1", "10.0.1.13").record("etcd-1", "FD00:0::13")));

    assertThat(values("etcd-1", "AAAA")).containsExactly("fd00::13");
    assertThat(values("etcd-1", "A")).containsExactly("10.0.1.13");
  }

  private DnsUpdater updater(Consumer<DnsUpdaterBuilder> more) {
    DnsUpdaterBuilder builder =
        DnsUpdater.on(route53).zone(aws.zoneId()).oldTtlLimit(Duration.ZERO);
    more.accept(builder);
    return builder.build();
  }

  private static ResourceRecordSet.Builder weighted(
      ResourceRecordSet.Builder set, String identifier, long weight, String ip) {
    return set.ttl(33L).setIdentifier(identifier).weight(weight).resourceRecords(value(ip));
  }

  private List<ResourceRecordSet> records() {
    return route53.listResourceRecordSets(r -> r.hostedZoneId(aws.zoneId())).resourceRecordSets();
  }

  private List<String> values(String name, String type) {
    return records().stream()
        .filter(s -> s.name().equals(name + ".lab.test.") && s.typeAsString().equals(type))
        .flatMap(s -> s.resourceRecords().stream())
        .map(ResourceRecord::value)
        .toList();
  }

  private void put(String name, String type, Consumer<ResourceRecordSet.Builder> more) {
    ResourceRecordSet.Builder set =
        ResourceRecordSet.builder().name(name + ".lab.test.").type(type);
    more.accept(set);
    Change change =
        Change.builder().action(ChangeAction.UPSERT).resourceRecordSet(set.build()).build();
    route53.changeResourceRecordSets(
        r -> r.hostedZoneId(aws.zoneId()).changeBatch(b -> b.changes(List.of(change))));
  }

  private long changing() {
    return aws.calls().stream().filter(AwsCall::changing).count();
  }

  private static ResourceRecord value(String ip) {
    return ResourceRecord.builder().value(ip).build();
  }

  private RunContext run() {
    return RunContext.builder().clock(clock).build();
  }
}
