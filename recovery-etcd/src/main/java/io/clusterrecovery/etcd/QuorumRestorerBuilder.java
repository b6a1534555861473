package io.clusterrecovery.etcd;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Witness;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.members.LostHost;
import io.clusterrecovery.etcd.internal.members.OldAddresses;
import io.clusterrecovery.etcd.internal.members.Witnesses;
import io.clusterrecovery.etcd.internal.ranking.AdvisedSource;
import io.clusterrecovery.etcd.internal.restore.ControllerHoldPolicy;
import io.clusterrecovery.etcd.internal.restore.OldMembers;
import io.clusterrecovery.etcd.internal.restore.RestoreKind;
import io.clusterrecovery.etcd.internal.restore.RestoreSettings;
import io.clusterrecovery.etcd.internal.shared.RestorerInsides;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.EtcdServices;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.StateFolder;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Collects the settings of a restore. A second call of {@link #healthyLimit} or {@link
 * #oldMembersWatch} replaces the first, a flag can be repeated, and lists such as {@link #lost}
 * grow. Any other value can be set only once. Not thread-safe.
 */
public final class QuorumRestorerBuilder {
  private static final Duration DEFAULT_HEALTHY_LIMIT = Duration.ofMinutes(5);

  private final RemoteHost survivor;
  private final List<Refusal> objections = new ArrayList<>();
  private final Set<String> lost = new LinkedHashSet<>();
  private final Map<String, RemoteHost> memberHosts = new LinkedHashMap<>();
  private final Map<String, RemoteHost> lostHosts = new LinkedHashMap<>();
  private final Set<String> unchecked = new LinkedHashSet<>();
  private final List<String> foreignHosts = new ArrayList<>();
  private final List<String> seenServing = new ArrayList<>();
  private final List<Witness> witnesses = new ArrayList<>();
  private final Map<String, Master> masters = new LinkedHashMap<>();
  private final Set<Setting> overrides = EnumSet.noneOf(Setting.class);
  private boolean witnessRequired;
  private boolean namingLoss;
  private long lastKnownRevision;
  private Duration oldMembersWatch = OldMembers.WATCHED;
  private Duration healthyLimit = DEFAULT_HEALTHY_LIMIT;
  private ControllerHoldPolicy holdPolicy = ControllerHoldPolicy.NEVER;
  private @Nullable Path safetyFolder;
  private UnaryOperator<Path> protection = UnaryOperator.identity();
  private @Nullable Duration snapshotAge;
  private @Nullable EtcdCluster etcd;
  private @Nullable SnapshotSource snapshot;
  private boolean ownData;
  private boolean databaseCopy;
  private boolean emptyHost;
  private boolean damageRequired;
  private final List<RemoteHost> apiHosts = new ArrayList<>();
  private @Nullable String memberName;
  private @Nullable String keep;
  private @Nullable URI peerUrl;
  private @Nullable RestoreMethod method;
  private @Nullable Supplier<AdvisedSource> advice;

  /** The settings that a description has made, and that the caller may make once more. */
  private final Set<String> defaults = new HashSet<>();

  static {
    RestorerInsides.implementBy(new Insides());
  }

  QuorumRestorerBuilder(RemoteHost survivor) {
    this.survivor = requireNonNull(survivor, "survivor");
  }

  /** Sets the endpoint of the survivor's own etcd. Only the first endpoint is used. */
  public QuorumRestorerBuilder etcd(EtcdCluster etcd) {
    this.etcd = once("etcd", this.etcd, etcd);
    return this;
  }

  /** Sets the snapshot file on this machine. */
  public QuorumRestorerBuilder fromSnapshot(Path file) {
    return from(new SnapshotPath(requireNonNull(file, "fromSnapshot")));
  }

  /**
   * Sets where the snapshot comes from, such as an opened backup; in place of {@link
   * #fromSnapshot}.
   */
  public QuorumRestorerBuilder from(SnapshotSource source) {
    this.snapshot = SetOnce.value("fromSnapshot", this.snapshot, source);
    return this;
  }

  /**
   * Restores a snapshot on a host that is none of its members, because no master is left. etcd must
   * be set up there, and have no data. Every member of the snapshot must be proven off or given
   * with {@link #lost}, also one whose name the new member has. Such a restore cannot be rolled
   * back.
   */
  public QuorumRestorerBuilder onEmptyHost() {
    this.emptyHost = true;
    return this;
  }

  /**
   * Restores from the survivor's own data instead of a snapshot. Under systemd and with kubeadm,
   * the restored member has every write in the survivor's log, its revisions are raised, and old
   * members stop when they reach it. The plan says if the host cannot do one of these. Writes that
   * never reached the survivor are lost.
   */
  public QuorumRestorerBuilder fromOwnData() {
    this.ownData = true;
    return this;
  }

  /**
   * Restores from a copy of the survivor's database, for a log that {@link #fromOwnData} cannot
   * use. The SDK stops etcd, and checks the copy's pages on this machine. The writes that are only
   * in etcd's log are lost; the plan counts them where it can read them. A damaged survivor is
   * refused if another voter has sound data that is as new. Under systemd and with kubeadm only.
   */
  public QuorumRestorerBuilder fromDatabaseCopy() {
    this.databaseCopy = true;
    return this;
  }

  /**
   * Takes a cluster back to the snapshot although it works. This loses acknowledged writes, and
   * takes quorum away. The SDK prepares the restored data, stops the API servers, saves a snapshot,
   * and fences every member; then it proves that quorum is lost, as in any restore. Give each other
   * member with {@link #memberHost}. {@link QuorumRestorer#rollback()} starts all members again.
   * Under systemd and with kubeadm only. Shown in plan and report.
   */
  public QuorumRestorerBuilder rewind() {
    overrides.add(Setting.REWIND);
    return this;
  }

  /**
   * Refuses while a majority of the voters has sound data, also if etcd is stopped on them: a start
   * loses nothing. Without this, a member that is stopped on its {@link #memberHost} counts as
   * lost.
   */
  public QuorumRestorerBuilder requireDamage() {
    this.damageRequired = true;
    return this;
  }

  /**
   * Gives the host of an API server, where etcd has hosts of its own; may be called for each of
   * them. The SDK checks the encryption keys, holds the controllers and restarts the API server on
   * these hosts. By default it does that on the survivor.
   *
   * @param host the host; the caller closes it
   */
  public QuorumRestorerBuilder apiHost(RemoteHost host) {
    apiHosts.add(requireNonNull(host, "host"));
    return this;
  }

  /**
   * Sets the member that will be the restored cluster's only one.
   *
   * @param name its name, as the host's etcd is configured
   * @param peerUrl its peer URL, such as {@code https://etcd-0.example.com:2380}
   */
  public QuorumRestorerBuilder member(String name, URI peerUrl) {
    this.memberName = once("member", this.memberName, MemberName.require(name));
    this.peerUrl = Urls.requireWithPort(peerUrl);
    return this;
  }

  /**
   * Accepts a peer URL in {@link #member} that the cluster does not know, for a host that has a new
   * address or name. On a host without data, it also accepts a snapshot that lacks the member's
   * name. Change etcd's settings and certificates on the host first, and restore a snapshot or a
   * copy of the database. With {@link KubeadmStaticPods#moving}, the SDK changes them, and own data
   * works too. Shown in plan and report.
   */
  public QuorumRestorerBuilder acceptNewPeerUrl() {
    overrides.add(Setting.NEW_PEER_URL);
    return this;
  }

  /**
   * Restores the chosen source although another one within reach has later writes, such as the
   * survivor's own data. A call with an accepted plan does not need this. Shown in plan and report.
   */
  public QuorumRestorerBuilder acceptLossOfNewerData() {
    overrides.add(Setting.AVOIDABLE_LOSS);
    return this;
  }

  /**
   * Lets controllers and workers act on a restored snapshot although that endangers disks in use or
   * newer machines, or brings revoked access back. Without this, the controllers then wait for
   * {@link QuorumRestorer#releaseControllers()}. Volumes are protected in any case. Shown in plan
   * and report.
   */
  public QuorumRestorerBuilder acceptRisksOfOlderState() {
    overrides.add(Setting.RISKS_OF_OLDER_STATE);
    return this;
  }

  /**
   * Confirms that these members are lost and will not come back; may be called more than once.
   * Members that only the snapshot names are checked too, because they may still run. If an SSH
   * port is open at such a member's address, the restore is refused: switch that host off, or give
   * it with {@link #lostHost}.
   *
   * @param names the names of the members; for a member without a name, its id
   */
  public QuorumRestorerBuilder lost(String... names) {
    for (String name : names) {
      lost.add(MemberName.require(name));
    }
    return this;
  }

  /**
   * Confirms that a member is {@link #lost}, and gives the way to its host in case the host answers
   * after all. If the host has this member's data, and etcd is stopped or crashes there, the
   * restore fences the host. If etcd runs there or the SDK cannot tell, the restore is refused. An
   * empty host or another machine stays untouched. If the login fails or takes 10 seconds, and the
   * survivor reaches no SSH port there, the SDK treats the member as lost. A host that is on gets
   * 20 seconds more, and refuses the restore without a login, also if it has another host key.
   *
   * @param name the member's name, or its id if it has none
   * @param host its host; the caller closes it
   * @throws IllegalArgumentException if that member's host was given already
   */
  public QuorumRestorerBuilder lostHost(String name, RemoteHost host) {
    if (!putOnce("lostHost", lostHosts, name, host)) {
      throw new IllegalArgumentException(
          "the host of member '%s' was given already".formatted(name));
    }
    return lost(name);
  }

  /**
   * Treats a member as lost although its host is on and the SDK cannot log in there, such as a
   * stranger's machine that has the address now. Shown in plan and report.
   *
   * @param name the name given with {@link #lost} or {@link #lostHost}
   */
  public QuorumRestorerBuilder acceptUncheckedHost(String name) {
    unchecked.add(MemberName.require(name));
    return this;
  }

  /**
   * Gives access to another member's host; may be called for each of them. The SDK then checks on
   * that host whether the member runs, so you need not confirm that it is {@link #lost}. Before the
   * first destructive change on the survivor, the {@link RestoreMethod} stops etcd and the programs
   * that use it on that host, and keeps them from starting.
   *
   * @param name the member's name, or its id if it has none
   * @param host its host; the caller closes it
   * @throws IllegalArgumentException if that member's host was given already
   */
  public QuorumRestorerBuilder memberHost(String name, RemoteHost host) {
    if (!putOnce("memberHost", memberHosts, name, host)) {
      throw new IllegalArgumentException(
          "the host of member '%s' was given already".formatted(name));
    }
    return this;
  }

  /**
   * Adds somebody who can tell from outside whether another member's host is on, such as a load
   * balancer or a cloud; may be called more than once. The restore is refused if a witness says
   * that a host is on and nobody can look there, even if you gave the member with {@link #lost}. A
   * member counts as lost if a witness says that its host is off.
   */
  public QuorumRestorerBuilder witness(Witness witness) {
    witnesses.add(requireNonNull(witness, "witness"));
    return this;
  }

  /**
   * Refuses the restore unless a witness confirms that each lost member is off. Use this in
   * automation: to a survivor that is cut off from the others, a working cluster looks lost.
   */
  public QuorumRestorerBuilder requireWitness() {
    this.witnessRequired = true;
    return this;
  }

  /**
   * Tells on which host a member is. By default witnesses get the member's own name, and the
   * addresses in its URLs. If the cluster does not know the name, it stands for the member without
   * a name at that address, or for none.
   *
   * @param name the member's name, or its id if it has none
   * @throws IllegalArgumentException if that member's host was given already
   */
  public QuorumRestorerBuilder memberAt(String name, Master host) {
    if (!putOnce("memberAt", masters, name, host)) {
      throw new IllegalArgumentException(
          "memberAt(…) was called for member '%s' already".formatted(name));
    }
    return this;
  }

  /**
   * Says that another cluster has an address by now, such as one that the survivor's member had
   * before. An open peer port there then refuses nothing. An answer with the id of one of your
   * members still does, and so does any etcd at the address of a member that the restore drops.
   *
   * @param address an IP address
   */
  public QuorumRestorerBuilder foreignHost(String address) {
    foreignHosts.add(OldAddresses.requireForeign(address));
    return this;
  }

  /**
   * Keeps this member's cluster, and gives up any other cluster whose data is on the given hosts.
   * Name the survivor, or a {@link #memberHost} of its cluster. Shown in plan and report, if it
   * decides.
   */
  public QuorumRestorerBuilder keepClusterOf(String member) {
    this.keep = SetOnce.value("keepClusterOf", this.keep, MemberName.require(member));
    return this;
  }

  /** Sets how this host's etcd is restored. */
  public QuorumRestorerBuilder method(RestoreMethod method) {
    this.method = once("method", this.method, method);
    return this;
  }

  /**
   * Accepts a snapshot without a checksum, such as a copy of {@code member/snap/db}. The SDK cannot
   * detect damage inside its values. Shown in plan and report.
   */
  public QuorumRestorerBuilder acceptSnapshotWithoutChecksum() {
    overrides.add(Setting.WITHOUT_CHECKSUM);
    return this;
  }

  /**
   * Accepts the member list in the snapshot if the survivor's etcd does not answer. Members that
   * joined after the snapshot are not checked. Shown in plan and report.
   */
  public QuorumRestorerBuilder acceptMemberListOfSnapshot() {
    overrides.add(Setting.MEMBERS_OF_SNAPSHOT);
    return this;
  }

  /**
   * Lists in the plan all objects that would be lost, by kind and name, instead of a summary: those
   * that the survivor's own data has and the snapshot does not. Each plan then copies the
   * survivor's database to this machine, into a temporary folder that only its owner can read, and
   * deletes it afterwards.
   */
  public QuorumRestorerBuilder namingLoss() {
    this.namingLoss = true;
    return this;
  }

  /**
   * Keeps the controllers waiting after the restore, until {@link
   * QuorumRestorer#releaseControllers()}. Only etcd and the API server come back. Otherwise the
   * controllers act on the restored state at once: they delete pods of newer deployments, detach
   * volumes and remove nodes. Other hosts cannot reach the API during that time, because their
   * kubelets would do the same. A hazard of the snapshot can hold them without this setting.
   */
  public QuorumRestorerBuilder holdControllers() {
    this.holdPolicy = ControllerHoldPolicy.ALWAYS;
    return this;
  }

  /**
   * Disarms etcd's alarm NOSPACE as soon as the restored etcd runs. A restore keeps an alarm that
   * was active when the snapshot was taken, and with this one etcd accepts no writes. Shown in plan
   * and report.
   */
  public QuorumRestorerBuilder disarmNoSpaceAlarm() {
    overrides.add(Setting.DISARM_NO_SPACE);
    return this;
  }

  /**
   * Sets how old the newest change in the snapshot may be; 24 hours by default. All later changes
   * are lost. Shown in plan and report.
   *
   * @param age more than zero
   */
  public QuorumRestorerBuilder acceptSnapshotAge(Duration age) {
    Duration given = Limits.positive("acceptSnapshotAge", age);
    this.snapshotAge = SetOnce.value("acceptSnapshotAge", this.snapshotAge, given);
    return this;
  }

  /**
   * Sets the highest resource version that the caller has seen of this cluster, in any object, log
   * or cache; more than zero. The restored revisions start at least a billion above it.
   */
  public QuorumRestorerBuilder lastKnownResourceVersion(long version) {
    if (version <= 0) {
      throw new IllegalArgumentException("a resource version is more than zero, was " + version);
    }
    if (lastKnownRevision != 0) {
      throw new IllegalStateException(
          "lastKnownResourceVersion was already set to '%s'".formatted(lastKnownRevision));
    }
    this.lastKnownRevision = version;
    return this;
  }

  /**
   * Sets how long the SDK watches the log of the restored etcd for members of the old cluster that
   * still run and try to connect; more than zero, 2.2 seconds by default. The time starts when etcd
   * answers. The SDK starts no API server before it has passed.
   */
  public QuorumRestorerBuilder oldMembersWatch(Duration watch) {
    this.oldMembersWatch = Limits.positive("oldMembersWatch", watch);
    return this;
  }

  /**
   * Sets the folder on this machine for safety snapshots, which have mode 0600: {@code
   * RUN-before.db} has the survivor's data from before the restore, if its etcd answers or a copy
   * of its database has every write. {@code RUN-after.db} is from the restored etcd; while
   * controllers are held, it is a copy of the data that was restored. By default {@code
   * ${XDG_STATE_HOME:-~/.local/state}/cluster-recovery/snapshots}. The snapshots contain the
   * cluster's secrets, and the SDK never deletes them: a task of the result names the command.
   */
  public QuorumRestorerBuilder safetySnapshotsIn(Path folder) {
    this.safetyFolder = once("safetySnapshotsIn", this.safetyFolder, folder.toAbsolutePath());
    return this;
  }

  /**
   * Sets what encrypts each safety snapshot, unless {@linkplain SnapshotSource#protect the source}
   * does. A restore of a described cluster encrypts to the recipients of its backups by itself.
   *
   * @param protection gets the plain file, and gives the one that it has written. The SDK then
   *     deletes the plain one
   */
  public QuorumRestorerBuilder protectSafetySnapshots(UnaryOperator<Path> protection) {
    this.protection = requireNonNull(protection, "protection");
    return this;
  }

  /**
   * Restores without safety snapshots. The survivor's old data is still moved aside. Shown in plan
   * and report.
   */
  public QuorumRestorerBuilder withoutSafetySnapshots() {
    overrides.add(Setting.WITHOUT_SAFETY_SNAPSHOTS);
    return this;
  }

  /**
   * Sets how long the restored etcd may take until it is healthy, more than zero; 5 minutes by
   * default.
   */
  public QuorumRestorerBuilder healthyLimit(Duration limit) {
    this.healthyLimit = Limits.positive("healthyLimit", limit);
    return this;
  }

  /**
   * {@return the operation} Checks every setting, without I/O.
   *
   * @throws IllegalStateException if a setting is missing, or {@link #fromOwnData} was called
   *     together with {@link #fromSnapshot}, or with {@link #acceptNewPeerUrl} for a method that
   *     keeps the peer URL
   * @throws IllegalArgumentException if the survivor was also given with {@link #lost}
   */
  public QuorumRestorer build() {
    SetOnce.required("etcd(cluster)", etcd);
    requireOneSource();
    return new QuorumRestorer(
        List.copyOf(objections),
        new RestoreSettings(
            new RestoreSettings.Survivor(
                survivor,
                requireNonNull(etcd),
                SetOnce.required("member(name, peerUrl)", memberName),
                requireNonNull(peerUrl)),
            new RestoreSettings.Others(
                lost,
                memberHosts,
                lostHosts(),
                new Witnesses(witnesses, masters),
                witnessRequired,
                foreignHosts,
                seenServing,
                uncheckedWithoutHost()),
            new RestoreSettings.Platform(
                SetOnce.required("method", method),
                EtcdServices.of(requireNonNull(method)),
                SupervisedEtcd.inventoryMethodOf(requireNonNull(method)),
                apiHosts.isEmpty() ? List.of(survivor) : List.copyOf(apiHosts)),
            Optional.ofNullable(snapshot),
            new RestoreKind(databaseCopy, damageRequired, emptyHost, Optional.ofNullable(keep)),
            new RestoreSettings.Overrides(overrides, Optional.ofNullable(snapshotAge)),
            new RestoreSettings.Tuning(
                oldMembersWatch,
                namingLoss,
                lastKnownRevision,
                safetyFolder == null ? StateFolder.of("snapshots") : safetyFolder,
                protection,
                healthyLimit)),
        holdPolicy,
        false,
        Optional.ofNullable(advice).filter(_ -> !hasSource()));
  }

  private boolean hasSource() {
    return ownData || databaseCopy || snapshot != null;
  }

  private <T> T once(String setter, @Nullable T held, T value) {
    return SetOnce.value(setter, defaults.remove(setter) ? null : held, value);
  }

  private <T> boolean putOnce(String setter, Map<String, T> byMember, String name, T host) {
    requireNonNull(host, "host");
    if (defaults.remove(setter + " " + name)) {
      byMember.remove(name);
    }
    return byMember.putIfAbsent(MemberName.require(name), host) == null;
  }

  /** Also refuses the settings that do not go with that source. */
  private void requireOneSource() {
    if (databaseCopy && (ownData || snapshot != null)) {
      throw new IllegalStateException(
          "fromDatabaseCopy() is a source of its own: call neither fromSnapshot(file) nor fromOwnData() with it");
    }
    boolean rewind = overrides.contains(Setting.REWIND);
    if (emptyHost && (rewind || snapshot == null)) {
      throw new IllegalStateException("onEmptyHost() needs fromSnapshot(file), and cannot rewind");
    }
    if (rewind && snapshot == null) {
      throw new IllegalStateException("rewind() needs fromSnapshot(file)");
    }
    if ((ownData && snapshot != null) || (!hasSource() && advice == null)) {
      throw new IllegalStateException(
          ownData
              ? "fromSnapshot(file) and fromOwnData() were both called: call only one of them"
              : "the source is missing: call fromOwnData(), fromDatabaseCopy() or fromSnapshot(file)");
    }
    if ((ownData || !hasSource())
        && overrides.contains(Setting.NEW_PEER_URL)
        && Optional.ofNullable(method)
            .flatMap(EtcdServices::of)
            .filter(EtcdService::startsFencedSurvivor)
            .isEmpty()) {
      throw new IllegalStateException(
          "with this method, %s keeps the member's peer URL: use %s only with %s"
              .formatted(Setting.OWN_DATA, Setting.NEW_PEER_URL, Setting.SNAPSHOT.with("file")));
    }
  }

  private Map<String, LostHost> lostHosts() {
    Map<String, RemoteHost> hosts = new LinkedHashMap<>(lostHosts);
    memberHosts.forEach((name, host) -> {
      if (lost.contains(name)) {
        hosts.putIfAbsent(name, host);
      }
    });

    Map<String, LostHost> all = new LinkedHashMap<>();
    hosts.forEach((name, host) -> all.put(name, new LostHost(host, unchecked.contains(name))));
    return all;
  }

  private Set<String> uncheckedWithoutHost() {
    Set<String> names = new LinkedHashSet<>(unchecked);
    names.removeAll(lostHosts().keySet());
    for (String name : names) {
      if (!lost.contains(name)) {
        throw new IllegalArgumentException(
            "acceptUncheckedHost(…) is for the host of a lost member, and '%s' is not lost"
                .formatted(name));
      }
    }
    return names;
  }

  @Override
  public String toString() {
    return "QuorumRestorer on " + survivor.name() + ", not built yet";
  }

  private static final class Insides extends RestorerInsides {
    @Override
    public void refuse(QuorumRestorerBuilder restorer, Refusal objection) {
      restorer.objections.add(objection);
    }

    @Override
    public void tellServing(QuorumRestorerBuilder restorer, String memberId) {
      restorer.seenServing.add(memberId);
    }

    @Override
    public void adviseSource(QuorumRestorerBuilder restorer, Supplier<AdvisedSource> advice) {
      restorer.advice = advice;
    }

    @Override
    public void markAsDefaults(QuorumRestorerBuilder restorer) {
      restorer.defaults.addAll(List.of("etcd", "member", "method", "safetySnapshotsIn"));
      restorer.lostHosts.keySet().forEach(name -> restorer.defaults.add("lostHost " + name));
      restorer.memberHosts.keySet().forEach(name -> restorer.defaults.add("memberHost " + name));
      restorer.masters.keySet().forEach(name -> restorer.defaults.add("memberAt " + name));
    }
  }
}
