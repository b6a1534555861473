package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.LostMastersRecovery;
import io.clusterrecovery.Master;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.Wait;
import io.clusterrecovery.testkit.AwsSimulator;
import io.clusterrecovery.testkit.SkippingClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/** A recovery that starts early, with an AWS that is slow, refuses or hangs. The clock skips. */
// Takes about 55 s: each case asks a simulated AWS through minutes of its delays.
@Tag("long")
class EarlySubmissionIT {
  private static final String DNS = "correct DNS";
  private static final String SERVICE = "wait for the API";
  private static final String GROWTH = "grow etcd";
  private static final String OLD_ANSWERS =
      "DNS resolvers to drop the old answers from their caches";
  private static final Duration SYNC = Duration.ofSeconds(45);
  private static final Duration TTL = Duration.ofSeconds(60);
  private static final Duration FIRST_CHECK = Duration.ofMinutes(3);

  @TempDir Path dir;
  private final SkippingClock clock = new SkippingClock();
  private ServerSocket survivor;
  private ServerSocket fresh;
  private AwsSimulator aws;
  private Route53Client route53;
  private ElasticLoadBalancingV2Client elb;

  /** Stands for work in the cluster. */
  private record Work(String operation, Duration takes) implements RecoveryStep<Boolean> {
    @Override
    public Prepared<Boolean> prepare(RunContext run) {
      Duration end = run.clock().elapsed().plus(takes);
      return new Prepared<>(
          Plan.of(operation, "").build(),
          acting ->
              acting.await(
                  Wait.named(operation, Duration.ofHours(1)),
                  () ->
                      run.clock().elapsed().compareTo(end) < 0
                          ? Poll.notYet("works")
                          : Poll.done(true)));
    }
  }

  @BeforeEach
  void start() throws IOException {
    survivor = new ServerSocket(0, 1000, InetAddress.getByAddress(new byte[] {127, 0, 0, 10}));
    fresh =
        new ServerSocket(
            survivor.getLocalPort(), 1000, InetAddress.getByAddress(new byte[] {127, 0, 0, 13}));
    aws =
        AwsSimulator.in(dir)
            .clock(clock)
            .ttl(TTL)
            .syncDelay(SYNC)
            .firstCheckDelay(FIRST_CHECK)
            .port(survivor.getLocalPort())
            .target("127.0.0.10")
            .record("etcd-1", "127.0.0.11")
            .start();
    route53 = AwsTestClients.route53(aws.uri());
    elb = AwsTestClients.elb(aws.uri());
  }

  @AfterEach
  void stop() throws IOException {
    route53.close();
    elb.close();
    aws.close();
    survivor.close();
    fresh.close();
  }

  @Test
  void run_slowAws_letsItsDelaysPassDuringOtherWork() {
    Report report = book(SYNC, TTL, event -> {}).run().orThrow();

    assertThat(report.waits()).extracting(Report.Waited::name).doesNotContain(OLD_ANSWERS);
    assertThat(report.steps().stream().mapToLong(Report.Step::millis).sum())
        .isGreaterThan(FIRST_CHECK.toMillis());
    assertThat(step(report, "correct the load balancer").millis())
        .isLessThan(FIRST_CHECK.toMillis());
  }

  @ParameterizedTest
  @CsvSource({
    "route53:ChangeResourceRecordSets, NOT_REACHED",
    "elasticloadbalancing:RegisterTargets, UNCHANGED"
  })
  void run_changeIsDenied_failsWhereItIsNeeded_withNothingUnknown(
      String permission, Outcome growth) {
    aws.faults().deny(permission);

    Report report = book(event -> {}).run();

    assertThat(step(report, SERVICE).outcome()).isEqualTo(Outcome.UNCHANGED);
    assertThat(step(report, GROWTH).outcome()).isEqualTo(growth);
    assertThat(report.summary().replaceAll("\\s+", " "))
        .contains(permission, "(1 change)")
        .doesNotContain("unknown result");
    aws.faults().deny();
    book(event -> {}).resume().orThrow();
  }

  @Test
  void run_awsHangsUntilTheApiServes_succeeds() {
    List<String> lines = new ArrayList<>();

    book(
            event -> {
              if (event instanceof Event.StepStarted) {
                aws.faults().silent(event.step().equals(DNS) && lines.isEmpty());
              } else if (event instanceof Event.Line line) {
                lines.add(line.text());
              }
            })
        .run()
        .orThrow();

    assertThat(lines.get(0)).contains("comes back to 'correct DNS'", "4000 millis");
  }

  @Test
  void run_earlyChangeIsAppliedWithoutAnAnswer_stillWaitsForTheOldAnswers() {
    Report report =
        book(
                event -> {
                  if (event instanceof Event.ChangeStarted && event.step().equals(DNS)) {
                    aws.faults().loseNextAnswersToChanges(2);
                  }
                })
            .run()
            .orThrow();

    assertThat(Duration.between(step(report, DNS).started(), step(report, GROWTH).started()))
        .isGreaterThan(SYNC.plus(TTL));
  }

  private static Report.Step step(Report report, String name) {
    return report.steps().stream()
        .filter(step -> step.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private Runbook book(EventListener listener) {
    return book(Duration.ZERO, Duration.ZERO, listener);
  }

  private Runbook book(Duration api, Duration approval, EventListener listener) {
    return LostMastersRecovery.after(true)
        .survivors(new Master("a", "127.0.0.10"))
        .lost(new Master("b", "127.0.0.11"))
        .masters(new Master("c", "127.0.0.13"))
        .dns(DnsUpdater.on(route53).zone(aws.zoneId()).asPort())
        .balancer(LoadBalancerUpdater.on(elb).targetGroup(aws.internalTargetGroup()).asPort())
        .api(found -> new Work(SERVICE, api))
        .approval(found -> new Work("approve", approval))
        .growth(found -> new Work(GROWTH, Duration.ZERO))
        .startEarly()
        .build()
        .runbook("early")
        .clock(clock)
        .journal(dir.resolve("journal"))
        .listener(listener)
        .build();
  }
}
