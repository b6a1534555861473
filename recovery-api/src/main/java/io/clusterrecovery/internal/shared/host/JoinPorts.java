package io.clusterrecovery.internal.shared.host;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.stream.Collectors.joining;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The connections that joins need between hosts, and the one refusal for all that are closed. */
public final class JoinPorts {
  /** kubeadm has no setting for it (EtcdListenClientPort in its app/constants). */
  private static final int CLIENT_PORT = 2379;

  private JoinPorts() {}

  /** A member's host, and the URLs at which the others must reach it. */
  public record Member(RemoteHost host, List<URI> urls) {
    /** {@return a member at an IP address} A name gives no URLs, since it may yet move. */
    public static Member at(RemoteHost host, String address, URI peerUrl, boolean withClientPort) {
      return new Member(
          host,
          Stream.concat(
                  Stream.of(portOf(peerUrl)),
                  withClientPort ? Stream.of(CLIENT_PORT) : Stream.empty())
              .filter(any -> Master.isIpAddress(address))
              .map(port ->
                  URI.create(
                      "%s://%s:%s"
                          .formatted(peerUrl.getScheme(), IpAddresses.bracketed(address), port)))
              .toList());
    }
  }

  /** A URL that does not answer from a host. */
  public record Closed(URI url, RemoteHost from) {}

  /** {@return the refusal for the firewalls between the joining hosts and all members} */
  public static Optional<Refusal> findDropped(List<Member> joining, List<Member> members) {
    return refuse(joining.stream().map(Member::host).toList(), listDropped(joining, members));
  }

  /**
   * {@return the connections to and from the joining hosts that a firewall drops} Needs no running
   * etcd, and asks all hosts at once.
   */
  public static List<Closed> listDropped(List<Member> joining, List<Member> members) {
    List<Member> all = Stream.concat(joining.stream(), members.stream()).distinct().toList();
    return Concurrently.map(all, from -> dropped(from, joining.contains(from) ? all : joining))
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private static List<Closed> dropped(Member from, List<Member> others) {
    List<URI> urls =
        others.stream().filter(to -> !to.equals(from)).flatMap(to -> to.urls().stream()).toList();
    List<PortProbe.Place> dropped =
        PortProbe.findDropped(from.host(), urls.stream().map(JoinPorts::placeOf).toList());
    return urls.stream()
        .filter(url -> dropped.contains(placeOf(url)))
        .map(url -> new Closed(url, from.host()))
        .toList();
  }

  /** {@return the refusal that names each of them; empty if there is none} */
  public static Optional<Refusal> refuse(List<RemoteHost> joining, List<Closed> closed) {
    Map<String, List<String>> byHost =
        closed.stream()
            .distinct()
            .collect(
                Collectors.groupingBy(
                    one -> labelOf(one.from()),
                    LinkedHashMap::new,
                    Collectors.mapping(one -> one.url().toString(), Collectors.toList())));
    List<String> ports =
        closed.stream()
            .map(one -> portOf(one.url()))
            .distinct()
            .sorted()
            .map(String::valueOf)
            .toList();
    return closed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.PEER_CONNECTION_FAILED,
                "%s could not join: %s."
                    .formatted(
                        ShortList.all(joining.stream().map(Labeled::labelOf).toList()),
                        byHost.entrySet().stream()
                            .map(one ->
                                "%s %s not answer from %s"
                                    .formatted(
                                        ShortList.all(one.getValue()),
                                        one.getValue().size() == 1 ? "does" : "do",
                                        one.getKey()))
                            .collect(joining("; "))),
                "Open %s %s between the members, in the hosts' firewalls and in the network. Then plan again."
                    .formatted(ports.size() == 1 ? "port" : "ports", ShortList.all(ports))));
  }

  private static PortProbe.Place placeOf(URI url) {
    return new PortProbe.Place(MasterIdentity.hostOf(url), portOf(url));
  }

  /** etcd takes no URL without a port (NewURLs in its client/pkg/types/urls.go). */
  private static int portOf(URI url) {
    return Integer.parseInt(url.getRawAuthority().replaceFirst(".*:", ""));
  }
}
