package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A host to look at.
 *
 * @param member its member; empty for a host that has only an API server
 * @param more finds further causes; called when the host has answered
 */
public record HostToObserve(
    String name, Optional<Member> member, RemoteHost host, Supplier<List<Cause>> more) {

  /**
   * The member that a host should run.
   *
   * @param address that of its host in the cluster's network
   */
  public record Member(String name, URI peerUrl, String address, Supplier<EtcdCluster> etcd) {
    /** {@return the same, where a call to its etcd may take at least so long} */
    Member withLimit(Duration least) {
      return new Member(
          name, peerUrl, address, () -> EtcdEndpoints.of(etcd.get()).withLimit(least).asCluster());
    }
  }

  /** {@return its peer URL, and the ports of SSH at its address} */
  List<URI> ports() {
    return member.stream()
        .flatMap(own ->
            Stream.concat(
                Stream.of(own.peerUrl()),
                PortProbe.sshPorts(host)
                    .mapToObj(port ->
                        URI.create(
                            "ssh://%s:%s".formatted(IpAddresses.bracketed(own.address()), port)))))
        .toList();
  }
}
