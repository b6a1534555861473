package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import java.time.Duration;

/**
 * A snapshot that was restored and served in a rehearsal.
 *
 * @param revision etcd's revision after the restore: the snapshot's revision, or a later one if
 *     leases have expired since
 * @param keys how many keys etcd gave at the inspected revision
 * @param took the time from the upload until all files were deleted again
 * @param tool the version of the restore tool, as it prints it, such as {@code etcdutl version:
 *     3.6.16}
 * @param server the version of etcd, as it prints it, such as {@code etcd Version: 3.6.16}
 */
public record RehearsalResult(long revision, long keys, Duration took, String tool, String server) {

  @Override
  public String toString() {
    return Printable.line(
        "etcd serves revision %s with %s keys after %s; restored by %s, served by %s"
            .formatted(revision, keys, took, tool, server));
  }
}
