package io.clusterrecovery.etcd.internal.memberdata;

import static io.clusterrecovery.internal.shared.host.HostCommands.runChecked;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Command;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.internal.snapshot.NamespaceBytes;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Finds the namespace kube-system in a large database on a host: the host searches the bytes of the
 * file for its key, and only what is around the key is fetched.
 */
final class NamespaceSearch {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /** Arguments: file, how the key ends. Prints where that is, the last of them. */
  private static final String SCRIPT = HostScripts.load(NamespaceSearch.class, "find-namespace.sh");

  private NamespaceSearch() {}

  /**
   * {@return the cluster, unless the host does not find it in time}
   *
   * @throws RecoveryException if the search fails, which does not show that there is no cluster
   */
  static Optional<ClusterIdentity> identity(RemoteHost host, String path) {
    try {
      Command looking = HostScripts.sh(SCRIPT, path, NamespaceBytes.WANTED).asRoot().limit(LIMIT);
      List<String> places =
          runChecked(host, "the search for namespaces in etcd's database", looking)
              .out()
              .lines()
              .toList();
      RemoteBlocks blocks = new RemoteBlocks(host, path);
      long size = places.isEmpty() ? 0 : blocks.size();
      NamespaceBytes found = new NamespaceBytes();
      for (String place : places) {
        found.look(blocks, size, Long.parseLong(place));
      }
      return found.identity();
    } catch (IOException | TimedOutException | NumberFormatException e) {
      UnreadNotes.add("whose data is on " + labelOf(host), FailureText.of(e) + ".");
      return Optional.empty();
    }
  }
}
