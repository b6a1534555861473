package io.clusterrecovery.site.internal.discovery;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;

/** Short questions to a host. */
public final class HostConditions {
  private HostConditions() {}

  /** {@return whether a line of the shell succeeds there, run as root} */
  public static boolean holds(RemoteHost host, String line) {
    return HostCommands.holds(host, "finding out its platform", HostScripts.sh(line).asRoot());
  }
}
