package io.clusterrecovery.etcd.internal.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.testkit.FakeClock;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemdUnitTest {
  private final RecordingHost host = new RecordingHost("h");

  @Test
  void of_systemctlFails_throwsInsteadOfCallingItStopped() {
    host.fails("systemctl show", 1);

    RecoveryException failure =
        catchThrowableOfType(RecoveryException.class, () -> SystemdUnit.of(host, "etcd"));

    assertThat(failure).isInstanceOf(StepFailedException.class);
    assertThat(failure.code()).isEqualTo(Code.COMMAND_FAILED);
  }

  @ParameterizedTest
  @CsvSource({
    "inactive, false",
    "failed, false",
    "active, true",
    "activating, true",
    "deactivating, true",
    "reloading, true",
    "maintenance, true",
    "'', true"
  })
  void running_unlessSystemdCallsItStopped(String activeState, boolean running) {
    SystemdUnit unit = new SystemdUnit("etcd", "loaded", activeState, "", Map.of(), List.of(), "");

    assertThat(unit.running()).isEqualTo(running);
  }

  @Test
  void restart_newInvocationThatIsActive_isAwaited() {
    host.prints("systemctl show api", started("a", "1", "active"));
    FakeClock clock =
        new FakeClock()
            .duringPauses(() ->
                host.prints(
                    "systemctl show api",
                    host.commands().size() < 5
                        ? started("b", "1", "activating")
                        : started("b", "2", "active")));

    restart(clock);

    assertThat(host.commands().stream().filter(c -> c.contains("state=api"))).hasSize(4);
    assertThat(host.commands().subList(1, 3))
        .satisfiesExactly(
            c -> assertThat(c).contains("kill"), c -> assertThat(c).contains("restart"));
  }

  @Test
  void restart_systemdThatKnowsNoInvocations_isJudgedByTheTimeOfItsStart() {
    host.prints("systemctl show api", started("", "1", "active"));

    restart(
        new FakeClock()
            .duringPauses(() -> host.prints("systemctl show api", started("", "2", "active"))));

    assertThat(host.commands()).hasSize(5);
  }

  @Test
  void restart_queuedAndNeverDone_fails() {
    host.prints("systemctl show api", started("a", "1", "active"));

    RecoveryException failure =
        catchThrowableOfType(RecoveryException.class, () -> restart(new FakeClock()));

    assertThat(failure)
        .isInstanceOf(TimedOutException.class)
        .hasMessageContaining("unit api restarted on h")
        .hasMessageContaining("has not restarted yet");
  }

  @Test
  void restart_unitThatFailsToStart_fails() {
    host.prints("systemctl show api", started("a", "1", "active"));

    RecoveryException failure =
        catchThrowableOfType(
            RecoveryException.class,
            () ->
                restart(
                    new FakeClock()
                        .duringPauses(
                            () -> host.prints("systemctl show api", started("b", "1", "failed")))));

    assertThat(failure.getMessage()).contains("the unit has restarted, and its state is failed");
  }

  private void restart(FakeClock clock) {
    RunContext run = RunContext.builder().clock(clock).build();
    Change change = Change.of("restart", "restart api", "h", "old", "new");
    run.change(change, () -> new SystemdRestart(host).restart("api", run));
  }

  private static String started(String invocation, String since, String activeState) {
    return "InvocationID=%s\nActiveEnterTimestampMonotonic=%s\nActiveState=%s\n"
        .formatted(invocation, since, activeState);
  }
}
