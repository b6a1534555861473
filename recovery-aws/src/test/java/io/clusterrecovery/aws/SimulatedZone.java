package io.clusterrecovery.aws;

import io.clusterrecovery.RunContext;
import io.clusterrecovery.testkit.AwsSimulator;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import io.clusterrecovery.testkit.SkippingClock;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.route53.Route53Client;

/** Gives each test a simulated zone, and a client that would repeat calls by itself. */
public abstract class SimulatedZone {
  @TempDir protected Path dir;
  protected final SkippingClock clock = new SkippingClock();
  protected AwsSimulator aws;
  protected Route53Client route53;
  protected ZoneSetup zone;

  /** Sets the records and the delays. */
  protected abstract void configure(AwsSimulatorBuilder simulator);

  @BeforeEach
  protected final void startSimulator() {
    AwsSimulatorBuilder simulator = AwsSimulator.in(dir).clock(clock);
    configure(simulator);
    aws = simulator.start();
    route53 = AwsTestClients.retryingRoute53(aws.uri());
    zone = new ZoneSetup(route53, aws.zoneId());
  }

  @AfterEach
  protected final void stopSimulator() {
    route53.close();
    aws.close();
  }

  protected DnsUpdaterBuilder inZone() {
    return DnsUpdater.on(route53).zone(aws.zoneId());
  }

  protected RunContext run() {
    return RunContext.builder().clock(clock).build();
  }
}
