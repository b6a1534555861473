package io.clusterrecovery.aws;

import static io.clusterrecovery.aws.ZoneSetup.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/** An update succeeds plainly only if nothing in the zone that answers leads to a lost host. */
class DnsGoalIT extends SimulatedZone {
  private static final String SURVIVOR = "10.0.0.10";
  private static final String LOST = "10.0.0.11";
  private static final String ALSO_LOST = "10.0.0.12";
  private static final String NEW = "10.0.1.13";
  private static final String SERVICE = "_etcd-server-ssl._tcp.lab.test";

  @Override
  protected void configure(AwsSimulatorBuilder simulator) {
    simulator.record("etcd-0", SURVIVOR).record("etcd-1", LOST).record("etcd-2", ALSO_LOST);
  }

  @Test
  void replace_addressInSeveralRecords_changesOnlyThatValueAndCanBeRolledBack() {
    zone.put(set("api.lab.test", "A", SURVIVOR, LOST, ALSO_LOST));
    DnsUpdater updater = inZone().replace(LOST, NEW).build();

    DnsResult result = run().carryOut(updater);

    assertThat(zone.values("api.lab.test", "A")).containsExactly(SURVIVOR, NEW, ALSO_LOST);
    assertThat(zone.values("etcd-1.lab.test", "A")).containsExactly(NEW);
    assertThat(result.remaining()).isEmpty();
    assertThat(run().plan(updater).satisfied()).isTrue();
    assertThat(run().carryOut(updater.undoing(result)).remaining()).isEmpty();
    assertThat(zone.values("api.lab.test", "A")).containsExactly(SURVIVOR, LOST, ALSO_LOST);
  }

  @Test
  void record_nameWithAllMasters_isRefusedWithAdviceThatWorks() {
    zone.put(set("api.lab.test", "A", SURVIVOR, LOST));

    assertThat(run().plan(inZone().lost(LOST).record("api", NEW).build()).refusals())
        .isNotEmpty()
        .allMatch(refusal -> refusal.next().contains("replace(lostAddress, newAddress)"));
    run().carryOut(inZone().lost(LOST).replace(LOST, NEW).build());

    assertThat(zone.values("api.lab.test", "A")).containsExactly(SURVIVOR, NEW);
  }

  @Test
  void port_lostMasterWithoutSuccessor_isNamedWhereverItStands() {
    zone.put(set("api.lab.test", "A", SURVIVOR, ALSO_LOST));
    RecoveryStep<?> step = inZone().asPort().replacing(Map.of(LOST, NEW), List.of(LOST, ALSO_LOST));

    List<String> planned = run().plan(step).remaining();

    assertThat(((DnsResult) run().carryOut(step)).remaining())
        .isEqualTo(planned)
        .satisfiesExactly(
            task -> assertThat(task).contains("api.lab.test A", ALSO_LOST),
            task -> assertThat(task).contains("etcd-2.lab.test A"),
            task -> assertThat(task).contains("etcd-2.lab.test out of the service record"));
  }

  @Test
  void etcdRecords_fewerMembersThanBefore_listsOnlyTheMembers() {
    run().carryOut(inZone().lost(LOST, ALSO_LOST).etcdRecords("lab.test", SURVIVOR, NEW).build());

    assertThat(zone.values(SERVICE, "SRV"))
        .containsExactly("0 10 2380 etcd-0.lab.test", "0 10 2380 etcd-1.lab.test");
  }

  @Test
  void etcdRecords_survivorForgotten_staysInTheServiceRecord() {
    DnsResult result =
        run().carryOut(inZone().lost(LOST, ALSO_LOST).etcdRecords("lab.test", NEW).build());

    assertThat(zone.values(SERVICE, "SRV")).contains("0 10 2380 etcd-0.lab.test");
    assertThat(result.remaining()).anyMatch(task -> task.contains("etcd-0.lab.test"));
  }

  @Test
  void replace_addressesInTheWrongOrder_isWarnedOf() {
    assertThat(run().plan(inZone().replace(NEW, LOST).build()).warnings())
        .anyMatch(warning -> warning.contains("No record has the lost address " + NEW));
  }

  @Test
  void record_addressThatIsLost_isWarnedOf() {
    assertThat(
            run()
                .plan(inZone().lost(LOST, ALSO_LOST).record("etcd-1", ALSO_LOST).build())
                .warnings())
        .anyMatch(warning -> warning.contains("gets the lost address " + ALSO_LOST));
  }

  @Test
  void replace_twoMembersAtOneAddress_leavesATask() {
    assertThat(run().carryOut(inZone().replace(LOST, SURVIVOR).build()).remaining())
        .singleElement()
        .asString()
        .contains("etcd-0.lab.test, etcd-1.lab.test", SURVIVOR);
  }

  @Test
  void replace_recordWithAHealthCheck_leavesATaskUntilTheCheckIsMoved() {
    String check = zone.putChecked("api.lab.test", "master-1", LOST);
    DnsUpdater updater = inZone().replace(LOST, NEW).build();

    assertThat(run().carryOut(updater).remaining())
        .singleElement()
        .asString()
        .contains(check, LOST);
    route53.updateHealthCheck(r -> r.healthCheckId(check).ipAddress(NEW));

    assertThat(run().carryOut(updater).remaining()).isEmpty();
  }

  @Test
  void record_anotherZoneAnswers_isRefusedOrLeftAsATask() {
    zone.put(set("far.lab.test", "NS", "ns.example.net."));
    String inner =
        route53
            .createHostedZone(r ->
                r.name("kube.lab.test")
                    .callerReference("inner")
                    .hostedZoneConfig(c -> c.privateZone(true))
                    .vpc(route53.getHostedZone(z -> z.id(aws.zoneId())).vpCs().get(0)))
            .hostedZone()
            .id();

    assertThat(run().plan(inZone().record("api.far.lab.test", NEW).build()).refusals())
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.next()).isEqualTo("Use the zone far.lab.test."));
    assertThat(run().carryOut(inZone().record("api.kube.lab.test", NEW).build()).remaining())
        .singleElement()
        .asString()
        .contains(inner.replace("/hostedzone/", ""));
  }

  @Test
  void record_replacesAnAlias_waitsForTheTtlOfTheLoadBalancer() {
    zone.put(
        ResourceRecordSet.builder()
            .name("api.lab.test.")
            .type("A")
            .aliasTarget(
                t -> t.dnsName("lb.example.net.").hostedZoneId("Z2").evaluateTargetHealth(false)));
    Instant before = clock.now();

    DnsResult result = run().carryOut(inZone().acceptAlias("api").record("api", SURVIVOR).build());

    assertThat(result.staleUntil().orElseThrow()).isAfterOrEqualTo(before.plusSeconds(60));
  }
}
