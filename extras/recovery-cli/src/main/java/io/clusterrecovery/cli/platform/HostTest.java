package io.clusterrecovery.cli.platform;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;

/** Short questions to a host. */
final class HostTest {
  private HostTest() {}

  /** {@return whether a line of the shell succeeds there, run as root} */
  static boolean holds(RemoteHost host, String line) {
    return host.run(Command.of("sh", "-c", line).asRoot()).succeeded();
  }
}
