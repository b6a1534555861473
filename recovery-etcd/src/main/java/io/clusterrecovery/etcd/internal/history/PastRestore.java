package io.clusterrecovery.etcd.internal.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.HostFile;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.time.Instant;
import java.util.List;

/**
 * A restore that is recorded on a host, with the members whose cluster it has replaced. Their ids
 * are in {@code RUN/superseded-members}, because the first release reads no {@code restore.json}
 * with further fields.
 *
 * @param superseded empty after a restore by an earlier release
 */
public record PastRestore(RestoreRecord record, List<String> superseded) {
  public static List<PastRestore> readAll(RemoteHost host) {
    return RestoreRecord.readAll(host).stream()
        .map(record -> new PastRestore(record, readIds(host, new RunId(record.run()))))
        .toList();
  }

  /** {@return the ids of the members that a run's restore has superseded} */
  public static List<String> readIds(RemoteHost host, RunId run) {
    return host.read(path(run)).stream()
        .flatMap(bytes -> new String(bytes, UTF_8).lines())
        .toList();
  }

  /** The record comes last, since it marks the restore as finished. */
  public void writeTo(RemoteHost host) {
    if (!superseded.isEmpty()) {
      HostFile.write(
          host, path(new RunId(record.run())), Secret.of(String.join("\n", superseded) + "\n"));
    }
    record.writeTo(host);
  }

  private static String path(RunId run) {
    return RunFolder.of(run) + "/superseded-members";
  }

  public Instant verified() {
    return record.verified();
  }

  /**
   * {@return whether data can come from this restore} The cluster that it has replaced can have the
   * same id, but has other members.
   */
  public boolean mayHaveMade(WalHead data) {
    return data.clusterId().equals(record.clusterId()) && !superseded.contains(data.memberId());
  }

  /** A member that joins after a restore has a new id, and at least the restored revision. */
  public boolean supersedes(MemberHistory old) {
    if (superseded.isEmpty()) {
      return !old.members().isEmpty() && old.revision() <= record.revision();
    }
    // The second kind was removed before the restore, or had joined after the snapshot.
    return old.id().filter(superseded::contains).isPresent()
        || old.voters().stream().anyMatch(superseded::contains);
  }
}
