package io.clusterrecovery.backup.internal.collect;

import static io.clusterrecovery.internal.shared.HostCommands.runChecked;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.internal.archive.Contents;
import io.clusterrecovery.internal.shared.HostScripts;
import io.clusterrecovery.internal.shared.PrivateFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The two files that OpenShift's {@code cluster-backup.sh} makes, on this machine. They are not
 * encrypted, so each copy is deleted as soon as it is not needed.
 *
 * @param forced why the script ran only with {@code --force}, if it did
 */
public record OpenShiftPair(Path snapshot, Path staticResources, Optional<String> forced) {
  private static final String SCRIPT = HostScripts.load(OpenShiftPair.class, "cluster-backup.sh");
  private static final Duration LIMIT = Duration.ofMinutes(30);

  /**
   * Runs the script on a master, and fetches the files. Without {@code --force}, the script refuses
   * while an operator rolls out, or the API does not answer (cluster-etcd-operator, {@code
   * bindata/etcd/cluster-backup.sh}).
   */
  public static OpenShiftPair take(RemoteHost host, PrivateFolder here, RunContext run) {
    String folder = "/var/lib/cluster-recovery/backup-" + run.runId();
    try {
      CommandResult plain = host.run(HostScripts.sh(SCRIPT, folder).asRoot().limit(LIMIT));
      CommandResult made =
          plain.succeeded()
              ? plain
              : runChecked(
                  host,
                  "cluster-backup.sh",
                  HostScripts.sh(SCRIPT, folder, "--force").asRoot().limit(LIMIT));
      List<String> paths = made.out().lines().toList();
      OpenShiftPair pair =
          new OpenShiftPair(
              here.file(Contents.SNAPSHOT),
              here.file(Contents.STATIC_RESOURCES),
              plain.succeeded() ? Optional.empty() : Optional.of(plain.summary()));
      host.download(paths.get(0), pair.snapshot(), run::transferred);
      host.download(paths.get(1), pair.staticResources(), run::transferred);
      return pair;
    } finally {
      remove(host, folder, run);
    }
  }

  private static void remove(RemoteHost host, String folder, RunContext run) {
    try {
      runChecked(host, "removing " + folder, Command.of("rm", "-rf", "--", folder).asRoot());
    } catch (RecoveryException e) {
      run.remains(
          "Delete %s on %s, which has the cluster's secrets. A timer does that within an hour."
              .formatted(folder, host.name()));
    }
  }
}
