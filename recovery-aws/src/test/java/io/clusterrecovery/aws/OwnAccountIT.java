package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Event;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.testkit.AwsSimulator;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetDescription;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetHealthStateEnum;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.Change;
import software.amazon.awssdk.services.route53.model.ResourceRecordSet;

/**
 * Tries both AWS operations, and prints how long each wait took. It uses your own account if you
 * name a scratch zone and target group, as docs/own-account.md says, and otherwise the simulator.
 * It changes only a record and targets that it has made, and removes them.
 */
class OwnAccountIT {
  private static final List<String> SETTINGS =
      List.of("scratch.zone", "scratch.targetGroup", "scratch.oldTarget", "scratch.newTarget");

  // For documentation only (RFC 5737).
  private static final String OLD_ADDRESS = "192.0.2.1";
  private static final String NEW_ADDRESS = "192.0.2.2";

  @TempDir Path dir;

  private final RunContext run = RunContext.builder().listener(OwnAccountIT::printDelay).build();

  @Test
  void update_scratchRecordAndTargets_replacesBothAndLeavesNothing() throws IOException {
    if (SETTINGS.stream().allMatch(name -> System.getProperty(name) == null)) {
      trySimulator();
      return;
    }
    List<String> given = SETTINGS.stream().map(name -> System.getProperty(name, "")).toList();
    assertThat(given).as("the values of %s", SETTINGS).doesNotContain("");
    try (AwsClients aws = AwsClients.fromEnvironment().build()) {
      tryBalancer(aws.loadBalancing(), given.get(1), given.get(2), given.get(3));
      tryDns(aws.route53(), given.get(0));
    }
  }

  private void trySimulator() throws IOException {
    System.out.println("No scratch zone and target group are named, so this uses the simulator.");
    try (Masters masters = new Masters();
        AwsSimulator aws =
            AwsSimulator.in(dir)
                .port(16443)
                .syncDelay(Duration.ofSeconds(1))
                .healthInterval(Duration.ofSeconds(1))
                .drainDelay(Duration.ofSeconds(1))
                .start();
        Route53Client route53 = AwsTestClients.route53(aws.uri());
        ElasticLoadBalancingV2Client elb = AwsTestClients.elb(aws.uri())) {
      masters.serve("127.0.0.5", 16443);
      tryBalancer(elb, aws.internalTargetGroup(), "127.0.0.3", "127.0.0.5");
      tryDns(route53, aws.zoneId());
    }
  }

  private void tryDns(Route53Client route53, String zoneId) {
    ZoneSetup zone = new ZoneSetup(route53, zoneId);
    String label = "recovery-trial-" + UUID.randomUUID();
    String name =
        label
            + "."
            + route53.getHostedZone(r -> r.id(zoneId)).hostedZone().name().replaceFirst("\\.$", "");
    try {
      zone.put(ZoneSetup.set(name, "A", OLD_ADDRESS));

      run.carryOut(
          DnsUpdater.on(route53).zone(zoneId).record(label, NEW_ADDRESS).lost(OLD_ADDRESS).build());

      assertThat(records(zone, name).flatMap(set -> set.resourceRecords().stream()))
          .extracting(record -> record.value())
          .containsExactly(NEW_ADDRESS);
    } finally {
      records(zone, name)
          .map(set -> Change.builder().action("DELETE").resourceRecordSet(set).build())
          .forEach(deletion ->
              route53.changeResourceRecordSets(
                  r -> r.hostedZoneId(zoneId).changeBatch(batch -> batch.changes(deletion))));
    }
    assertThat(records(zone, name)).isEmpty();
  }

  private static Stream<ResourceRecordSet> records(ZoneSetup zone, String name) {
    return zone
        .route53()
        .listResourceRecordSets(r -> r.hostedZoneId(zone.id()).startRecordName(name + "."))
        .resourceRecordSets()
        .stream()
        .filter(set -> set.name().equals(name + "."));
  }

  private void tryBalancer(
      ElasticLoadBalancingV2Client elb, String group, String old, String fresh) {
    assertThat(targets(elb, group)).as("the scratch group must have no targets").isEmpty();
    try {
      elb.registerTargets(r -> r.targetGroupArn(group).targets(target(old)));

      run.carryOut(
          LoadBalancerUpdater.on(elb).targetGroup(group).targets(fresh).leaving(old).build());

      assertThat(targets(elb, group)).containsExactly(fresh);
    } finally {
      targets(elb, group).stream()
          .filter(List.of(old, fresh)::contains)
          .forEach(own -> elb.deregisterTargets(r -> r.targetGroupArn(group).targets(target(own))));
    }
    assertThat(targets(elb, group)).isEmpty();
  }

  private static TargetDescription target(String id) {
    return TargetDescription.builder().id(id).build();
  }

  private static List<String> targets(ElasticLoadBalancingV2Client elb, String group) {
    return elb
        .describeTargetHealth(r -> r.targetGroupArn(group))
        .targetHealthDescriptions()
        .stream()
        .filter(one -> one.targetHealth().state() != TargetHealthStateEnum.DRAINING)
        .map(one -> one.target().id())
        .toList();
  }

  private static void printDelay(Event event) {
    if (event instanceof Event.WaitFinished wait) {
      System.out.printf("%6.1f s  %s%n", wait.took().toMillis() / 1000.0, wait.awaited());
    }
  }
}
