package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetGroupAttribute;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetTypeEnum;

/** An update succeeds plainly only if each wanted target gets traffic, or can get it. */
class LoadBalancerGoalIT extends SimulatedBalancers {
  @Override
  void configure(AwsSimulatorBuilder simulator) throws IOException {
    super.configure(simulator);
    masters.serve(NEW, PORT);
    simulator.drainDelay(Duration.ofSeconds(3));
  }

  @Test
  void update_groupForIgnitionOnTheSameBalancer_isNamedUntilItIsUpdatedToo() {
    String ignition = setup.group("ignition", TargetTypeEnum.IP, 22623, PORT);
    setup.register(ignition, LOST, PORT);

    assertThat(run().carryOut(internal().targets(SURVIVOR, NEW).build()).remaining())
        .singleElement()
        .asString()
        .contains("ignition", LOST);
    assertThat(
            run()
                .carryOut(internal().targetGroup(ignition).targets(SURVIVOR, NEW).build())
                .remaining())
        .isEmpty();
  }

  @Test
  void update_targetInAZoneThatTheBalancerLacks_failsAtOnceAndThenRefuses() {
    LoadBalancerUpdater updater =
        internal().targets(SURVIVOR, NEW).availabilityZone("us-east-1c").build();

    RecoveryException failure =
        catchThrowableOfType(RecoveryException.class, () -> run().carryOut(updater));

    assertThat(failure.code()).isEqualTo(Code.TARGET_INVALID);
    assertThat(failure.found()).contains(NEW, "Availability Zone that is not enabled");
    assertThat(run().plan(updater).refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.TARGET_INVALID);
    assertThat(setup.targets(aws.internalTargetGroup())).contains(LOST + ":" + PORT);
  }

  @Test
  void update_delayLongerThanTheLimit_warnsAndDoesNotWait() {
    run().carryOut(internal().targets(SURVIVOR, NEW).build());
    setAttribute("deregistration_delay.timeout_seconds", "900");
    LoadBalancerUpdater updater =
        LoadBalancerUpdater.on(elb)
            .targetGroupNamed("internal")
            .targets(SURVIVOR)
            .leaving(NEW)
            .build();

    assertThat(run().plan(updater).warnings())
        .singleElement()
        .asString()
        .contains("deregistration delay of 900 s");
    assertThat(run().carryOut(updater).changed()).hasSize(1);
  }

  @Test
  void plan_onlyTargetCannotReachItself_warnsUntilTheAttributeIsOff() {
    LoadBalancerUpdater updater = internal().targets(SURVIVOR).build();

    setAttribute("preserve_client_ip.enabled", "true");
    assertThat(run().plan(updater).warnings()).singleElement().asString().contains("hairpinning");
    setAttribute("preserve_client_ip.enabled", "false");
    assertThat(run().plan(updater).warnings()).isEmpty();
  }

  @Test
  void update_addressesInsideAndOutsideTheVpc_getTheirOwnZonesAsAdvised() {
    LoadBalancerUpdaterBuilder updater =
        internal().targets("192.168.0.10", "10.0.1.13").registerOnly();

    RecoveryException failure =
        catchThrowableOfType(RecoveryException.class, () -> run().carryOut(updater.build()));
    run().carryOut(updater.availabilityZone("all").build());

    assertThat(failure.code()).isEqualTo(Code.TARGET_INVALID);
    assertThat(failure.next()).contains("availabilityZone(\"all\")");
    assertThat(
            elb.describeTargetHealth(r -> r.targetGroupArn(aws.internalTargetGroup()))
                .targetHealthDescriptions())
        .extracting(seen -> seen.target().id() + " " + seen.target().availabilityZone())
        .contains("192.168.0.10 all", "10.0.1.13 us-east-1a");
  }

  @Test
  void port_groupOfInstances_findsThemAsAdvised() {
    String group = setup.group("by-instance", TargetTypeEnum.INSTANCE, 7443, PORT);
    try (Ec2Client ec2 = AwsTestClients.ec2(aws.uri())) {
      Ec2Setup instances = new Ec2Setup(ec2);
      String subnet =
          elb.describeLoadBalancers().loadBalancers().get(0).availabilityZones().get(0).subnetId();
      instances.instance(instances.subnet("10.0.0.0/16"), "10.0.1.13");
      String id = instances.instance(subnet, "10.0.1.13");
      LoadBalancerUpdaterBuilder builder =
          LoadBalancerUpdater.on(elb).targetGroup(group).registerOnly();

      Plan without = run().plan(builder.asPort().serving(List.of("10.0.1.13"), List.of()));
      TargetPool pool = builder.instancesFrom(Ec2Witness.of(ec2)).asPort();
      run().carryOut(pool.serving(List.of("10.0.1.13"), List.of("10.0.1.11")));

      assertThat(without.refusals().get(0).next()).contains("instancesFrom(…)");
      assertThat(setup.targets(group)).containsExactly(id + ":" + PORT);
      assertThat(run().plan(pool.serving(List.of("10.0.1.14"), List.of())).refusals())
          .extracting(Refusal::code)
          .containsExactly(Code.TARGET_INVALID);
    }
  }

  private void setAttribute(String key, String value) {
    TargetGroupAttribute attribute = TargetGroupAttribute.builder().key(key).value(value).build();
    elb.modifyTargetGroupAttributes(
        r -> r.targetGroupArn(aws.internalTargetGroup()).attributes(attribute));
  }

  private LoadBalancerUpdaterBuilder internal() {
    return LoadBalancerUpdater.on(elb).targetGroupNamed("internal").leaving(LOST);
  }
}
