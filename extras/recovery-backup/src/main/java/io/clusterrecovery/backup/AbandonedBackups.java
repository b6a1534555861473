package io.clusterrecovery.backup;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.site.ClusterDescription;
import java.util.Collection;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Finds backups of a restore that was rolled back. Their revisions are of another history, so a
 * lower revision of today's etcd shows no loss.
 */
record AbandonedBackups(ClusterDescription cluster, Senders senders)
    implements Predicate<StoredBackup> {
  private static final String SCRIPT =
      HostScripts.load(AbandonedBackups.class, "undone-restores.sh");

  /**
   * {@return whether a backup is ahead of etcd, and was taken between a restore and its rollback}
   * Only a cluster of one can be rolled back. A host that does not answer proves nothing.
   */
  @Override
  public boolean test(StoredBackup stored) {
    Collection<String> members =
        stored.signed().map(SignatureFile::signedMembers).orElse(Map.of()).values();
    return members.size() <= 1
        && senders
            .rules()
            .chosen()
            .filter(sender -> sender.revision() < stored.backup().revision())
            .isPresent()
        && senders.byHost().keySet().stream()
            .filter(host -> members.isEmpty() || members.contains(cluster.host(host).member()))
            .anyMatch(host -> hasUndoneRestoreAt(host, stored.backup().time().getEpochSecond()));
  }

  private boolean hasUndoneRestoreAt(String host, long second) {
    return Reading.of(() ->
            runScript(
                    cluster.connect(host), "the search for restores that were rolled back", SCRIPT)
                .out()
                .lines()
                .map(line -> line.split(" ", 2))
                .anyMatch(times ->
                    Long.parseLong(times[0]) <= second && second <= Long.parseLong(times[1])))
        .orNote("whether a restore on " + host + " was rolled back")
        .orElse(false);
  }
}
