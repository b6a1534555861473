package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.internal.shared.RestorerInsides;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.site.internal.cluster.ApiLogin;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.diagnosis.SourceAdvice;
import io.clusterrecovery.site.internal.recovery.NewMasters;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SiteAssembly;
import io.clusterrecovery.site.internal.recovery.SiteRecovery;
import io.clusterrecovery.site.internal.recovery.SiteSettings;
import io.clusterrecovery.site.internal.remedy.EmptyHostsSite;
import io.clusterrecovery.site.internal.remedy.MovedMasters;
import io.clusterrecovery.site.internal.remedy.RestoredEndpoint;
import io.clusterrecovery.site.internal.scope.ScopedCluster;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import io.clusterrecovery.site.internal.sitefile.Masters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The way to a whole recovery: from lost quorum, or as a rewind. The hosts that are neither lost
 * nor the survivor are fenced. Under systemd and with kubeadm, they then join again with empty
 * data.
 *
 * <pre>{@code
 * ClusterRestore.of(cluster).survivor("master-0").lost("master-2")
 *     .restoring(QuorumRestorerBuilder::fromOwnData)
 *     .build().runbook(Path.of("journal")).build().run().orThrow();
 * }</pre>
 *
 * <p>Not thread-safe.
 */
public final class ClusterRestore {
  private final Cluster cluster;
  private final List<ClusterHost> lost = new ArrayList<>();
  private final List<String> former = new ArrayList<>();
  private final List<Master> fresh = new ArrayList<>();
  private final List<ClusterHost> unchecked = new ArrayList<>();
  private NewMasters.@Nullable Made made;
  private @Nullable ClusterHost survivor;
  private @Nullable ClusterHost kept;
  private @Nullable Path staticResources;
  private Consumer<QuorumRestorerBuilder> restoring = restorer -> {};
  private FirstMaster.@Nullable Factory firstMaster;
  private MovedMasters moved = MovedMasters.NONE;
  private @Nullable Path snapshot;
  private boolean newPeerUrl;
  private boolean replacingMachines;
  private boolean witnessRequired;
  private boolean rejoining = true;

  private ClusterRestore(Cluster cluster) {
    this.cluster = cluster;
  }

  /** {@return a restore of that cluster} */
  public static ClusterRestore of(ClusterDescription cluster) {
    return new ClusterRestore(requireNonNull(cluster, "cluster").unwrap());
  }

  /** Sets the master to restore on; needed if several are left. */
  public ClusterRestore survivor(String name) {
    survivor = SetOnce.value("survivor", survivor, ScopedCluster.findHost(cluster, name));
    return this;
  }

  /**
   * Adds masters that are gone for good: you vouch that they are off. Without any, the restore
   * refuses while a majority has sound data.
   */
  public ClusterRestore lost(String... names) {
    Stream.of(names)
        .map(each -> ScopedCluster.findLostHost(cluster, each))
        .filter(host -> !lost.contains(host))
        .forEach(lost::add);
    return this;
  }

  /**
   * Adds members that the site file lacks, such as those that only the snapshot lists, by name or
   * id. You vouch that they are off. One that is found to be a master counts as {@link #lost}.
   */
  public ClusterRestore former(String... members) {
    former.addAll(List.of(members));
    return restoring(restorer -> restorer.lost(members));
  }

  /**
   * Adds new masters. Each takes the DNS record of a lost one, in the same order.
   *
   * <p>With kubeadm, a master that is not lost can be given with its new address. It keeps its keys
   * and its Node, and can be the survivor.
   */
  public ClusterRestore masters(Master... masters) {
    Stream.of(masters).map(master -> SiteAssembly.asDescribed(cluster, master)).forEach(fresh::add);
    return this;
  }

  /**
   * Lets a provisioner make the new masters during the run, once the API serves again. Each takes
   * the place of a lost one, in the same order. SSH must know a host's key when it is made.
   */
  public ClusterRestore masters(Provisioner provisioner, String... names) {
    return masters(NewMasters.Made.by(provisioner, cluster.clock(), names));
  }

  ClusterRestore masters(NewMasters.Made later) {
    made = SetOnce.value("masters", made, later);
    return this;
  }

  /** Lets OpenShift's Machine API make the new masters. */
  public ClusterRestore replacingMachines() {
    replacingMachines = true;
    return this;
  }

  /**
   * Adds settings of the restore: its source, such as {@link QuorumRestorerBuilder#fromOwnData},
   * and any others, such as {@link QuorumRestorerBuilder#rewind}. Without a source, it takes the
   * one of {@link ClusterOperations#restorer()}.
   */
  public ClusterRestore restoring(Consumer<QuorumRestorerBuilder> settings) {
    restoring = restoring.andThen(settings);
    return this;
  }

  /**
   * Sets what makes a master of an empty host. If all masters are {@link #lost}, etcd is restored
   * on the first of the new {@link #masters}. An opened backup of {@code recovery-backup} sets this
   * by itself.
   */
  public ClusterRestore whenNoneIsLeft(FirstMaster.Factory factory) {
    firstMaster = SetOnce.value("whenNoneIsLeft", firstMaster, factory);
    return this;
  }

  /**
   * Restores a snapshot. With kubeadm and {@code recovery-backup}, all masters may be {@link
   * #lost}, if the first new one has a copy of the cluster's {@code pki} folder.
   */
  public ClusterRestore fromSnapshot(Path file) {
    snapshot = SetOnce.value("fromSnapshot", snapshot, file);
    return restoring(restorer -> restorer.fromSnapshot(file));
  }

  /**
   * Calls {@link QuorumRestorerBuilder#acceptNewPeerUrl}. With kubeadm, an endpoint at an old
   * master's address also moves to the survivor.
   */
  public ClusterRestore acceptNewPeerUrl() {
    newPeerUrl = true;
    return restoring(QuorumRestorerBuilder::acceptNewPeerUrl);
  }

  /** Sets the second file of a backup of OpenShift 4, if it is not beside the snapshot. */
  public ClusterRestore staticResources(Path file) {
    staticResources = SetOnce.value("staticResources", staticResources, file);
    return this;
  }

  /** Refuses unless a witness confirms that each lost master is off. */
  public ClusterRestore requireWitness() {
    witnessRequired = true;
    return this;
  }

  /**
   * Treats a master, or a member given with {@link #former} before, as lost although another
   * machine answers SSH at its address.
   */
  public ClusterRestore acceptUncheckedHost(String name) {
    if (former.contains(name) && cluster.findKnown(name).isEmpty()) {
      return restoring(restorer -> restorer.acceptUncheckedHost(name));
    }
    unchecked.add(ScopedCluster.findHost(cluster, name));
    return this;
  }

  /**
   * Keeps this master's cluster, and gives up any other cluster whose data is on the hosts. Without
   * this, two clusters refuse the restore, unless the SDK can tell that one is obsolete.
   */
  public ClusterRestore keepClusterOf(String name) {
    kept = SetOnce.value("keepClusterOf", kept, ScopedCluster.findHostOrMember(cluster, name));
    return this;
  }

  /** Leaves the other hosts fenced. {@link MasterChange#add(String)} lets them join later. */
  public ClusterRestore withoutRejoin() {
    rejoining = false;
    return this;
  }

  /**
   * {@return the best {@link #survivor} for a rewind} That is a master of the cluster that is kept,
   * with quorum if one has it: its etcd can start, and its peers reach it. Empty if the hosts show
   * no such master; the rewind's plan then gives the reasons. Connects to all masters.
   */
  public Optional<ClusterHost> findRewindSurvivor() {
    if (!cluster.hasPresentMasters()) {
      return scoped().findRewindSurvivor();
    }
    try {
      HistoryCheck.Builder check = ClusterOperations.of(cluster.description()).historyCheck();
      Optional.ofNullable(kept).map(ClusterHost::member).ifPresent(check::keepClusterOf);
      return check.build().check().stream()
          .map(each -> ScopedCluster.findHostOrMember(cluster, each))
          .findFirst();
    } catch (RefusedException e) {
      return Optional.empty();
    }
  }

  /**
   * {@return the remedy, for the {@linkplain ClusterDescription#withPresentMasters() present
   * masters}} Connects to them.
   *
   * @throws IllegalArgumentException if the settings do not fit the cluster
   */
  public Remedy build() {
    if (!cluster.hasPresentMasters()) {
      return scoped().build();
    }
    Optional<ClusterRestore> elsewhere = atNewAddresses();
    if (elsewhere.isPresent()) {
      return elsewhere.get().build();
    }
    Site site = site();
    return new Remedy(
        cluster.clock(),
        "recover " + site.survivor().name(),
        name -> runbook(site, name),
        site.host(site.survivor()),
        Optional.of(site::restorer));
  }

  private Runbook.Builder runbook(Site site, String name) {
    LostMastersRecoveryBuilder<RestoreResult> recovery = site.parts().builder();
    if (cluster.traits().hasSpareLogin()) {
      ApiLogin login = cluster.connections().login(site.survivor());
      if (login.warning().isPresent()) {
        recovery.check(login.check());
      }
    }
    SiteSettings settings = site.settings();
    if (newPeerUrl && settings.joinsByKubeadm() && settings.layout().first().isEmpty()) {
      new RestoredEndpoint(cluster, site, moved.before()).addTo(recovery);
    }
    // A lone host with a new name takes the place of one of the snapshot's members.
    List<String> replaced = former.stream().distinct().toList();
    if (cluster.etcdHosts().size() == 1
        && lost.isEmpty()
        && !settings.masters().any()
        && replaced.size() > 1) {
      recovery.check(
          SiteRecovery.missingMasters(() ->
              "Add new masters in place of the snapshot's other members, such as with 'recover add'."));
    }
    return recovery.build().runbook(name);
  }

  /**
   * {@return this restore, where the given masters that have moved are described at their new
   * addresses}
   */
  private Optional<ClusterRestore> atNewAddresses() {
    MovedMasters found =
        MovedMasters.read(
            cluster,
            cluster.etcdHosts().stream()
                .filter(host -> !lost.contains(host) && !former.contains(host.member()))
                .toList(),
            fresh,
            (host, failure) -> {
              if (!cluster.isOfBegunRun()) {
                throw failure;
              }
              // A host that has died since must block neither a resume nor a rollback.
              return Optional.of(host.master().address());
            });
    if (found.isEmpty()) {
      return Optional.empty();
    }
    ClusterRestore elsewhere = copyFor(found.applyTo(cluster));
    elsewhere.moved = found;
    elsewhere.fresh.removeAll(found.from().keySet());
    return Optional.of(elsewhere.acceptNewPeerUrl());
  }

  /** {@return this restore, of the hosts in scope} */
  private ClusterRestore scoped() {
    Cluster present =
        ScopedCluster.forRemedy(
            cluster,
            Stream.concat(
                Stream.concat(lost.stream(), unchecked.stream()),
                Stream.of(survivor, kept).filter(Objects::nonNull)),
            made == null ? fresh : made.find(),
            Optional.ofNullable(snapshot));
    return copyFor(present);
  }

  private ClusterRestore copyFor(Cluster present) {
    ClusterRestore scoped = new ClusterRestore(present);
    scoped.made = made;
    scoped.snapshot = snapshot;
    scoped.newPeerUrl = newPeerUrl;
    scoped.lost.addAll(present.entriesOf(lost));
    scoped.unchecked.addAll(present.entriesOf(unchecked));
    scoped.fresh.addAll(fresh);
    scoped.survivor = survivor == null ? null : present.entryOf(survivor);
    scoped.kept = kept == null ? null : present.entryOf(kept);
    scoped.former.addAll(former);
    scoped.staticResources = staticResources;
    scoped.restoring = restoring;
    scoped.firstMaster = firstMaster;
    scoped.replacingMachines = replacingMachines;
    scoped.witnessRequired = witnessRequired;
    scoped.rejoining = rejoining;
    return scoped;
  }

  Site site() {
    if (!cluster.hasPresentMasters()) {
      return scoped().site();
    }
    Optional<ClusterRestore> elsewhere = atNewAddresses();
    if (elsewhere.isPresent()) {
      return elsewhere.get().site();
    }
    for (ClusterHost host : cluster.hosts()) {
      if (former.contains(host.member())) {
        lost(host.name());
      }
    }
    Optional<FirstMaster.Factory> first = isOnEmptyHosts() ? findFirstMaster() : Optional.empty();
    return first.isPresent() ? onEmptyHosts(first.get()) : onSurvivor(chosen());
  }

  private Site onEmptyHosts(FirstMaster.Factory factory) {
    if (replacingMachines || made != null || fresh.isEmpty()) {
      throw new IllegalArgumentException(
          "all masters of the site are lost. Give the empty hosts with %s; etcd is restored on the first one"
              .formatted(Setting.NEW_MASTERS));
    }
    SiteAssembly.requireDistinct(fresh, List.of());
    FirstMaster first = factory.of(List.copyOf(fresh), cluster.connections()::host);
    SiteAssembly described =
        new EmptyHostsSite(cluster, List.copyOf(lost), List.copyOf(fresh)).assemble(first);
    return built(
        RecoverySiteBuilder.of(described, first.platform(), Optional.of(first)),
        cluster.platform().onSite(cluster.document().platformSettings(), fresh.get(0)),
        fresh.subList(1, fresh.size()),
        restorer -> {});
  }

  private Site onSurvivor(ClusterHost on) {
    if (kept != null && lost.contains(kept)) {
      throw new IllegalArgumentException(
          kept.name() + " is lost, so its cluster cannot be kept. Name a master that is left");
    }
    List<ClusterHost> remaining =
        cluster.etcdHosts().stream()
            .filter(host -> !host.equals(on) && !lost.contains(host))
            .toList();
    SitePlatform platform = platform(on);
    requireNewMasters(Stream.concat(Stream.of(on), remaining.stream()).toList());
    List<ClusterHost> places =
        lost.stream()
            .filter(host -> host.runs(ClusterHost.Role.ETCD))
            .filter(host -> remaining.stream().noneMatch(host::sharesPeerUrlWith))
            .limit(replacingMachines ? lost.size() : fresh.size() + awaited().size())
            .toList();
    boolean rejoins = rejoining && platform.rejoinsAfterRestore();
    SiteAssembly described =
        new SiteAssembly(
            cluster,
            on,
            List.copyOf(lost),
            List.of(),
            rejoins ? remaining : List.of(),
            List.of(),
            List.copyOf(fresh),
            places,
            kept != null,
            awaited());
    RecoverySiteBuilder site =
        RecoverySiteBuilder.of(described, platform, Optional.empty())
            .remaining(Masters.of(remaining).toArray(Master[]::new));
    SourceAdvice advice = new SourceAdvice(on.name(), () -> diagnose(on));
    return built(
        site, platform, fresh, restorer -> RestorerInsides.get().adviseSource(restorer, advice));
  }

  private SourceAdvice.Seen diagnose(ClusterHost on) {
    Diagnosis found =
        ClusterDiagnoser.on(cluster.description())
            .lost(lost.stream().map(ClusterHost::name).toArray(String[]::new))
            .build()
            .diagnose();
    return new SourceAdvice.Seen(
        found.advice(), cluster.method().restoresOwnData(), found.isBackupAheadOf(on.name()));
  }

  private List<String> awaited() {
    return made == null ? List.of() : made.names();
  }

  /** Another cluster can have the address of a former member, as it can that of a lost master. */
  private void tellReassignedFormer(QuorumRestorerBuilder restorer) {
    List<String> described = cluster.hosts().stream().map(ClusterHost::member).toList();
    for (String member :
        former.stream().distinct().filter(one -> !described.contains(one)).toList()) {
      cluster.scope().hints().stream()
          .filter(hint -> hint.data().displaces().equals(Optional.of(member)))
          .findFirst()
          .map(hint -> new Master(member, hint.address()))
          .ifPresent(old ->
              restorer.memberAt(member, old).lostHost(member, cluster.connections().host(old)));
    }
  }

  private boolean isOnEmptyHosts() {
    return lost.containsAll(cluster.etcdHosts())
        && (survivor == null || (!fresh.isEmpty() && fresh.get(0).equals(survivor.master())));
  }

  private Optional<FirstMaster.Factory> findFirstMaster() {
    Path file = snapshot;
    return firstMaster != null || file == null
        ? Optional.ofNullable(firstMaster)
        : BackupFinder.findInstalled()
            .flatMap(finder -> finder.firstMasterFrom(cluster.description(), file));
  }

  private Site built(
      RecoverySiteBuilder site,
      SitePlatform platform,
      List<Master> joining,
      Consumer<QuorumRestorerBuilder> advising) {
    Function<ClusterHost, String> member =
        host ->
            host.member().equals(host.name()) ? platform.memberName(host.name()) : host.member();
    List<String> members = unchecked.stream().map(member).toList();
    Optional<String> keep = Optional.ofNullable(kept).map(member);
    site.restoring(
        restoring
            .andThen(restorer -> members.forEach(restorer::acceptUncheckedHost))
            .andThen(restorer -> keep.ifPresent(restorer::keepClusterOf))
            .andThen(this::tellReassignedFormer)
            .andThen(advising));
    if (replacingMachines) {
      site.replacingMachines();
    } else if (made != null) {
      site.masters(made.provisioner(), made.names().toArray(String[]::new));
    } else if (joining.isEmpty()) {
      site.withoutNewMasters();
    } else {
      site.masters(joining.toArray(Master[]::new));
    }
    if (witnessRequired) {
      site.requireWitness();
    }
    return site.buildSite();
  }

  private ClusterHost chosen() {
    ClusterHost given = survivor;
    if (given != null) {
      if (lost.contains(given) || !given.runs(ClusterHost.Role.ETCD)) {
        throw new IllegalArgumentException(
            given.name()
                + (lost.contains(given)
                    ? " cannot be lost and the survivor"
                    : " has no etcd to restore"));
      }
      return given;
    }
    List<ClusterHost> left =
        cluster.etcdHosts().stream().filter(host -> !lost.contains(host)).toList();
    if (left.size() != 1) {
      throw new IllegalArgumentException(
          left.isEmpty()
              ? "all masters of the site are lost, so there is none to restore on. Empty hosts need a backup with the cluster's keys, as 'recover backup take' makes it"
              : "these masters are left: %s. Choose one with %s; 'recover diagnose' says whether you need a restore, and on which"
                  .formatted(
                      String.join(", ", left.stream().map(ClusterHost::name).toList()),
                      Setting.SURVIVOR));
    }
    return left.get(0);
  }

  private SitePlatform platform(ClusterHost on) {
    SiteSection settings = cluster.document().platformSettings();
    Path second = staticResources;
    return second == null
        ? KubeadmPlatform.withMoves(cluster, on.master(), moved)
        : cluster
            .platform()
            .onSite(settings, on.master(), second)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "a backup of the platform '%s' has one file. Leave out %s"
                        .formatted(cluster.platform().name(), Setting.STATIC_RESOURCES)));
  }

  private void requireNewMasters(List<ClusterHost> staying) {
    if (made != null && (replacingMachines || !fresh.isEmpty())) {
      throw new IllegalArgumentException("a provisioner makes all new masters, or none of them");
    }
    for (ClusterHost host : staying) {
      if (awaited().contains(host.name())) {
        throw new IllegalArgumentException(
            "the new master %s has the name of one that is not lost".formatted(host.name()));
      }
    }
    if (replacingMachines && !fresh.isEmpty()) {
      throw new IllegalArgumentException(
          "give %s or %s, not both".formatted(Setting.NEW_MASTERS, Setting.REPLACE_MACHINES));
    }
    if (replacingMachines && !cluster.platform().hasMachines()) {
      throw new IllegalArgumentException(
          "masters of the platform '%s' have no Machines to replace. Give new masters with %s"
              .formatted(cluster.platform().name(), Setting.NEW_MASTERS));
    }
    SiteAssembly.requireDistinct(fresh, staying);
  }

  @Override
  public String toString() {
    return "restore of " + cluster + ", not built yet";
  }
}
