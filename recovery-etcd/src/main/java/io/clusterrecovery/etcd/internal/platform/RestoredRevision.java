package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.host.RestoreTool;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.util.Optional;

/**
 * The revision that restored data has before anybody writes to it, so that a rollback sees what
 * clients wrote, also before the verification: {@code
 * /var/lib/cluster-recovery/RUN/restored-revision}.
 */
public final class RestoredRevision {
  private RestoredRevision() {}

  /**
   * {@return the revision of what that tool restores} etcdutl adds the bump to the latest revision
   * among the keys; the members that it writes are none.
   */
  static long of(long source, long bump, RestoreTool tool) {
    return tool.raisesRevisions() ? source + bump : source;
  }

  public static void write(RemoteHost host, RunId run, long revision) {
    HostFile.write(host, path(run), Secret.of(revision + "\n"));
  }

  static void remove(RemoteHost host, RunId run) {
    runChecked(
        host,
        "removing the record of an earlier attempt",
        Command.of("rm", "-f", "--", path(run)).asRoot());
  }

  /**
   * Empty if that run has not begun to restore, or if an earlier release has verified its restore.
   */
  public static Optional<Long> read(RemoteHost host, RunId run) {
    return host.read(path(run)).map(bytes -> Long.valueOf(new String(bytes, UTF_8).strip()));
  }

  private static String path(RunId run) {
    return RunFolder.of(run) + "/restored-revision";
  }
}
