package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.Labeled.labelOf;

import io.clusterrecovery.Command;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.time.Duration;

/** Stops a unit, and waits until systemd calls it stopped. */
public final class SystemdStop {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration PACE = Duration.ofMillis(50);

  /** Argument: the unit. One that has ended by now cannot be killed, which is as good. */
  private static final String KILL =
      """
      systemctl stop --no-block "$1" || exit 1
      systemctl kill --signal=SIGKILL "$1" 2>/dev/null || true
      """;

  private SystemdStop() {}

  public static void andAwait(String unit, RemoteHost host, RunContext run) {
    runChecked(
        host, "stopping " + unit, Command.of("systemctl", "stop", "--no-block", unit).asRoot());
    await(unit, host, run);
  }

  /**
   * Ends etcd without quorum as a power cut would, which etcd is made for. Asked to end, it takes
   * seconds, and with etcd 3.5.35 until systemd loses its patience after 90 s. It has nothing left
   * to write: without quorum nothing is committed.
   */
  public static void withoutQuorum(String unit, RemoteHost host, RunContext run) {
    runScript(host, "killing " + unit, KILL, unit);
    await(unit, host, run);
  }

  public static void await(String unit, RemoteHost host, RunContext run) {
    run.await(
        Wait.named("unit " + unit + " stopped on " + labelOf(host), LIMIT).every(PACE),
        () -> {
          UnitState seen = UnitState.of(host, unit);
          return seen.running()
              ? Poll.notYet("the state of the unit is " + seen.activeState())
              : Poll.done(seen.activeState());
        });
  }
}
