package io.clusterrecovery.aws.internal.dns;

import static io.clusterrecovery.aws.ZoneSetup.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsResult;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.aws.SimulatedZone;
import io.clusterrecovery.testkit.AwsCall;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

class DnsRollbackIT extends SimulatedZone {
  @Override
  protected void configure(AwsSimulatorBuilder simulator) {
    simulator
        .record("etcd-0", "10.0.0.10")
        .record("etcd-1", "10.0.0.11")
        .record("etcd-2", "10.0.0.12")
        .syncDelay(Duration.ZERO);
  }

  @Test
  void etcdRecords_newHosts_takeTheLostOnesIndexesAndTheServiceNamesAll() {
    List<ResourceRecordSet> before = zone.records();
    DnsUpdater updater =
        withoutWaiting()
            .etcdRecords("lab.test", "10.0.1.14", "10.0.0.10", "10.0.1.13", "10.0.1.15")
            .lost("10.0.0.11", "10.0.0.12")
            .build();

    DnsResult result = run().carryOut(updater);

    assertThat(zone.values("etcd-0.lab.test", "A")).containsExactly("10.0.0.10");
    assertThat(zone.values("etcd-1.lab.test", "A")).containsExactly("10.0.1.14");
    assertThat(zone.values("etcd-2.lab.test", "A")).containsExactly("10.0.1.13");
    assertThat(zone.values("etcd-3.lab.test", "A")).containsExactly("10.0.1.15");
    assertThat(zone.values("_etcd-server-ssl._tcp.lab.test", "SRV"))
        .hasSize(4)
        .last()
        .isEqualTo("0 10 2380 etcd-3.lab.test");
    assertThat(result.records()).hasSize(5);
    assertThat(updater.update().changed()).isEmpty();

    assertThat(run().plan(updater.undoing(result)).changes()).hasSize(4);
    assertThat(run().carryOut(updater.undoing(result)).changed()).hasSize(4);
    assertThat(zone.records()).isEqualTo(before);
    long changing = changing();
    assertThat(updater.rollback(result).changed()).isEmpty();
    assertThat(changing()).isEqualTo(changing);
  }

  @Test
  void zoneNamed_secondZoneOfThatName_isNotGuessedButTheRunIsUndone() {
    DnsUpdater updater =
        DnsUpdater.on(route53)
            .zoneNamed("Lab.Test.")
            .record("etcd-1", "10.0.1.13")
            .lost("10.0.0.11")
            .build();
    Runbook.Builder book = Runbook.named("names").clock(clock).journal(dir.resolve("journal"));
    book.step("correct DNS", updater);
    book.build().run().orThrow();
    assertThat(zone.values("etcd-1.lab.test", "A")).containsExactly("10.0.1.13");
    route53.createHostedZone(zone -> zone.name("lab.test").callerReference("public"));
    RunHistory history = book.build().history();

    run().carryOut(DnsUpdater.on(route53).zoneNamed("lab.test").undoingRun(history).orElseThrow());

    assertThat(zone.values("etcd-1.lab.test", "A")).containsExactly("10.0.0.11");
    assertThat(DnsUpdater.on(route53).zoneNamed("other.test").undoingRun(history)).isEmpty();
    assertThat(run().plan(updater).refusals())
        .singleElement()
        .asString()
        .contains("ZONE_AMBIGUOUS", "private " + aws.zoneId(), "public ", "Give the id");
  }

  @Test
  void rollback_answerLost_isConfirmed() {
    DnsUpdater updater = withoutWaiting().record("etcd-7", "10.0.1.17").build();
    DnsResult result = run().carryOut(updater);
    aws.faults().loseNextAnswersToChanges(1);

    assertThat(run().carryOut(updater.undoing(result)).changed()).hasSize(1);
    assertThat(zone.values("etcd-7.lab.test", "A")).isEmpty();
  }

  @Test
  void rollback_editedSince_refusesAndLeavesTheEdit() {
    DnsUpdater updater = withoutWaiting().record("etcd-1", "10.0.1.13").lost("10.0.0.11").build();
    DnsResult result = run().carryOut(updater);
    zone.put(set("etcd-1.lab.test", "A", "10.9.9.9").ttl(60L));

    assertThatThrownBy(() -> run().carryOut(updater.undoing(result)))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.CONCURRENT_CHANGE);
              assertThat(e.found()).contains("10.0.1.13", "10.9.9.9");
            });
    assertThat(zone.values("etcd-1.lab.test", "A")).containsExactly("10.9.9.9");
  }

  @Test
  void update_acceptedRouted_keepsPolicyTtlAndIdentifierAndComesBack() {
    putWeighted("one", 10L, "10.0.0.1");
    putWeighted("two", 20L, "10.0.0.2");
    List<ResourceRecordSet> before = zone.records();
    DnsUpdater updater =
        withoutWaiting().record("w", "10.0.1.2").lost("10.0.0.2").acceptRouted("w", "two").build();

    DnsResult result = run().carryOut(updater);

    assertThat(run().plan(updater).forced()).containsExactly("acceptRouted(w, two)");
    assertThat(zone.records())
        .filteredOn(set -> set.name().equals("w.lab.test."))
        .extracting(
            ResourceRecordSet::setIdentifier, ResourceRecordSet::weight, ResourceRecordSet::ttl)
        .containsExactlyInAnyOrder(tuple("one", 10L, 33L), tuple("two", 20L, 33L));
    assertThat(zone.values("w.lab.test", "A")).containsExactlyInAnyOrder("10.0.0.1", "10.0.1.2");
    run().carryOut(updater.undoing(result));
    assertThat(zone.records()).containsExactlyInAnyOrderElementsOf(before);
  }

  @Test
  void update_ipv6BesideIpv4_isARecordOfItsOwn() {
    run()
        .carryOut(
            withoutWaiting()
                .record("etcd-1", "10.0.1.13")
                .lost("10.0.0.11")
                .record("etcd-1", "FD00:0::13")
                .build());

    assertThat(zone.values("etcd-1.lab.test", "AAAA")).containsExactly("fd00::13");
    assertThat(zone.values("etcd-1.lab.test", "A")).containsExactly("10.0.1.13");
  }

  private DnsUpdaterBuilder withoutWaiting() {
    return inZone().oldTtlLimit(Duration.ZERO);
  }

  private void putWeighted(String identifier, long weight, String ip) {
    zone.put(set("w.lab.test", "A", ip).ttl(33L).setIdentifier(identifier).weight(weight));
  }

  private long changing() {
    return aws.calls().stream().filter(AwsCall::changing).count();
  }
}
