package io.clusterrecovery.etcd.internal.members;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.Witness;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.internal.shared.host.NameLookup;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The witnesses that can tell from outside whether the host of a member is on.
 *
 * @param all the witnesses, in the order in which the caller gave them
 * @param hosts which host a member is on, where the caller said so, by the member's name or id
 */
public record Witnesses(List<Witness> all, Map<String, Master> hosts) {

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Duration RESOLVING = Duration.ofSeconds(5);
  private static final int LOOKUPS = 3;
  private static final String UNNAMED = "a witness";

  public Witnesses {
    all = List.copyOf(all);
    hosts = Map.copyOf(hosts);
  }

  /**
   * Asks all of them at the same time.
   *
   * @param survivor the member on the surviving host, if it is known
   * @param resolver the host by whose resolver members reach each other
   */
  List<Testimony> about(EtcdMember member, Optional<EtcdMember> survivor, RemoteHost resolver) {
    if (all.isEmpty()) {
      return List.of();
    }
    List<Master> places = places(member, resolver);
    if (places.isEmpty()) {
      return List.of(Testimony.unasked(UNNAMED).because("the member's address is not known"));
    }
    Optional<Master> beside = survivor.flatMap(own -> places(own, resolver).stream().findFirst());
    return Concurrently.map(
        all,
        witness ->
            places.stream().map(place -> ask(witness, place, beside)).min(this::byWeight).get());
  }

  /** Of a host with several addresses, one may be unknown to the witness, and one may answer. */
  private int byWeight(Testimony one, Testimony other) {
    return one.state().compareTo(other.state());
  }

  private static Testimony ask(Witness witness, Master place, Optional<Master> survivor) {
    CompletableFuture<Testimony> asked =
        Concurrently.start(
            () -> survivor.isPresent() ? witness.of(place, survivor.get()) : witness.of(place));
    try {
      Testimony said =
          Concurrently.join(asked.completeOnTimeout(late(), LIMIT.toSeconds(), TimeUnit.SECONDS));
      return said == null ? Testimony.unasked(UNNAMED).because("it said nothing") : said;
    } catch (RuntimeException e) {
      return Testimony.unasked(UNNAMED).because(FailureText.of(e));
    }
  }

  private static Testimony late() {
    return Testimony.unasked(UNNAMED).because("no answer within " + LIMIT.toSeconds() + " seconds");
  }

  /** {@return a member's host, if the caller has named it} */
  public Optional<Master> hostOf(EtcdMember member) {
    return hosts.entrySet().stream()
        .filter(given -> MemberName.means(given.getKey(), member))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private List<Master> places(EtcdMember member, RemoteHost resolver) {
    return hostOf(member)
        .map(List::of)
        .orElseGet(() ->
            addresses(member, resolver).stream()
                .map(address -> new Master(MemberName.given(member), address))
                .toList());
  }

  /** {@return whether a member has an address of a master, as the resolver's host sees it} */
  public static boolean isAt(EtcdMember member, Master master, RemoteHost resolver) {
    return MasterIdentity.of(master).hasAnyAddress(addresses(member, resolver));
  }

  /** {@return whether a URL leads to these addresses alone, as the resolver's host sees it} */
  static boolean leadsOnlyTo(URI url, List<String> addresses, RemoteHost resolver) {
    return leadsOnlyTo(Urls.host(url), addresses, resolver);
  }

  static boolean leadsOnlyTo(String host, List<String> addresses, RemoteHost resolver) {
    List<String> found = addresses.isEmpty() ? List.of() : named(host, resolver).toList();
    MasterIdentity theirs = MasterIdentity.ofHost(addresses);
    return !found.isEmpty() && found.stream().allMatch(one -> theirs.hasAnyAddress(List.of(one)));
  }

  private static List<String> addresses(EtcdMember member, RemoteHost resolver) {
    return Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
        .map(Urls::host)
        .distinct()
        .flatMap(host -> named(host, resolver))
        .filter(address -> !IpAddresses.isOfEveryHost(address))
        .distinct()
        .toList();
  }

  /** One answer that gets lost must not be what keeps a witness from being asked. */
  static Stream<String> named(String host, RemoteHost resolver) {
    for (int look = 1; look < LOOKUPS; look++) {
      Reading<List<String>> found = NameLookup.findAddresses(resolver, host, RESOLVING);
      // A host that hangs would cost its limit each time.
      if (!(found instanceof Reading.Failed<List<String>> failed)
          || failed.why() instanceof TimedOutException) {
        return found.orNote("where " + host + " leads").stream().flatMap(List::stream);
      }
    }
    return NameLookup.findOrNote(resolver, host, RESOLVING).stream();
  }
}
