package io.clusterrecovery.etcd.internal.host;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Command;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.host.HostCommands;
import java.time.Duration;

/** Restarts a unit of a host, until systemd calls it active again. */
public final class SystemdRestart {
  /** An API server with a large store is slow to be ready. */
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private static final Duration PACE = Duration.ofMillis(200);

  private final RemoteHost host;

  public SystemdRestart(RemoteHost host) {
    this.host = host;
  }

  public void restart(String unit, RunContext run) {
    String before = order(unit);
    run.await(
        Wait.named("unit " + unit + " restarted on " + labelOf(host), LIMIT).every(PACE),
        () -> {
          UnitState now = UnitState.of(host, unit);
          if (now.startId().equals(before)) {
            return Poll.notYet(
                "the unit has not restarted yet, and its state is " + now.activeState());
          }
          return now.activeState().equals("active")
              ? Poll.done(now.startId())
              : Poll.notYet("the unit has restarted, and its state is " + now.activeState());
        });
  }

  /**
   * Has it restarted, and does not wait for that. It is ended at once: an API server that is asked
   * to end waits a minute for requests which nobody can answer any more, and it keeps no state that
   * could be lost. A unit that does not run cannot be killed, which is as good. A transient unit is
   * asked, since systemd may forget it as soon as it has ended.
   *
   * @return the id of the start before
   */
  public String order(String unit) {
    UnitState before = UnitState.of(host, unit);
    if (!before.isTransient()) {
      HostCommands.ask(
          host,
          "killing " + unit,
          Command.of("systemctl", "kill", "--signal=SIGKILL", unit).asRoot());
    }
    runChecked(
        host,
        "restarting " + unit,
        Command.of("systemctl", "restart", "--no-block", unit).asRoot());
    return before.startId();
  }
}
