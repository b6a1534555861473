package io.clusterrecovery.etcd.internal.shared;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Saves the two files that a restore on OpenShift 4.12 and later needs: etcd's snapshot, and the
 * static pods' resources. They are not encrypted.
 */
public final class OpenShift4Snapshot {
  private static final String SCRIPT =
      HostScripts.load(OpenShift4Snapshot.class, "cluster-backup.sh");
  private static final Duration LIMIT = Duration.ofMinutes(30);

  private OpenShift4Snapshot() {}

  /**
   * Runs {@code cluster-backup.sh} on a master, fetches the files, the snapshot last, and deletes
   * them there. Without {@code --force}, the script refuses while an operator rolls out, or the API
   * does not answer (cluster-etcd-operator, {@code bindata/etcd/cluster-backup.sh}).
   *
   * @return why the script ran only with {@code --force}, if it did
   */
  public static Optional<String> save(
      RemoteHost host, Path snapshot, Path staticResources, RunContext run) {
    String folder = "/var/lib/cluster-recovery/backup-" + run.runId();
    try {
      CommandResult plain =
          HostCommands.ask(
              host, "cluster-backup.sh", HostScripts.sh(SCRIPT, folder).asRoot().limit(LIMIT));
      CommandResult made =
          plain.succeeded()
              ? plain
              : runChecked(
                  host,
                  "cluster-backup.sh",
                  HostScripts.sh(SCRIPT, folder, "--force").asRoot().limit(LIMIT));
      List<String> paths = made.out().lines().toList();
      host.download(paths.get(1), staticResources, run::transferred);
      host.download(paths.get(0), snapshot, run::transferred);
      return plain.succeeded() ? Optional.empty() : Optional.of(plain.summary());
    } finally {
      remove(host, folder, run);
    }
  }

  private static void remove(RemoteHost host, String folder, RunContext run) {
    try {
      runChecked(host, "removing " + folder, Command.of("rm", "-rf", "--", folder).asRoot());
    } catch (RecoveryException e) {
      run.line(e.found());
      run.remains(
          "Delete %s on %s, which has the cluster's secrets. A timer does that within an hour."
              .formatted(folder, labelOf(host)));
    }
  }
}
