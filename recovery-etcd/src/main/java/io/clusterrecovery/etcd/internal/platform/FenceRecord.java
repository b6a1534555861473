package io.clusterrecovery.etcd.internal.platform;

import static io.clusterrecovery.internal.shared.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import java.util.Optional;

/** What a run leaves in its folder on a host whose static pods it keeps from starting. */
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

  private FenceRecord() {}

  /** {@return the folder of the run that has fenced a host, if one has} */
  public static Optional<String> runFolder(RemoteHost host) {
    String folder = runScript(host, "the search for an earlier fence", FIND).text();
    return Optional.of(folder).filter(found -> !found.isEmpty());
  }
}
