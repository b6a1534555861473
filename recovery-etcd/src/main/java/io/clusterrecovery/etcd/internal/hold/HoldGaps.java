package io.clusterrecovery.etcd.internal.hold;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.Hazard;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.HostProcess;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.master.LocalBalancers;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ways to the API server that its closed firewall leaves open.
 *
 * @param pods the host's pods that use its network and have a token, as namespace/name
 * @param proxies the proxies on the host, by their programs' names, unless their way is closed
 * @param gateway the address that the firewall lets in, if it is not one of this machine
 * @param shared the frontends of HAProxy that lead to the API and to something else
 * @param ownBalancer the address of this machine that gets in, and a port at which it listens
 * @param ipv6 whether the host has an IPv6 address for which no rules can be set
 */
record HoldGaps(
    List<String> pods,
    List<String> proxies,
    Optional<InetAddress> gateway,
    List<PortProbe.Place> shared,
    Optional<PortProbe.Place> ownBalancer,
    boolean ipv6) {
  /**
   * One way.
   *
   * @param way tells it from the host's other ways, since consent is given to each by itself
   */
  record Gap(Reach reach, String way, String words) {
    enum Reach {
      /** Only pods on the host itself get in. */
      LOCAL,
      /** Workers may get in. */
      LIKELY,
      /** A balancer lets workers in. */
      FOUND
    }

    static List<Gap> likely(String way, String words) {
      return List.of(new Gap(Reach.LIKELY, way, words));
    }

    /** A way that may exist is a hazard only if disks or machines depend on the hold. */
    void addTo(Plan.Builder plan, String host, ControllerHold.Reason reason) {
      if (reach == Reach.FOUND || (reach == Reach.LIKELY && !reason.dangers().isEmpty())) {
        new HazardEntry(
                Hazard.Kind.HOLD_BYPASSED,
                host + ": " + way,
                words,
                "use " + Setting.RISKS_OF_OLDER_STATE,
                reason.gapsAccepted())
            .addTo(plan);
      } else {
        plan.warn(words);
      }
    }
  }

  private static final String SCRIPT = HostScripts.load(HoldGaps.class, "ways-in.sh");
  private static final int HIGHEST_PORT = 65_535;
  private static final int LOCAL_CONNECT_MILLIS = 200;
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
        servesEndpointDirectly(balancers, seen)
            ? List.of()
            : findProxies(firewall.host()).stream()
                .filter(name -> !name.equals("haproxy") || balancers.fronts().isEmpty())
                .toList(),
        firewall.client().filter(address -> !isOfThisMachine(address)),
        balancers.sharedFronts(firewall.port()),
        firewall
            .client()
            .filter(HoldGaps::isOfThisMachine)
            .flatMap(own -> findOwnBalancer(own, seen, firewall.port())),
        seen.is("ipv6") && !trial.closesIpv6());
  }

  /**
   * Behind a floating address or an outer balancer, packets no longer have the endpoint's address.
   */
  private static boolean servesEndpointDirectly(LocalBalancers balancers, HostAnswers seen) {
    return balancers.listening().stream()
        .anyMatch(place ->
            hasAddress(seen, IpAddresses.parseHost(place.host()))
                || balancers.programs().stream().anyMatch(one -> !PROXIES.contains(one.name())));
  }

  private static boolean hasAddress(HostAnswers host, Optional<InetAddress> address) {
    return host.all("address").stream().map(IpAddresses::parseHost).anyMatch(address::equals);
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

  /**
   * A proxy opens its own connection, so the API sees this machine's address, which must get in. It
   * may listen at the API's port or at the endpoint's.
   */
  private static Optional<PortProbe.Place> findOwnBalancer(
      InetAddress own, HostAnswers seen, String port) {
    if (hasAddress(seen, Optional.of(own))) {
      return Optional.empty(); // The SDK runs on that host.
    }
    return Stream.concat(Stream.of(port), seen.all("port").stream())
        .distinct()
        .map(Integer::parseInt)
        .filter(one -> one <= HIGHEST_PORT)
        .filter(one -> ownAddresses(own).anyMatch(at -> listens(new InetSocketAddress(at, one))))
        .map(one -> new PortProbe.Place(own.getHostAddress(), one))
        .findFirst();
  }

  /** The balancer can listen at another address than the one from which it connects. */
  private static Stream<InetAddress> ownAddresses(InetAddress first) {
    try {
      return Stream.concat(
              Stream.of(first),
              NetworkInterface.networkInterfaces()
                  .flatMap(NetworkInterface::inetAddresses)
                  .toList()
                  .stream())
          .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
          .distinct();
    } catch (SocketException e) {
      return Stream.of(first);
    }
  }

  private static boolean listens(InetSocketAddress place) {
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(place, LOCAL_CONNECT_MILLIS);
      return true;
    } catch (IOException closed) {
      return false;
    }
  }

  List<Gap> tell(String host) {
    List<Gap> all = new ArrayList<>();
    if (!pods.isEmpty()) {
      all.add(
          new Gap(
              Gap.Reach.LOCAL,
              "pods",
              "The SDK cannot hold these pods, which use the network of %s: %s. They act on the restored state at once; a cloud controller manager removes the nodes of machines that are gone."
                  .formatted(host, String.join(", ", pods))));
    }
    if (!proxies.isEmpty()) {
      all.add(
          new Gap(
              Gap.Reach.LIKELY,
              String.join(", ", proxies),
              "%s runs on %s. If it forwards to the API, other hosts reach the API through it despite the hold: then stop it until you release the controllers."
                  .formatted(String.join(", ", proxies), host)));
    }
    gateway.ifPresent(address ->
        all.add(
            new Gap(
                Gap.Reach.LIKELY,
                "gateway " + address.getHostAddress(),
                "The hold on %s lets %s in, because the SDK connects through that jump host or gateway. If the API's load balancer or other nodes use that address too, their kubelets reach the API: then take %s out of the load balancer until you release the controllers."
                    .formatted(host, address.getHostAddress(), host))));
    if (!shared.isEmpty()) {
      all.add(
          new Gap(
              Gap.Reach.FOUND,
              "shared frontend",
              "haproxy on %s leads from port %s to the API and to other servers, so the hold leaves it open. Workers get in there: disable the API's backend until you release the controllers."
                  .formatted(
                      host,
                      shared.stream()
                          .map(place -> "" + place.port())
                          .distinct()
                          .collect(Collectors.joining(", ")))));
    }
    ownBalancer.ifPresent(place ->
        all.add(
            new Gap(
                Gap.Reach.FOUND,
                "balancer on this machine",
                "The hold on %s lets %s in, which is this machine, and a program here listens at port %s. If that is the API's load balancer, workers get in through it: take %s out of it until you release the controllers."
                    .formatted(host, place.host(), place.port(), host))));
    if (ipv6) {
      all.add(
          new Gap(
              Gap.Reach.LIKELY,
              "IPv6",
              "%s has neither a working nft nor a working ip6tables, so other hosts still reach the API over IPv6. Install nftables there."
                  .formatted(host)));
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
