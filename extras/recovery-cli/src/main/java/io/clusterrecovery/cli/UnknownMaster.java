package io.clusterrecovery.cli;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.cli.platform.CliPlatforms;

/** Says that a host is no master that this program knows. */
final class UnknownMaster {
  private UnknownMaster() {}

  static IllegalArgumentException of(RemoteHost host) {
    return new IllegalArgumentException(
        "%s is no master of a known platform (%s)"
            .formatted(host.name(), String.join(", ", CliPlatforms.names())));
  }
}
