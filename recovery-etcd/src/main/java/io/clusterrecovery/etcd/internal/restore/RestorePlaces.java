package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.etcd.internal.members.OldAddresses;
import io.clusterrecovery.etcd.internal.members.Place;
import io.clusterrecovery.etcd.internal.members.Places;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes the {@link Places} of a restore or its rollback, whatever its source. These are the members
 * of each list, the addresses that a master has left, the masters that the caller names, and the
 * members that earlier restores have dropped.
 *
 * @param listed the members of the survivor's list, of the source, and of this run's first attempt
 * @param present those that may run; the survivor itself need not be among them
 * @param removed tells whether the cluster has removed the member of a given master
 * @param needsLogin tells whether a host that is to be fenced must be searched too
 */
record RestorePlaces(
    RestoreSettings settings,
    List<GivenMaster> masters,
    List<EtcdMember> listed,
    List<EtcdMember> present,
    Predicate<String> removed,
    Predicate<EtcdMember> needsLogin) {

  /** Reads the survivor's addresses only if a list has its member at another one. */
  Places collect(
      SupersededPlaces earlier,
      Map<String, String> clusterIds,
      Optional<ClusterIdentity> kubernetes) {
    List<Place> places = new ArrayList<>(ofMembers());
    places.addAll(ofOldAddresses());
    places.addAll(ofUnlistedMasters());
    earlier.places().stream()
        .filter(old -> places.stream().noneMatch(place -> covers(place, old)))
        .toList()
        .forEach(places::add);
    List<String> reassigned = settings.others().reassignedAddresses();
    Map<String, String> clusters = new HashMap<>(earlier.clusterIds());
    clusters.putAll(clusterIds);
    return new Places(
        places,
        Stream.concat(Stream.of(survivor()), present.stream()).toList(),
        new Places.Marks(
            earlier.ids(), clusters, kubernetes, reassigned, settings.others().foreign()));
  }

  private List<Place> ofMembers() {
    List<Place> places = new ArrayList<>();
    for (EtcdMember member : listed) {
      Optional<GivenMaster> given = givenFor(member);
      if (isSurvivor(member)
          || given.filter(GivenMaster::isReassigned).isPresent()
          || places.stream().anyMatch(place -> place.member().id().equals(member.id()))) {
        continue;
      }
      places.add(
          new Place(
              given.map(RestorePlaces::kindOf).orElse(Place.Kind.LOST),
              MemberName.label(member),
              given.flatMap(GivenMaster::address).map(at -> alsoAt(at, member)).orElse(member),
              given
                  .filter(one -> one.lost() || needsLogin.test(member))
                  .flatMap(GivenMaster::login)));
    }
    return places;
  }

  private List<Place> ofUnlistedMasters() {
    List<Place> places = new ArrayList<>();
    for (GivenMaster given : masters) {
      String name = given.member();
      boolean hasMember =
          (name.equals(settings.memberName()) && !settings.kind().emptyHost())
              || Stream.concat(listed.stream(), given.lost() ? Stream.empty() : present.stream())
                  .anyMatch(member -> MemberName.means(name, member));
      if (!hasMember && !given.isReassigned() && given.address().isPresent()) {
        EtcdMember unknown =
            new EtcdMember(name, name, List.of(), List.of(), EtcdMember.Role.LEARNER);
        places.add(
            new Place(
                removed.test(name) ? Place.Kind.DROPPED : kindOf(given),
                name,
                alsoAt(given.address().get(), unknown),
                given.login()));
      }
    }
    return places;
  }

  /** The machine that had a master's name or disk before may still run. */
  private List<Place> ofOldAddresses() {
    Map<String, String> moved =
        settings.platform().byInventory().map(InventoryMethod::movedMembers).orElse(Map.of());
    List<EtcdMember> left = new ArrayList<>(withoutOwnAddresses(survivorsOtherUrls()));
    listed.stream()
        .filter(member -> moved.containsKey(member.name()) && !isSurvivor(member))
        .forEach(left::add);
    return OldAddresses.of(
        left,
        masters.stream()
            .filter(given -> !given.lost())
            .flatMap(given -> given.address().stream())
            .toList());
  }

  /**
   * {@return the survivor's entries, with only the URLs that may be another machine's} A member
   * that keeps its peer URL keeps its further ones too, which may be behind a NAT. But that URL can
   * be a name that has moved to a new host.
   */
  private List<EtcdMember> survivorsOtherUrls() {
    MasterIdentity known = MasterIdentity.ofHost(Places.urls(survivor()).map(Urls::host).toList());
    Predicate<URI> unknown =
        url -> !known.isAt(List.of(url)) && !IpAddresses.isOfEveryHost(Urls.host(url));
    return listed.stream()
        .filter(this::isSurvivor)
        .map(old ->
            OldAddresses.only(
                url ->
                    unknown.test(url)
                        && !(old.peerUrls().contains(settings.peerUrl())
                            && old.peerUrls().contains(url)),
                old))
        .filter(old -> Places.urls(old).findAny().isPresent())
        .toList();
  }

  private List<EtcdMember> withoutOwnAddresses(List<EtcdMember> entries) {
    if (entries.isEmpty()) {
      return entries;
    }
    HostIdentity host = HostIdentity.of(settings.survivor(), entries);
    return entries.stream()
        .map(old -> OldAddresses.only(url -> !host.leadsHere(Urls.host(url)), old))
        .toList();
  }

  /** An empty host is none of the old members, whatever its name. */
  private boolean isSurvivor(EtcdMember member) {
    return !settings.kind().emptyHost() && member.name().equals(settings.memberName());
  }

  private EtcdMember survivor() {
    return new EtcdMember(
        "",
        settings.memberName(),
        List.of(settings.peerUrl()),
        List.of(endpoint()),
        EtcdMember.Role.VOTER);
  }

  private URI endpoint() {
    return EtcdEndpoints.of(settings.etcd()).first();
  }

  private Optional<GivenMaster> givenFor(EtcdMember member) {
    return masters.stream().filter(given -> MemberName.means(given.member(), member)).findFirst();
  }

  private static Place.Kind kindOf(GivenMaster given) {
    return given.lost() || given.login().isEmpty() ? Place.Kind.LOST : Place.Kind.REJOINING;
  }

  /** A DNS name in a peer URL moves to a successor, while the old host keeps its address. */
  private EtcdMember alsoAt(String address, EtcdMember member) {
    URI peer = Urls.at(address, member.peerUrls().stream().findFirst().orElse(settings.peerUrl()));
    return new EtcdMember(
        member.id(),
        member.name(),
        Stream.concat(member.peerUrls().stream(), Stream.of(peer)).distinct().toList(),
        member.clientUrls(),
        member.role());
  }

  private static boolean covers(Place place, Place other) {
    return place.member().id().equals(other.member().id())
        && Places.urls(place.member()).toList().containsAll(Places.urls(other.member()).toList());
  }
}
