package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import java.util.Optional;

/**
 * Finds a new master that was given by its address in another network than the members'. kubeadm
 * puts only that address into the peer certificate, and etcd rejects a peer that calls from another
 * ({@code checkCertSAN} in its client/pkg/transport/listener_tls.go).
 */
public final class JoinNetwork {
  private static final String SCRIPT = HostScripts.load(JoinNetwork.class, "source-address.sh");

  private JoinNetwork() {}

  /** {@return the refusal, if the host would call that member from another of its addresses} */
  public static Optional<Refusal> check(Master fresh, RemoteHost host, String member) {
    if (!Master.isIpAddress(member) || !Master.isIpAddress(fresh.address())) {
      return Optional.empty();
    }
    return HostCommands.read(
            host, "reading the route to the members", HostScripts.sh(SCRIPT, member))
        .orNote("from which address %s reaches the members".formatted(fresh.name()))
        .map(String::strip)
        .filter(source ->
            Master.isIpAddress(source) && !HostAddresses.contain(fresh.addresses(), source))
        // An address that the host lacks has a refusal of its own.
        .filter(_ -> HostAddresses.isOf(host, fresh.address()))
        .map(source ->
            new Refusal(
                Code.PEER_CONNECTION_FAILED,
                "%s is given with the address %s, but it reaches the member at %s from %s. The members would reject its certificate."
                    .formatted(fresh.name(), fresh.address(), member, source),
                "Give %s with the address %s, and plan again.".formatted(fresh.name(), source)));
  }
}
