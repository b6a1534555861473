package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RestoreMethod.OldCluster;
import io.clusterrecovery.etcd.internal.memberdata.HostLog;
import io.clusterrecovery.etcd.internal.storage.WalWriter;
import java.io.IOException;

/**
 * Makes what a restore tool has written the successor of the old cluster.
 *
 * <p>The tool gives the cluster a new id. Old members that return then take the restored member for
 * a stranger, and serve beside it. With the old id and its member ids as removed, etcd tells each
 * of them to stop as soon as it calls (server/etcdserver/api/rafthttp/http.go and stream.go).
 *
 * <p>A member that joined unseen is not stopped so, and its leader must not overwrite the restored
 * member. Since 3.4.32 and 3.5.14, etcd rejects messages for another member id ({@code
 * EtcdServer.Process}). Every version ignores those of a lower term, so the term becomes the time
 * in milliseconds: no election is that quick, so it is also above the term of an earlier restore.
 */
final class OldMemberGuard {
  private OldMemberGuard() {}

  /** Changes the log of restored data, on which no etcd has run. */
  static void write(RemoteHost host, String directory, OldCluster old, RunContext run) {
    try {
      HostLog log = HostLog.of(host, directory);
      WalWriter writer =
          WalWriter.forCluster(old.id(), log.readNew()).inTerm(run.clock().now().toEpochMilli());
      old.memberIds().forEach(writer::markRemoved);
      log.write(writer.commit());
    } catch (IOException e) {
      throw run.failure(
          Code.FILE_UNREADABLE,
          "The log that the restore tool has written on %s cannot be read: %s."
              .formatted(labelOf(host), FailureText.of(e)),
          "Check that the tool has the version of that host's etcd, then run the step again.",
          e);
    }
  }
}
