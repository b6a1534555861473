package io.clusterrecovery.aws;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.testkit.AwsSimulator;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import io.clusterrecovery.testkit.SkippingClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;

/** Gives each test an internal and an external load balancer in a simulator. */
abstract class SimulatedBalancers {
  static final int PORT = 16443;
  static final String SURVIVOR = "127.0.0.2";
  static final String LOST = "127.0.0.3";
  static final String NEW = "127.0.0.5";

  @TempDir Path dir;
  final SkippingClock clock = new SkippingClock();
  final Masters masters = new Masters();
  AwsSimulator aws;
  ElasticLoadBalancingV2Client elb;
  ElbSetup setup;

  /** Unless overridden, both groups have the lost master and the survivor, which serves. */
  void configure(AwsSimulatorBuilder simulator) throws IOException {
    masters.serve(SURVIVOR, PORT);
    simulator
        .target(SURVIVOR)
        .target(LOST)
        .healthInterval(Duration.ofSeconds(5))
        .drainDelay(Duration.ofSeconds(10));
  }

  @BeforeEach
  final void startSimulator() throws IOException {
    AwsSimulatorBuilder simulator = AwsSimulator.in(dir).clock(clock).port(PORT);
    configure(simulator);
    aws = simulator.start();
    elb = AwsTestClients.elb(aws.uri());
    setup = new ElbSetup(elb, aws);
  }

  @AfterEach
  final void stopSimulator() {
    elb.close();
    aws.close();
    masters.close();
  }

  /** The update that replaces the lost master in the internal group. */
  LoadBalancerUpdaterBuilder wanted() {
    return LoadBalancerUpdater.on(elb)
        .targetGroup(aws.internalTargetGroup())
        .targets(SURVIVOR, NEW)
        .leaving(LOST);
  }

  List<String> targets() {
    return setup.targets(aws.internalTargetGroup());
  }

  RunContext run() {
    return RunContext.builder().clock(clock).build();
  }
}
