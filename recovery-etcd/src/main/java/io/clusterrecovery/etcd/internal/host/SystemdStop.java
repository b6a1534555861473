package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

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

  private SystemdStop() {}

  public static void andAwait(String unit, RemoteHost host, RunContext run) {
    runChecked(
        host, "stopping " + unit, Command.of("systemctl", "stop", "--no-block", unit).asRoot());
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
