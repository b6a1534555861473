package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.testkit.AwsCall;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.elasticloadbalancingv2.model.TargetTypeEnum;

/** The testimony of target groups' health checks about masters. */
class LoadBalancerWitnessIT extends SimulatedBalancers {
  private static final Master SERVING = new Master("master-1", "127.0.0.2");
  private static final Master FAILING = new Master("master-2", "127.0.0.3");
  private static final Master STRANGER = new Master("master-3", "127.0.0.4");
  private static final String SERVING_ID = "i-00000000000000002";

  private LoadBalancerWitness witness;

  @Override
  void configure(AwsSimulatorBuilder simulator) throws IOException {
    masters.serve(SERVING.address(), PORT);
    simulator
        .internalTarget(SERVING.address())
        .internalTarget(FAILING.address())
        .instance(SERVING_ID, SERVING.address());
  }

  @BeforeEach
  void createWitness() throws InterruptedException {
    witness = LoadBalancerWitness.of(elb);
    awaitChecks();
  }

  @Test
  void of_eachMaster_isOnOnlyWhereItsTargetIsHealthy() {
    LoadBalancerWitness internal = witness.loadBalancer("lab-internal", PORT);

    assertThat(internal.of(SERVING))
        .hasToString(
            "Elastic Load Balancing: on (target 127.0.0.2:16443 is healthy in target group"
                + " internal)");
    assertThat(internal.of(FAILING))
        .hasToString(
            "Elastic Load Balancing: unknown (target 127.0.0.3:16443 is unhealthy"
                + " (Target.FailedHealthChecks) in target group internal)");
    assertThat(internal.of(STRANGER).detail())
        .isEqualTo("master-3 at 127.0.0.4 is not registered in target group internal");
    assertThat(aws.calls()).noneMatch(AwsCall::changing);
  }

  @Test
  void of_groupsThatDoNotExist_doNotHideTheHealthyTarget() {
    LoadBalancerWitness misspelt =
        witness.targetGroupNamed("nobody").loadBalancer("none", PORT).targetGroupNamed("external");

    assertThat(misspelt.targetGroupNamed("internal").of(SERVING).state())
        .isEqualTo(Testimony.State.ON);
    assertThat(misspelt.of(SERVING).state()).isEqualTo(Testimony.State.UNKNOWN);
    assertThat(misspelt.of(SERVING).detail())
        .contains(
            "There is no target group nobody.",
            "There is no load balancer none.",
            "; master-1 at 127.0.0.2 is not registered in target group external");
  }

  @Test
  void of_groupOfInstances_needsTheHostsInstance() throws Exception {
    String group = setup.group("api-nodes", TargetTypeEnum.INSTANCE, 7443, PORT);
    setup.register(group, SERVING_ID, PORT);
    awaitChecks();
    LoadBalancerWitness nodes = witness.targetGroup(group);
    FakeEc2 ec2 = new FakeEc2().page(FakeEc2.running(SERVING_ID, SERVING.address()));

    assertThat(nodes.of(SERVING).state()).isEqualTo(Testimony.State.UNKNOWN);
    assertThat(nodes.of(SERVING).detail()).contains("api-nodes", "instancesFrom(…)");
    assertThat(nodes.instancesFrom(Ec2Witness.of(ec2)).of(SERVING).state())
        .isEqualTo(Testimony.State.ON);
    assertThat(
            nodes
                .instancesFrom(Ec2Witness.of(ec2).instance("master-1", SERVING_ID))
                .of(SERVING)
                .state())
        .isEqualTo(Testimony.State.ON);
  }

  @Test
  void of_credentialsExpired_isUnknownAndSaysWhatToDo() {
    aws.faults().credentialsExpired(true);

    Testimony said = witness.targetGroupNamed("internal").of(SERVING);

    assertThat(said.state()).isEqualTo(Testimony.State.UNKNOWN);
    assertThat(said.detail()).contains("ExpiredToken", "Get new credentials");
  }

  @Test
  void of_clientThatStartsSlowly_stillSeesTheHealthyTarget() {
    try (ElasticLoadBalancingV2Client slow =
        AwsTestClients.slowlyStartingElb(aws.uri(), Duration.ofSeconds(6))) {
      Testimony said = LoadBalancerWitness.of(slow).targetGroupNamed("internal").of(SERVING);

      assertThat(said.state()).as(said.detail()).isEqualTo(Testimony.State.ON);
    }
  }

  @Test
  void of_noGroupGiven_saysWhatIsMissing() {
    assertThatThrownBy(() -> witness.of(SERVING))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageStartingWith("no target group was given");
  }

  private void awaitChecks() throws InterruptedException {
    clock.pause(Duration.ofSeconds(5));
  }
}
