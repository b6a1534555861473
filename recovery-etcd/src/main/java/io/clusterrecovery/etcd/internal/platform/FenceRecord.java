package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.host.RestorePaths;
import java.util.Optional;

/** The files that a run leaves in its folder on a host that it has fenced. */
public final class FenceRecord {
  /** The file that says how the kubelet was before. */
  public static final String NAME = "fence-kubelet";

  /** Prints the folder of the run that has fenced a host; nothing if none has. */
  public static final String FIND =
      """
      for record in /var/lib/cluster-recovery/*/fence-kubelet; do
        [ ! -e "$record" ] || dirname "$record"
      done | tail -n 1
      """;

  /** In a run's folder: the run has fenced its survivor as a whole, with etcd's clients. */
  public static final String WHOLE_SURVIVOR = "/survivor-fenced";

  private FenceRecord() {}

  /**
   * {@return whether a run's fence is only its stop of the survivor's etcd, with the old data in
   * place} Another restore on that host may take such a fence over.
   */
  public static boolean isOnlyAStop(RemoteHost host, String dataDirectory, String runFolder) {
    return host.read(RestorePaths.of(dataDirectory, runFolder, true).unitState()).isPresent()
        && host.read(runFolder + WHOLE_SURVIVOR).isEmpty()
        && !HostFacts.of(host, dataDirectory, "localhost", runFolder).hasMovedData();
  }

  /** {@return the folder of the run that has fenced a host, if one has} */
  public static Optional<String> runFolder(RemoteHost host) {
    String folder = runScript(host, "the search for an earlier fence", FIND).text();
    return Optional.of(folder).filter(found -> !found.isEmpty());
  }
}
