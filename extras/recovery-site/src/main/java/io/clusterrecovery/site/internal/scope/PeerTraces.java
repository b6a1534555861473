package io.clusterrecovery.site.internal.scope;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import java.net.URI;
import java.util.List;

/**
 * The peers of which a host's connections and etcd's log still have traces. A cluster's first
 * master has only itself in its settings, so after the loss of its data nothing else leads to the
 * others.
 */
final class PeerTraces {
  private static final String SCRIPT = HostScripts.load(PeerTraces.class, "peer-traces.sh");

  private PeerTraces() {}

  /** {@return their addresses, the surest first} */
  static List<String> read(Cluster cluster, ClusterHost lone) {
    RemoteHost host = cluster.connections().host(lone.master());
    URI own = cluster.connections().peerUrl(lone, lone.master());
    return runScript(host, "reading the traces of etcd's peers", SCRIPT, "" + own.getPort())
        .text()
        .lines()
        .filter(name -> Master.isIpAddress(name) || name.matches("[A-Za-z0-9]+([.-][A-Za-z0-9]+)*"))
        .flatMap(name ->
            ClusterDiscovery.address(URI.create("https://" + IpAddresses.bracketed(name)), host)
                .stream())
        .filter(address -> !MasterIdentity.of(lone.master()).hasAddress(address))
        .distinct()
        .toList();
  }
}
