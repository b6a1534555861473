package io.clusterrecovery.cli;

import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.MasterChange;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The word of a person on which of two clusters is to be kept. */
final class KeepOption {
  @Option(
      names = "--keep-cluster-of",
      paramLabel = "MASTER",
      description =
          "If the hosts have the data of two clusters, keep that of this master, and give the other up.")
  @Nullable String master;

  MasterChange applyTo(MasterChange change) {
    return master == null ? change : change.keepClusterOf(master);
  }

  ClusterRestore applyTo(ClusterRestore restore) {
    return master == null ? restore : restore.keepClusterOf(master);
  }
}
