package io.clusterrecovery.cli;

import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Chooses the master on which a command works. */
final class MasterOption {
  @Option(
      names = "--master",
      paramLabel = "MASTER",
      description = "The master to use. The default is HOST, or the first master of the site file.")
  @Nullable String name;

  /** {@return its name} */
  String of(ClusterDescription cluster, SiteArgument site) {
    if (name != null) {
      return cluster.host(name).name();
    }
    String typed = site.typed().substring(site.typed().lastIndexOf('@') + 1);
    List<ClusterHost> hosts =
        cluster.hosts().stream().filter(host -> host.runs(ClusterHost.Role.ETCD)).toList();
    return hosts.stream()
        .filter(host -> List.of(host.name(), host.ssh(), host.master().address()).contains(typed))
        .findFirst()
        .orElse(hosts.get(0))
        .name();
  }
}
