package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.SnapshotSource;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.health.EtcdService;
import io.clusterrecovery.etcd.internal.history.HistoryObserver;
import io.clusterrecovery.etcd.internal.members.LostHost;
import io.clusterrecovery.etcd.internal.members.Patience;
import io.clusterrecovery.etcd.internal.members.QuorumObserver;
import io.clusterrecovery.etcd.internal.members.Witnesses;
import io.clusterrecovery.etcd.internal.status.StatusObserver;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a restore was told.
 *
 * @param snapshot where it comes from; empty if the survivor's own data is kept
 * @param newPeerUrl whether the survivor may get a peer URL that the cluster does not know
 * @param lost the members that the caller vouches are off
 * @param memberHosts the hosts of other members, by the members' names
 * @param lostHosts the hosts of lost members, as far as they were given, likewise
 * @param witnesses who tells from outside whether other members' hosts are on
 * @param witnessRequired whether the caller's word alone is not enough
 * @param namingLoss whether the plan names what would be lost
 * @param disarmingNoSpace whether the alarm NOSPACE is disarmed in the restored etcd
 * @param acceptedAge how old the snapshot may be, where the caller has said so
 * @param lastKnownRevision the highest revision the caller has seen, 0 if none
 * @param safetyFolder where safety snapshots are kept on this machine
 * @param withoutSafetySnapshots whether none are taken
 * @param oldMembersWatch how long the restored etcd's log is watched
 * @param service what starts etcd, if the SDK knows that of the method
 * @param apiHosts the hosts of the API servers; the survivor unless others were given
 */
public record RestoreSettings(
    RemoteHost survivor,
    EtcdCluster etcd,
    Optional<SnapshotSource> snapshot,
    String memberName,
    URI peerUrl,
    boolean newPeerUrl,
    RestoreMethod method,
    Set<String> lost,
    Map<String, RemoteHost> memberHosts,
    Map<String, LostHost> lostHosts,
    Witnesses witnesses,
    boolean witnessRequired,
    boolean withoutChecksum,
    boolean snapshotsMembers,
    boolean namingLoss,
    boolean disarmingNoSpace,
    Optional<Duration> acceptedAge,
    long lastKnownRevision,
    Duration oldMembersWatch,
    Path safetyFolder,
    boolean withoutSafetySnapshots,
    Duration healthyLimit,
    RestoreKind kind,
    Optional<EtcdService> service,
    List<RemoteHost> apiHosts) {

  public RestoreSettings {
    lost = Collections.unmodifiableSet(new LinkedHashSet<>(lost));
    memberHosts = Collections.unmodifiableMap(new LinkedHashMap<>(memberHosts));
    lostHosts = Collections.unmodifiableMap(new LinkedHashMap<>(lostHosts));
    if (lost.contains(memberName) && !kind.emptyHost()) {
      throw new IllegalArgumentException(
          "'%s' is the survivor, so it cannot be lost: lost(…) is for the other members"
              .formatted(memberName));
    }
    if (memberHosts.containsKey(memberName)) {
      throw new IllegalArgumentException(
          "'%s' is the survivor, so its host is known: memberHost(…) is for the other members"
              .formatted(memberName));
    }
  }

  /** {@return what asks the members for signs of quorum} */
  QuorumObserver observer(Patience patience) {
    return new QuorumObserver(
        EtcdEndpoints.of(etcd),
        survivor,
        memberName,
        peerUrl,
        lost,
        memberHosts,
        lostHosts,
        witnesses,
        method,
        kind.emptyHost(),
        patience);
  }

  HistoryObserver histories() {
    return new HistoryObserver(new StatusObserver(method, service));
  }

  /** {@return the hosts of all other members, lost or not, by the members' names} */
  Map<String, RemoteHost> otherHosts() {
    Map<String, RemoteHost> all = new LinkedHashMap<>(memberHosts);
    lostHosts.forEach((name, given) -> all.putIfAbsent(name, given.host()));
    return all;
  }

  /** The hosts to lock. Those of lost members are left out: they may be other machines by now. */
  public List<RemoteHost> hosts() {
    return Stream.of(List.of(survivor), memberHosts.values(), apiHosts)
        .flatMap(Collection::stream)
        .distinct()
        .toList();
  }

  /** {@return the lost members whose address the empty host has} */
  Set<String> reused() {
    return lostHosts.entrySet().stream()
        .filter(lost -> kind.emptyHost() && lost.getValue().host().name().equals(survivor.name()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  boolean rewind() {
    return kind.rewind();
  }

  /** {@return these settings with other names for members; one without a new name is left out} */
  RestoreSettings renamed(Function<String, Optional<String>> rename) {
    return new RestoreSettings(
        survivor,
        etcd,
        snapshot,
        memberName,
        peerUrl,
        newPeerUrl,
        method,
        lost.stream()
            .flatMap(name -> rename.apply(name).stream())
            .collect(Collectors.toCollection(LinkedHashSet::new)),
        renamed(memberHosts, rename),
        renamed(lostHosts, rename),
        new Witnesses(witnesses.all(), renamed(witnesses.hosts(), rename)),
        witnessRequired,
        withoutChecksum,
        snapshotsMembers,
        namingLoss,
        disarmingNoSpace,
        acceptedAge,
        lastKnownRevision,
        oldMembersWatch,
        safetyFolder,
        withoutSafetySnapshots,
        healthyLimit,
        kind,
        service,
        apiHosts);
  }

  private static <T> Map<String, T> renamed(
      Map<String, T> byName, Function<String, Optional<String>> rename) {
    Map<String, T> renamed = new LinkedHashMap<>();
    byName.forEach((name, value) -> rename.apply(name).ifPresent(now -> renamed.put(now, value)));
    return renamed;
  }

  /** What the caller forced, by the names of the setters. */
  List<String> forced() {
    Stream<String> unchecked =
        lostHosts.entrySet().stream()
            .filter(given -> given.getValue().uncheckedAccepted())
            .map(given -> "acceptUncheckedHost(\"%s\")".formatted(given.getKey()));
    Stream<String> others =
        Stream.of(
            rewind() ? "rewind()" : "",
            withoutChecksum ? "acceptSnapshotWithoutChecksum()" : "",
            snapshotsMembers ? "acceptMemberListOfSnapshot()" : "",
            disarmingNoSpace ? "disarmNoSpaceAlarm()" : "",
            newPeerUrl ? "acceptNewPeerUrl()" : "",
            withoutSafetySnapshots ? "withoutSafetySnapshots()" : "",
            acceptedAge.map("acceptSnapshotAge(%s)"::formatted).orElse(""));
    return Stream.concat(others, unchecked).filter(setter -> !setter.isEmpty()).toList();
  }
}
