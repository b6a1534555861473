package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.util.List;

/** Makes a new master's units last beyond a reboot. */
public final class BootUnits {
  private static final String ENABLE = HostScripts.load(BootUnits.class, "enable-units.sh");

  private BootUnits() {}

  /** Enables those of the units that run. Safe to repeat. */
  public static void enable(RemoteHost host, List<String> units) {
    HostCommands.runScript(
        host, "enabling " + String.join(", ", units), ENABLE, units.toArray(String[]::new));
  }
}
