package io.clusterrecovery.aws.internal.dns;

import static io.clusterrecovery.aws.ZoneSetup.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.aws.SimulatedZone;
import io.clusterrecovery.aws.ZoneSetup;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;
import software.amazon.awssdk.services.route53.model.VPC;

class DnsZoneIT extends SimulatedZone {
  @Override
  protected void configure(AwsSimulatorBuilder simulator) {
    simulator.record("etcd-1", "10.0.0.11").syncDelay(Duration.ZERO);
  }

  @BeforeEach
  void addPublicZone() {
    route53.createHostedZone(r -> r.name("lab.test").callerReference("public"));
  }

  @Test
  void privateZone_besideAPublicOneOfThatName_isFound() {
    assertThat(plan(on().privateZone("lab.test")).target()).contains(aws.zoneId());
    assertThat(plan(on().privateZone("Lab.Test.")).changes()).hasSize(1);
  }

  @Test
  void publicZone_isFoundAndAcceptedByItsName() {
    Plan plan = plan(on().publicZone("lab.test"));

    assertThat(plan.target()).doesNotContain(aws.zoneId());
    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.forced()).containsExactly("acceptPublicZone");
  }

  @Test
  void privateZone_moreThanOneFits_isRefusedNamingThemUnlessTheVpcTells() {
    String other =
        route53
            .createHostedZone(r ->
                r.name("lab.test")
                    .callerReference("second")
                    .hostedZoneConfig(c -> c.privateZone(true).comment("the other one"))
                    .vpc(VPC.builder().vpcId("vpc-2").vpcRegion("us-east-1").build()))
            .hostedZone()
            .id()
            .replace("/hostedzone/", "");
    Plan plan = plan(on().privateZone("lab.test"));

    assertThat(plan.refusals()).extracting("code").containsExactly(Code.ZONE_AMBIGUOUS);
    assertThat(plan.refusals().get(0).found())
        .contains(aws.zoneId(), other + " (the other one)")
        .doesNotContain("public");
    assertThat(plan(on().privateZone("lab.test", "vpc-2")).target()).contains(other);
  }

  @Test
  void privateZone_noneFits_isRefusedNamingWhatThereIs() {
    Plan otherVpc = plan(on().privateZone("lab.test", "vpc-9"));
    Plan otherName = plan(on().privateZone("other.test"));

    assertThat(otherVpc.refusals()).extracting("code").containsExactly(Code.ZONE_UNKNOWN);
    assertThat(otherVpc.refusals().get(0).found())
        .contains("private zone lab.test of vpc-9", aws.zoneId());
    assertThat(otherName.refusals().get(0).found()).contains("no zone with this name exists");
  }

  @Test
  void publicZoneByItsId_refusedAndTheAdviceFollowed_isUpdated() {
    String id =
        route53.listHostedZones().hostedZones().stream()
            .filter(each -> !each.config().privateZone())
            .findFirst()
            .orElseThrow()
            .id();

    follow(id, UnaryOperator.identity(), "acceptPublicZone()", DnsUpdaterBuilder::acceptPublicZone);
  }

  @Test
  void recordOfAHostThatIsNotLost_refusedAndTheAdviceFollowed_isUpdated() {
    follow(
        aws.zoneId(),
        updater -> updater.lost("10.0.0.99"),
        "acceptForeign(\"etcd-1.lab.test\")",
        updater -> updater.acceptForeign("etcd-1.lab.test"));
  }

  @Test
  void recordWithTwoAddresses_refusedAndTheAdviceFollowed_isUpdated() {
    zone.put(set("etcd-1.lab.test", "A", "10.0.0.11", "10.0.0.12").ttl(60L));

    follow(
        aws.zoneId(),
        UnaryOperator.identity(),
        "acceptSeveralValues(\"etcd-1.lab.test\")",
        updater -> updater.acceptSeveralValues("etcd-1.lab.test"));
  }

  @Test
  void alias_refusedAndTheAdviceFollowed_isUpdated() {
    zone.put(
        ResourceRecordSet.builder()
            .name("etcd-1.lab.test.")
            .type("A")
            .aliasTarget(alias ->
                alias.hostedZoneId("Z2").dnsName("nlb.example.com.").evaluateTargetHealth(false)));

    follow(
        aws.zoneId(),
        UnaryOperator.identity(),
        "acceptAlias(\"etcd-1.lab.test\")",
        updater -> updater.acceptAlias("etcd-1.lab.test"));
  }

  private void follow(
      String zoneId,
      UnaryOperator<DnsUpdaterBuilder> given,
      String advice,
      UnaryOperator<DnsUpdaterBuilder> followed) {
    DnsUpdaterBuilder updater = given.apply(on().zone(zoneId).record("etcd-1", "10.0.1.13"));
    assertThat(run().plan(updater.build()).refusals())
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.next()).contains(advice));

    run().carryOut(followed.apply(updater).build());

    assertThat(new ZoneSetup(route53, zoneId).values("etcd-1.lab.test", "A"))
        .containsExactly("10.0.1.13");
  }

  private DnsUpdaterBuilder on() {
    return DnsUpdater.on(route53);
  }

  private Plan plan(DnsUpdaterBuilder builder) {
    return run().plan(builder.record("etcd-1", "10.0.1.13").build());
  }
}
