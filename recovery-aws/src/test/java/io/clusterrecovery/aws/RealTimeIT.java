package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Event;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.testkit.AwsSimulator;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import io.clusterrecovery.testkit.SkippingClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * The other tests let a simulator and its run go by a clock that skips pauses. Here the same
 * recovery goes by the machine's time too, and has to wait for the same things, as long.
 */
class RealTimeIT {
  private static final int PORT = 16443;
  private static final String SURVIVOR = "127.0.0.2";
  private static final String LOST = "127.0.0.3";
  private static final String NEW = "127.0.0.5";

  private static final Duration SYNC = Duration.ofSeconds(3);
  private static final Duration TTL = Duration.ofSeconds(3);
  private static final Duration HEALTH = Duration.ofSeconds(2);
  private static final Duration DRAIN = Duration.ofSeconds(3);
  // The first of the two health checks may come right after the registration.
  private static final Duration DELAYS = SYNC.plus(TTL).plus(HEALTH).plus(DRAIN);

  @TempDir Path dir;

  /** A recovery's events, its time, and the pauses in that time. */
  private record Course(List<String> events, Duration took, Duration paused) {}

  @Test
  void updates_inRealTimeAndWithPausesSkipped_goAlike() throws IOException {
    Course real = course(Optional.empty());
    Course skipped = course(Optional.of(new SkippingClock()));

    assertThat(skipped.events()).isEqualTo(real.events());
    assertThat(real.events())
        .contains(
            "DONE Route 53 change in sync",
            "DONE DNS resolvers to drop the old answers from their caches",
            "DONE targets of internal healthy",
            "DONE old targets of internal drained");
    // A machine that is busy makes a recovery take longer, but never pause more.
    assertThat(List.of(real, skipped))
        .allSatisfy(course -> {
          assertThat(course.took()).isGreaterThanOrEqualTo(DELAYS);
          assertThat(course.paused()).isLessThan(DELAYS.multipliedBy(3));
        });
  }

  private Course course(Optional<SkippingClock> skipping) throws IOException {
    Pauses clock = new Pauses(skipping.<Clock>map(each -> each).orElse(Clock.system()));
    List<String> events = new ArrayList<>();
    RunContext run =
        RunContext.builder()
            .clock(clock)
            .listener(event -> told(event).ifPresent(events::add))
            .build();
    try (Masters masters = new Masters();
        AwsSimulator aws = simulator(skipping);
        Route53Client route53 = AwsTestClients.route53(aws.uri());
        ElasticLoadBalancingV2Client elb = AwsTestClients.elb(aws.uri())) {
      masters.serve(SURVIVOR, PORT);
      masters.serve(NEW, PORT);
      DnsUpdater dns =
          DnsUpdater.on(route53)
              .zone(aws.zoneId())
              .record("etcd-1", "10.0.1.13")
              .lost("10.0.0.11")
              .build();
      LoadBalancerUpdater balancer =
          LoadBalancerUpdater.on(elb)
              .targetGroup(aws.internalTargetGroup())
              .targets(SURVIVOR, NEW)
              .leaving(LOST)
              .build();
      Duration start = clock.elapsed();
      run.carryOut(dns);
      run.carryOut(balancer);
      return new Course(events, clock.elapsed().minus(start), Duration.ofNanos(clock.paused.get()));
    }
  }

  private AwsSimulator simulator(Optional<SkippingClock> skipping) {
    AwsSimulatorBuilder builder =
        AwsSimulator.in(dir.resolve(skipping.isPresent() ? "skipped" : "real"))
            .record("etcd-1", "10.0.0.11")
            .ttl(TTL)
            .target(SURVIVOR)
            .target(LOST)
            .port(PORT)
            .syncDelay(SYNC)
            .healthInterval(HEALTH)
            .drainDelay(DRAIN);
    skipping.ifPresent(builder::clock);
    return builder.start();
  }

  private static Optional<String> told(Event event) {
    if (event instanceof Event.ChangeFinished change) {
      return Optional.of(change.outcome() + " " + change.change().what());
    }
    return event instanceof Event.WaitFinished wait
        ? Optional.of(wait.outcome() + " " + wait.awaited().replaceAll("change \\w+", "change"))
        : Optional.empty();
  }

  /** A clock that adds up how long it was asked to pause. */
  private record Pauses(Clock time, AtomicLong paused) implements Clock {
    Pauses(Clock time) {
      this(time, new AtomicLong());
    }

    @Override
    public Instant now() {
      return time.now();
    }

    @Override
    public Duration elapsed() {
      return time.elapsed();
    }

    @Override
    public void pause(Duration pause) throws InterruptedException {
      paused.addAndGet(pause.toNanos());
      time.pause(pause);
    }
  }
}
