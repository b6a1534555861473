package io.clusterrecovery.aws.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.SimulatedZone;
import io.clusterrecovery.testkit.AwsCall;
import io.clusterrecovery.testkit.AwsSimulatorBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Failing calls, with a client that would repeat them by itself. */
class AwsCallsIT extends SimulatedZone {
  private static final int ATTEMPTS_WHEN_BUSY = 7;

  @Override
  protected void configure(AwsSimulatorBuilder simulator) {
    simulator.record("etcd-1", "10.0.0.11").syncDelay(Duration.ZERO);
  }

  @Test
  void throttledForGood_isAskedAsOftenAsOurRuleSaysAndNotMultiplied() {
    aws.faults().throttleNext(Integer.MAX_VALUE);

    assertThatThrownBy(() -> run().carryOut(updater()))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> told(e, Code.CLOUD_BUSY, "Throttling"));
    assertThat(aws.calls()).hasSize(ATTEMPTS_WHEN_BUSY);
  }

  @Test
  void priorRequestForGood_failsByItsOwnNameAndNothingIsChanged() {
    aws.faults().priorRequestNotComplete(Integer.MAX_VALUE);

    assertThatThrownBy(() -> run().carryOut(updater()))
        .isInstanceOfSatisfying(
            StepFailedException.class,
            e -> {
              told(e, Code.CLOUD_BUSY, "PriorRequestNotComplete");
              assertThat(e.next()).contains("this zone");
            });
    assertThat(aws.calls().stream().filter(AwsCall::changing)).hasSize(ATTEMPTS_WHEN_BUSY);
    aws.faults().priorRequestNotComplete(0);
    assertThat(run().plan(updater()).changes()).hasSize(1);
  }

  @Test
  void connectionCutForGood_isRepeatedThreeTimes() {
    aws.faults().cutOffAfter(0);
    List<Integer> retried = new ArrayList<>();
    RunContext run =
        RunContext.builder()
            .clock(clock)
            .listener(event -> {
              if (event instanceof Event.Retried r) {
                retried.add(r.attempt());
              }
            })
            .build();

    assertThatThrownBy(() -> run.carryOut(updater()))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.CLOUD_UNREACHABLE));
    assertThat(retried).containsExactly(1, 2, 3);
  }

  @Test
  void credentialsExpired_isNotRepeated() {
    aws.faults().credentialsExpired(true);

    assertThatThrownBy(() -> run().carryOut(updater()))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e -> told(e, Code.CLOUD_CREDENTIALS_EXPIRED, "ExpiredToken: The security token"));
    assertThat(aws.calls()).hasSize(1);
  }

  @Test
  void credentialsExpireWhileWaiting_whatWasChangedIsTold() {
    aws.faults().holdPending(true);
    RunContext run =
        RunContext.builder()
            .clock(clock)
            .listener(event -> {
              if (event instanceof Event.WaitProgress) {
                aws.faults().credentialsExpired(true);
              }
            })
            .build();

    assertThatThrownBy(() -> run.carryOut(updater()))
        .isInstanceOfSatisfying(
            StepFailedException.class,
            e -> {
              told(e, Code.CLOUD_CREDENTIALS_EXPIRED, "ExpiredToken");
              assertThat(e.changed()).hasSize(1);
              assertThat(e.unknown()).isEqualTo("nothing");
            });
  }

  private static void told(RecoveryException e, Code code, String found) {
    assertThat(e.code()).isEqualTo(code);
    assertThat(e.found()).contains(found);
  }

  private DnsUpdater updater() {
    return inZone().record("etcd-1", "10.0.1.13").lost("10.0.0.11").build();
  }
}
