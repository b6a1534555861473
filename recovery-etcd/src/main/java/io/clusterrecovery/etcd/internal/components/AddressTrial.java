package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.components.AddressLadder.Fault;
import io.clusterrecovery.etcd.internal.components.AddressLadder.Owner;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.internal.shared.host.HostAddresses;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Asks the questions of the {@link AddressLadder} on the hosts. Changes nothing.
 *
 * @param masters those that answer, by name
 * @param silent the addresses of the others, by name
 */
public record AddressTrial(Map<String, RemoteHost> masters, Map<String, String> silent) {
  /** A link's evidence stands below its host's name. */
  static final String CLIENT = "this host";

  /** {@return the trial of a host without a view of other masters} */
  static AddressTrial alone(String name, RemoteHost host) {
    return new AddressTrial(Map.of(name, host), Map.of());
  }

  /** {@return why one of the masters does not reach a URL; empty if it does} */
  public Optional<Fault> climb(String client, URI url, List<String> reachedBy) {
    return climb(client, url, ask(host(client), url), reachedBy);
  }

  /** Likewise, where the master has just tried. */
  Optional<Fault> climb(String client, URI url, PeerPort answer, List<String> reachedBy) {
    Owner owner = answer == PeerPort.SILENT ? findOwner(client, url) : new Owner.Nobody();
    return new AddressLadder(url, CLIENT, answer, owner, reachedBy).climb();
  }

  /**
   * {@return who has the address of a URL that is meant for this master} An IP address that the
   * master lacks may be that of a NAT.
   *
   * @param own what the master itself gets there
   */
  public static Owner meantFor(String name, RemoteHost host, URI url, PeerPort own) {
    String target = Urls.host(url);
    MentionedPaths there = MentionedPaths.read(host, List.of(target));
    List<String> addresses = there.resolve(target);
    if (!there.isOwn(target) && !addresses.isEmpty() && !addresses.contains(target)) {
      return new Owner.Missed(name, addresses.getFirst());
    }
    boolean listens =
        there.isOwn(target)
            ? there.listenerAt(url).isPresent()
            : there.listeners().stream().anyMatch(one -> one.port() == Urls.port(url));
    return new Owner.Holder(name, there.listeners(), listens, own == PeerPort.OPEN);
  }

  /** The client's resolver counts, and a loopback address means the client itself. */
  private Owner findOwner(String client, URI url) {
    String target = Urls.host(url);
    MentionedPaths here = MentionedPaths.read(host(client), List.of(target));
    if (here.isOwn(target)) {
      return new Owner.Holder(client, here.listeners(), here.listenerAt(url).isPresent(), false);
    }
    List<String> addresses = here.resolve(target);
    return new TreeMap<>(masters)
        .keySet().stream()
            .filter(name -> !name.equals(client))
            .flatMap(name ->
                Reading.find(() -> findHolder(name, addresses, Urls.port(url)))
                    .orNote("whether %s has the address of %s".formatted(name, target))
                    .stream())
            .findFirst()
            .or(() ->
                silent.entrySet().stream()
                    .filter(one -> HostAddresses.contain(addresses, one.getValue()))
                    .<Owner>map(one -> new Owner.Silent(one.getKey()))
                    .findFirst())
            .orElseGet(Owner.Nobody::new);
  }

  private Optional<Owner> findHolder(String name, List<String> addresses, int port) {
    MentionedPaths there = MentionedPaths.read(host(name), List.of());
    return addresses.stream()
        .filter(there::isOwn)
        .findFirst()
        .map(address ->
            new Owner.Holder(
                name,
                there.listeners(),
                there.listenerAt(address, port).isPresent(),
                ask(host(name), urlOf(address, port)) == PeerPort.OPEN));
  }

  private static URI urlOf(String host, int port) {
    return URI.create("https://%s:%s".formatted(IpAddresses.bracketed(host), port));
  }

  private static PeerPort ask(RemoteHost from, URI url) {
    return PeerPorts.askAt(from, List.of(url)).getOrDefault(url, PeerPort.NOT_ASKED);
  }

  private RemoteHost host(String name) {
    return Objects.requireNonNull(masters.get(name), name);
  }
}
