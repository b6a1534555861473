package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostAnswers;

/**
 * The state of a systemd unit without its command line and files, and so cheap enough to poll.
 *
 * @param activeState {@code active}, {@code inactive}, {@code failed}, …
 * @param mainPid "0" without a process
 * @param startId another one after each start
 */
public record UnitState(String activeState, String mainPid, String startId, boolean isTransient) {

  public static UnitState of(RemoteHost host, String unit) {
    return in(HostInventory.read(host, HostInventory.Part.state(unit)), unit);
  }

  /** systemd before version 232 has no {@code InvocationID}. */
  public static UnitState in(HostInventory inventory, String unit) {
    HostAnswers shown = inventory.answers(HostInventory.Part.state(unit));
    String invocation = shown.text("InvocationID");
    return new UnitState(
        shown.text("ActiveState"),
        shown.text("MainPID"),
        invocation.isEmpty() ? shown.text("ActiveEnterTimestampMonotonic") : invocation,
        shown.is("Transient"));
  }

  /** Whether it runs or may run: only a unit that systemd calls stopped counts as stopped. */
  public boolean running() {
    return isRunning(activeState);
  }

  static boolean isRunning(String activeState) {
    return !activeState.equals("inactive") && !activeState.equals("failed");
  }
}
