package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.Hazard;
import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.SnapshotSource;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.HistoryObserver;
import io.clusterrecovery.etcd.internal.history.KnownHost;
import io.clusterrecovery.etcd.internal.members.AnswerPatience;
import io.clusterrecovery.etcd.internal.members.HostsWithoutLogin;
import io.clusterrecovery.etcd.internal.members.LostHost;
import io.clusterrecovery.etcd.internal.members.PlaceObserver;
import io.clusterrecovery.etcd.internal.members.QuorumObserver;
import io.clusterrecovery.etcd.internal.members.Witnesses;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.status.StatusObserver;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.plan.HazardEntry;
import io.clusterrecovery.internal.shared.plan.Permissions;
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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings of a restore.
 *
 * @param snapshot where it comes from; empty if the survivor's own data is kept
 */
public record RestoreSettings(
    Survivor own,
    Others others,
    Platform platform,
    Optional<SnapshotSource> snapshot,
    RestoreKind kind,
    Overrides overrides,
    Tuning tuning) {

  /** The member on which etcd is restored. */
  public record Survivor(RemoteHost host, EtcdCluster etcd, String memberName, URI peerUrl) {}

  /**
   * The other members.
   *
   * @param lost those that the caller vouches are off
   * @param memberHosts their hosts, by the members' names
   * @param lostHosts the hosts of lost members, as far as they were given, likewise
   * @param witnesses who tells from outside whether their hosts are on
   * @param witnessRequired whether the caller's word alone is not enough
   * @param masters all that were given, also those without a member
   * @param foreign the addresses that the caller says are another cluster's
   * @param seenServing the ids of the members that the caller has seen with quorum
   * @param unchecked the lost members without a given host that count as lost although it is on
   */
  public record Others(
      Set<String> lost,
      Map<String, RemoteHost> memberHosts,
      Map<String, LostHost> lostHosts,
      Witnesses witnesses,
      boolean witnessRequired,
      List<GivenMaster> masters,
      List<String> foreign,
      List<String> seenServing,
      Set<String> unchecked) {
    /** Takes them as the caller has given them. */
    public Others(
        Set<String> lost,
        Map<String, RemoteHost> memberHosts,
        Map<String, LostHost> lostHosts,
        Witnesses witnesses,
        boolean witnessRequired,
        List<String> foreign,
        List<String> seenServing,
        Set<String> unchecked) {
      this(
          lost,
          memberHosts,
          lostHosts,
          witnesses,
          witnessRequired,
          masters(lost, memberHosts, lostHosts, witnesses.hosts()),
          List.copyOf(foreign),
          List.copyOf(seenServing),
          unchecked);
    }

    /** {@return the addresses of given masters that lead to another cluster by now} */
    List<String> reassignedAddresses() {
      return masters.stream()
          .filter(GivenMaster::isReassigned)
          .flatMap(given -> given.address().stream())
          .toList();
    }

    private static List<GivenMaster> masters(
        Set<String> lost,
        Map<String, RemoteHost> memberHosts,
        Map<String, LostHost> lostHosts,
        Map<String, Master> addresses) {
      return Stream.of(lost, memberHosts.keySet(), addresses.keySet())
          .flatMap(Set::stream)
          .distinct()
          .sorted()
          .map(name ->
              new GivenMaster(
                  name,
                  Optional.ofNullable(addresses.get(name)).map(Master::address),
                  Optional.ofNullable(lostHosts.get(name))
                      .map(LostHost::host)
                      .or(() -> Optional.ofNullable(memberHosts.get(name))),
                  lost.contains(name)))
          .toList();
    }

    public Others {
      lost = Collections.unmodifiableSet(new LinkedHashSet<>(lost));
      unchecked = Collections.unmodifiableSet(new LinkedHashSet<>(unchecked));
      memberHosts = Collections.unmodifiableMap(new LinkedHashMap<>(memberHosts));
      lostHosts = Collections.unmodifiableMap(new LinkedHashMap<>(lostHosts));
    }
  }

  /**
   * The platform of the control plane.
   *
   * @param service what starts etcd, if the SDK knows that of the method
   * @param apiHosts the hosts of the API servers; the survivor unless others were given
   */
  public record Platform(
      RestoreMethod method,
      Optional<EtcdService> service,
      Optional<InventoryMethod> byInventory,
      List<RemoteHost> apiHosts) {}

  /**
   * The safety checks that the caller has overridden. A plan shows each one as forced.
   *
   * @param acceptedAge how old the snapshot may be, where the caller has said so
   */
  public record Overrides(Set<Setting> flags, Optional<Duration> acceptedAge) {
    public Overrides {
      flags = Set.copyOf(flags);
    }
  }

  /**
   * The settings that have defaults, and override no check.
   *
   * @param oldMembersWatch how long the restored etcd's log is watched
   * @param namingLoss whether the plan names what would be lost
   * @param lastKnownRevision the highest revision the caller has seen, 0 if none
   * @param safetyFolder where safety snapshots are kept on this machine
   * @param protection gives the file that is kept in place of a plain safety snapshot
   */
  public record Tuning(
      Duration oldMembersWatch,
      boolean namingLoss,
      long lastKnownRevision,
      Path safetyFolder,
      UnaryOperator<Path> protection,
      Duration healthyLimit) {}

  public RestoreSettings {
    String memberName = own.memberName();
    if (others.lost().contains(memberName) && !kind.emptyHost()) {
      throw new IllegalArgumentException(
          "'%s' is the survivor, so it cannot be lost: lost(…) is for the other members"
              .formatted(memberName));
    }
    if (others.memberHosts().containsKey(memberName)) {
      throw new IllegalArgumentException(
          "'%s' is the survivor, so its host is known: memberHost(…) is for the other members"
              .formatted(memberName));
    }
  }

  public RemoteHost survivor() {
    return own.host();
  }

  public EtcdCluster etcd() {
    return own.etcd();
  }

  public String memberName() {
    return own.memberName();
  }

  public URI peerUrl() {
    return own.peerUrl();
  }

  public Set<String> lost() {
    return others.lost();
  }

  public Map<String, RemoteHost> memberHosts() {
    return others.memberHosts();
  }

  public Map<String, LostHost> lostHosts() {
    return others.lostHosts();
  }

  public Witnesses witnesses() {
    return others.witnesses();
  }

  public RestoreMethod method() {
    return platform.method();
  }

  public Optional<EtcdService> service() {
    return platform.service();
  }

  public List<RemoteHost> apiHosts() {
    return platform.apiHosts();
  }

  /** {@return the hazard of giving up later writes that this member has} */
  HazardEntry avoidableLoss(String member, String danger) {
    return new HazardEntry(
        Hazard.Kind.AVOIDABLE_LOSS,
        member,
        danger,
        "use " + Setting.AVOIDABLE_LOSS,
        forces(Setting.AVOIDABLE_LOSS));
  }

  public boolean forces(Setting override) {
    return overrides.flags().contains(override);
  }

  /** {@return what asks the members for signs of quorum} */
  QuorumObserver observer(AnswerPatience patience, RunContext run) {
    return new QuorumObserver(
        EtcdEndpoints.of(etcd()),
        survivor(),
        memberName(),
        peerUrl(),
        lost(),
        memberHosts(),
        lostHosts(),
        new HostsWithoutLogin(
            EtcdEndpoints.of(etcd()),
            survivor(),
            others.unchecked(),
            Stream.of(
                    Permissions.of(run).newMasters().stream().map(Master::address).toList(),
                    others.masters().stream()
                        .filter(given -> !given.lost())
                        .flatMap(given -> given.address().stream())
                        .toList(),
                    others.foreign(),
                    others.reassignedAddresses())
                .flatMap(List::stream)
                .toList()),
        witnesses(),
        others.reassignedAddresses(),
        method(),
        kind.emptyHost(),
        RestoreCheckpoint.of(run).map(RestoreCheckpoint::clusterId),
        patience);
  }

  /** {@return what asks the places at which another member may run} */
  PlaceObserver placeObserver() {
    return new PlaceObserver(EtcdEndpoints.of(etcd()), survivor(), this::hasQuorumOn);
  }

  /** An etcd that cannot be asked may serve. */
  private boolean hasQuorumOn(RemoteHost host) {
    KnownHost known = new KnownHost(Optional.empty(), KnownHost.Part.STAYS, host, Optional.empty());
    return histories().observe(List.of(known)).get(0).history().stream()
        .allMatch(member -> member.state() == ProcessState.SERVES);
  }

  HistoryObserver histories() {
    return new HistoryObserver(new StatusObserver(method(), service()));
  }

  /** {@return the hosts of all other members, lost or not, by the members' names} */
  Map<String, RemoteHost> otherHosts() {
    Map<String, RemoteHost> all = new LinkedHashMap<>(memberHosts());
    lostHosts().forEach((name, given) -> all.putIfAbsent(name, given.host()));
    return all;
  }

  /**
   * The hosts to lock. {@link MemberFence} adds those of lost members where it finds the member.
   */
  public List<RemoteHost> hosts() {
    return Stream.of(List.of(survivor()), memberHosts().values(), apiHosts())
        .flatMap(Collection::stream)
        .distinct()
        .toList();
  }

  /** {@return the lost members whose address the empty host has} */
  Set<String> reused() {
    return lostHosts().entrySet().stream()
        .filter(
            given -> kind.emptyHost() && given.getValue().host().name().equals(survivor().name()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** {@return the kind of the restore, for people who find its lock} */
  String words() {
    return rewind()
        ? LockEntry.REWIND + ", which discards every write after its snapshot"
        : "a restore of %s on %s".formatted(sourceInWords(), memberName());
  }

  private String sourceInWords() {
    if (snapshot.isPresent()) {
      return "a snapshot";
    }
    return kind.databaseCopy() ? "a copy of the member's database" : "the member's own data";
  }

  boolean rewind() {
    return forces(Setting.REWIND);
  }

  /**
   * {@return these settings with other names for members} A master without a new name is no member
   * any more, and stays only among those that were given.
   */
  RestoreSettings renamed(Function<String, Optional<String>> rename) {
    Others now =
        new Others(
            renamed(lost(), rename),
            renamed(memberHosts(), rename),
            renamed(lostHosts(), rename),
            new Witnesses(witnesses().all(), renamed(witnesses().hosts(), rename)),
            others.witnessRequired(),
            others.masters().stream()
                .map(given -> rename.apply(given.member()).map(given::renamed).orElse(given))
                .toList(),
            others.foreign(),
            others.seenServing(),
            renamed(others.unchecked(), rename));
    return new RestoreSettings(own, now, platform, snapshot, kind, overrides, tuning);
  }

  private static Set<String> renamed(Set<String> names, Function<String, Optional<String>> rename) {
    return names.stream()
        .flatMap(name -> rename.apply(name).stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static <T> Map<String, T> renamed(
      Map<String, T> byName, Function<String, Optional<String>> rename) {
    Map<String, T> renamed = new LinkedHashMap<>();
    byName.forEach((name, value) -> rename.apply(name).ifPresent(now -> renamed.put(now, value)));
    return renamed;
  }

  /** The caller's overrides, by the names of the setters. */
  List<String> forced() {
    Stream<String> unchecked =
        lostHosts().entrySet().stream()
            .filter(given -> given.getValue().uncheckedAccepted())
            .map(given -> Setting.UNCHECKED_HOST.quoting(given.getKey()));
    return Stream.of(
            overrides.flags().stream().sorted().map(Setting::toString),
            overrides.acceptedAge().map(Setting.SNAPSHOT_AGE::with).stream(),
            unchecked,
            others.unchecked().stream().map(Setting.UNCHECKED_HOST::quoting))
        .flatMap(some -> some)
        .toList();
  }

  /** {@return the same with a source} */
  RestoreSettings withSource(Optional<SnapshotSource> file, boolean databaseCopy) {
    RestoreKind chosen =
        new RestoreKind(databaseCopy, kind.damageRequired(), kind.emptyHost(), kind.keep());
    return new RestoreSettings(own, others, platform, file, chosen, overrides, tuning);
  }
}
