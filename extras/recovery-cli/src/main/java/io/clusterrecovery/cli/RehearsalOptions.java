package io.clusterrecovery.cli;

import io.clusterrecovery.etcd.SnapshotRehearsal;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of a scratch etcd. */
final class RehearsalOptions {
  @Option(
      names = "--etcdutl",
      paramLabel = "FILE",
      description = "Upload this etcdutl, for a host that has none.")
  @Nullable Path tools;

  @Option(
      names = "--etcd",
      paramLabel = "FILE",
      description = "Upload this etcd, for a host that has none.")
  @Nullable Path server;

  @Option(
      names = "--disarm-no-space-alarm",
      description = "Disarm the alarm NOSPACE in the scratch etcd.")
  boolean disarm;

  boolean isGiven() {
    return tools != null || server != null || disarm;
  }

  void apply(SnapshotRehearsal.Builder rehearsal) {
    Optional.ofNullable(tools).ifPresent(rehearsal::tools);
    Optional.ofNullable(server).ifPresent(rehearsal::server);
    RestoreOptions.when(disarm, rehearsal::disarmNoSpaceAlarm);
  }
}
