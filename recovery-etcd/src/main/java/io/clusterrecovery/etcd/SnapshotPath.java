package io.clusterrecovery.etcd;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import java.nio.file.Path;

/** A snapshot that is a file on this machine. */
record SnapshotPath(Path file) implements SnapshotSource {
  @Override
  public Path open(RunContext run, Plan.Builder plan) {
    return file;
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
