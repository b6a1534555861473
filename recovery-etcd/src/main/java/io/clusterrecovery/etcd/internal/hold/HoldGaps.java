package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The ways to the API server that its closed firewall leaves open.
 *
 * @param pods the host's pods that use its network and have a token, as namespace/name
 * @param proxies the proxies on the host, by their programs' names, unless one serves the endpoint
 * @param gateway the address that the firewall lets in, if it is not one of this machine
 * @param ipv6 whether the host has an IPv6 address for which no rules can be set
 */
record HoldGaps(
    List<String> pods, List<String> proxies, Optional<InetAddress> gateway, boolean ipv6) {
  private static final String SCRIPT = HostScripts.load(HoldGaps.class, "ways-in.sh");
  private static final Set<String> PROXIES = Set.of("haproxy", "nginx", "envoy", "traefik");

  /** Looks at the host, without changing anything. kube-proxy changes nothing in the cluster. */
  static HoldGaps of(
      ApiServerFirewall firewall, ApiServerFirewall.Trial trial, LocalBalancers balancers) {
    HostAnswers seen =
        new HostAnswers(
            runScript(firewall.host(), "the search for other ways to the API", SCRIPT).out());
    return new HoldGaps(
        seen.all("pod").stream()
            .filter(pod -> !pod.contains("/kube-proxy"))
            .sorted()
            .distinct()
            .toList(),
        firewall.fronts().isEmpty()
                && balancers.programs().stream().noneMatch(one -> PROXIES.contains(one.name()))
            ? findProxies(firewall.host())
            : List.of(),
        firewall.client().filter(address -> !isOfThisMachine(address)),
        seen.is("ipv6") && !trial.closesIpv6());
  }

  private static List<String> findProxies(RemoteHost host) {
    return HostProcess.on(host).stream()
        .filter(HostProcess::inHostNetwork)
        .map(HostProcess::name)
        .filter(PROXIES::contains)
        .sorted()
        .distinct()
        .toList();
  }

  List<String> warnings(String host) {
    List<String> all = new ArrayList<>();
    if (!pods.isEmpty()) {
      all.add(
          "The SDK cannot hold these pods, which use the network of %s: %s. They act on the restored state at once; a cloud controller manager removes the nodes of machines that are gone."
              .formatted(host, String.join(", ", pods)));
    }
    if (!proxies.isEmpty()) {
      all.add(
          "%s runs on %s. If it forwards to the API, other hosts reach the API through it despite the hold: then stop it until you release the controllers."
              .formatted(String.join(", ", proxies), host));
    }
    gateway.ifPresent(address ->
        all.add(
            "The hold on %s lets %s in, because the SDK connects through that jump host or gateway. If the API's load balancer or other nodes use that address too, their kubelets reach the API: then take %s out of the load balancer until you release the controllers."
                .formatted(host, address.getHostAddress(), host)));
    if (ipv6) {
      all.add(
          "%s has neither a working nft nor a working ip6tables, so other hosts still reach the API over IPv6. Install nftables there."
              .formatted(host));
    }
    return all;
  }

  private static boolean isOfThisMachine(InetAddress address) {
    try {
      return NetworkInterface.getByInetAddress(address) != null;
    } catch (SocketException e) {
      return false;
    }
  }
}
