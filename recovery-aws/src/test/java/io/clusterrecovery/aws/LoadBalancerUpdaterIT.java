package io.clusterrecovery.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

// Takes about 30 s: each case starts a simulated AWS.
class LoadBalancerUpdaterIT extends SimulatedBalancers {
  private Duration drainDelay = Duration.ofSeconds(10);

  @Override
  void configure(AwsSimulatorBuilder simulator) throws IOException {
    super.configure(simulator);
    simulator.drainDelay(drainDelay);
  }

  @Test
  void update_endpointNeverAnswers_refusesWithinItsLimit() {
    aws.faults().silent(true);
    Duration start = clock.elapsed();
    LoadBalancerUpdater updater = wanted().callLimit(Duration.ofMillis(500)).build();

    assertThatThrownBy(() -> run().carryOut(updater))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.CLOUD_UNREACHABLE));
    assertThat(clock.elapsed().minus(start)).isLessThan(AwsTestClients.PATIENCE);
  }

  @Test
  void update_newTargetServes_replacesTheLostInBothGroupsOnce() throws IOException {
    masters.serve(NEW, PORT);
    LoadBalancerUpdater updater = wanted().targetGroup(aws.externalTargetGroup()).build();

    LoadBalancerResult first = run().carryOut(updater);
    LoadBalancerResult second = run().carryOut(updater);

    assertThat(first.changed())
        .extracting(Change::what)
        .containsExactly(
            "register target", "register target", "deregister target", "deregister target");
    assertThat(first.healthy().get(aws.externalTargetGroup()))
        .containsExactlyInAnyOrder(new Target(SURVIVOR, PORT), new Target(NEW, PORT));
    assertThat(second.changed()).isEmpty();
    assertThat(run().plan(updater).satisfied()).isTrue();
    assertThat(targets()).containsExactlyInAnyOrder(SURVIVOR + ":" + PORT, NEW + ":" + PORT);
  }

  @Test
  void update_newTargetNeverHealthy_leavesOldOnesInAndNamesTheReason() {
    LoadBalancerUpdater updater = wanted().healthyLimit(Duration.ofSeconds(30)).build();

    assertThatThrownBy(() -> run().carryOut(updater))
        .isInstanceOfSatisfying(
            StepFailedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.TARGET_UNHEALTHY);
              assertThat(e.found()).contains(NEW + ":" + PORT, "Target.FailedHealthChecks");
              assertThat(e.changed()).extracting(Change::what).containsExactly("register target");
            });
    assertThat(targets()).contains(SURVIVOR + ":" + PORT, LOST + ":" + PORT);
  }

  @Test
  void update_newTargetStillChecked_timesOutWithOldOnesIn() {
    LoadBalancerUpdater updater = wanted().healthyLimit(Duration.ofMillis(1)).build();

    assertThatThrownBy(() -> run().carryOut(updater))
        .isInstanceOfSatisfying(
            TimedOutException.class,
            e -> assertThat(e.found()).contains(NEW + ":" + PORT + " is initial (Elb."));
    assertThat(targets()).contains(SURVIVOR + ":" + PORT, LOST + ":" + PORT);
  }

  @Test
  void update_interrupted_stopsAndKeepsTheFlag() {
    LoadBalancerUpdater updater = wanted().build();
    Thread.currentThread().interrupt();

    assertThatThrownBy(() -> run().carryOut(updater))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.INTERRUPTED));
    assertThat(Thread.interrupted()).isTrue();
    assertThat(targets()).containsExactlyInAnyOrder(SURVIVOR + ":" + PORT, LOST + ":" + PORT);
  }

  @Test
  void update_presentTargetsOverrideThePort_newOnesGetItToo() throws IOException {
    masters.serve(NEW, 18443);
    masters.serve(SURVIVOR, 18443);
    setup.deregister(aws.internalTargetGroup(), SURVIVOR, PORT);
    setup.deregister(aws.internalTargetGroup(), LOST, PORT);
    setup.register(aws.internalTargetGroup(), SURVIVOR, 18443);
    setup.register(aws.internalTargetGroup(), LOST, 18443);

    run().carryOut(wanted().build());

    assertThat(targets()).containsExactlyInAnyOrder(SURVIVOR + ":18443", NEW + ":18443");
  }

  @Test
  void plan_severalPorts_refusesUnlessOneIsNamed() {
    setup.register(aws.internalTargetGroup(), SURVIVOR, 18443);

    assertThat(run().plan(wanted().build()).refusals())
        .extracting("code")
        .containsExactly(Code.TARGET_GROUP_UNSUPPORTED);
    assertThat(run().plan(wanted().port(PORT).build()).changes())
        .extracting(Change::on)
        .containsExactly(
            NEW + ":" + PORT + " in target group internal",
            LOST + ":" + PORT + " in target group internal",
            SURVIVOR + ":18443 in target group internal");
  }

  @Test
  void update_throttledAndAnswersLost_isDoneAllTheSame() throws IOException {
    masters.serve(NEW, PORT);
    aws.faults().throttleNext(2);
    aws.faults().loseNextAnswersToChanges(2);

    assertThat(run().carryOut(wanted().build()).changed()).hasSize(2);
    assertThat(targets()).containsExactlyInAnyOrder(SURVIVOR + ":" + PORT, NEW + ":" + PORT);
  }

  @Test
  void update_drainTakesTooLong_timesOutNamingWhatDrains() throws IOException {
    masters.serve(NEW, PORT);
    // The SDK waits only for a target that serves, and not if it knows that the delay is longer.
    masters.serve(LOST, PORT);
    aws.faults().deny("elasticloadbalancing:DescribeTargetGroupAttributes");
    LoadBalancerUpdater updater = wanted().drainedLimit(Duration.ofSeconds(2)).build();

    assertThatThrownBy(() -> run().carryOut(updater))
        .isInstanceOfSatisfying(
            TimedOutException.class, e -> assertThat(e.found()).contains(LOST, "draining"));
  }

  @Test
  void update_newTargetFailsWhileOldOnesDrain_failsNamingTheReason() throws IOException {
    restartDrainingFor(Duration.ofSeconds(30));
    masters.serve(NEW, PORT);
    LoadBalancerUpdater updater = wanted().drainedLimit(Duration.ofMinutes(1)).build();
    RunContext run =
        RunContext.builder()
            .clock(clock)
            .listener(event -> {
              if (event instanceof Event.ChangeStarted started
                  && started.change().what().equals("deregister target")) {
                masters.fail(NEW, PORT);
              }
            })
            .build();

    assertThatThrownBy(() -> run.carryOut(updater))
        .isInstanceOfSatisfying(
            StepFailedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.TARGET_UNHEALTHY);
              assertThat(e.found()).contains(NEW + ":" + PORT, "Target.FailedHealthChecks");
              assertThat(e.changed()).hasSize(2);
            });
  }

  @Test
  void update_strangeTargetComesMeanwhile_failsNamingIt() throws Exception {
    masters.serve(NEW, PORT);
    LoadBalancerUpdater updater = wanted().build();
    var prepared = updater.prepare(run());
    setup.register(aws.internalTargetGroup(), "127.0.0.9", PORT);

    assertThatThrownBy(() -> prepared.act().apply(run()))
        .isInstanceOfSatisfying(
            StepFailedException.class,
            e -> {
              assertThat(e.code()).isEqualTo(Code.CONCURRENT_CHANGE);
              assertThat(e.found()).contains("127.0.0.9");
            });
  }

  private void restartDrainingFor(Duration delay) throws IOException {
    stopSimulator();
    drainDelay = delay;
    startSimulator();
  }
}
