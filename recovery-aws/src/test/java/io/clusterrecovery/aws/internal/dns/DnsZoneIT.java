package io.clusterrecovery.aws.internal.dns;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.AwsTestClients;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.testkit.AwsSimulator;
import io.clusterrecovery.testkit.SkippingClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ResourceRecord;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;
import software.amazon.awssdk.services.route53.model.VPC;

class DnsZoneIT {
  @TempDir Path dir;
  private final SkippingClock clock = new SkippingClock();
  private AwsSimulator aws;
  private Route53Client route53;

  @BeforeEach
  void start() {
    aws =
        AwsSimulator.in(dir)
            .clock(clock)
            .record("etcd-1", "10.0.0.11")
            .syncDelay(Duration.ZERO)
            .start();
    route53 = AwsTestClients.retryingRoute53(aws.uri());
    route53.createHostedZone(r -> r.name("lab.test").callerReference("public"));
  }

  @AfterEach
  void stop() {
    route53.close();
    aws.close();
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
    String zone =
        route53.listHostedZones().hostedZones().stream()
            .filter(each -> !each.config().privateZone())
            .findFirst()
            .orElseThrow()
            .id();

    follow(
        zone, UnaryOperator.identity(), "acceptPublicZone()", DnsUpdaterBuilder::acceptPublicZone);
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
    put(set -> set.ttl(60L).resourceRecords(value("10.0.0.11"), value("10.0.0.12")));

    follow(
        aws.zoneId(),
        UnaryOperator.identity(),
        "acceptSeveralValues(\"etcd-1.lab.test\")",
        updater -> updater.acceptSeveralValues("etcd-1.lab.test"));
  }

  @Test
  void alias_refusedAndTheAdviceFollowed_isUpdated() {
    put(set ->
        set.aliasTarget(alias ->
            alias.hostedZoneId("Z2").dnsName("nlb.example.com.").evaluateTargetHealth(false)));

    follow(
        aws.zoneId(),
        UnaryOperator.identity(),
        "acceptAlias(\"etcd-1.lab.test\")",
        updater -> updater.acceptAlias("etcd-1.lab.test"));
  }

  private void put(UnaryOperator<ResourceRecordSet.Builder> content) {
    ResourceRecordSet set =
        content.apply(ResourceRecordSet.builder().name("etcd-1.lab.test.").type("A")).build();
    Change upsert = Change.builder().action("UPSERT").resourceRecordSet(set).build();
    route53.changeResourceRecordSets(
        request -> request.hostedZoneId(aws.zoneId()).changeBatch(batch -> batch.changes(upsert)));
  }

  private static ResourceRecord value(String address) {
    return ResourceRecord.builder().value(address).build();
  }

  private void follow(
      String zone,
      UnaryOperator<DnsUpdaterBuilder> given,
      String advice,
      UnaryOperator<DnsUpdaterBuilder> followed) {
    DnsUpdaterBuilder updater = given.apply(on().zone(zone).record("etcd-1", "10.0.1.13"));
    assertThat(run().plan(updater.build()).refusals())
        .singleElement()
        .satisfies(refusal -> assertThat(refusal.next()).contains(advice));

    run().carryOut(followed.apply(updater).build());

    assertThat(route53.listResourceRecordSets(r -> r.hostedZoneId(zone)).resourceRecordSets())
        .filteredOn(set -> set.name().equals("etcd-1.lab.test."))
        .flatExtracting(ResourceRecordSet::resourceRecords)
        .extracting(ResourceRecord::value)
        .containsExactly("10.0.1.13");
  }

  private DnsUpdaterBuilder on() {
    return DnsUpdater.on(route53);
  }

  private Plan plan(DnsUpdaterBuilder builder) {
    return run().plan(builder.record("etcd-1", "10.0.1.13").build());
  }

  private RunContext run() {
    return RunContext.builder().clock(clock).build();
  }
}
