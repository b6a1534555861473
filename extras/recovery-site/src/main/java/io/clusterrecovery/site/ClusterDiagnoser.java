package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdDiagnoser;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.LibraryConflicts;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.ClusterConnections;
import io.clusterrecovery.site.internal.diagnosis.AdviceRemedies;
import io.clusterrecovery.site.internal.diagnosis.HintAdvice;
import io.clusterrecovery.site.internal.diagnosis.LinkSummary;
import io.clusterrecovery.site.internal.diagnosis.WholeMasterObserver;
import io.clusterrecovery.site.internal.discovery.ClusterApiOwnership;
import io.clusterrecovery.site.internal.nodes.ApiServerObserver;
import io.clusterrecovery.site.internal.nodes.KubernetesCauses;
import io.clusterrecovery.site.internal.nodes.NodeObserver;
import io.clusterrecovery.site.internal.nodes.UndescribedNodes;
import io.clusterrecovery.site.internal.nodes.WaitingNodes;
import io.clusterrecovery.site.internal.nodes.WebhookObserver;
import io.clusterrecovery.site.internal.nodes.WholeMaster;
import io.clusterrecovery.site.internal.remedy.MovedMasters;
import io.clusterrecovery.site.internal.scope.NewestBackup;
import io.clusterrecovery.site.internal.scope.ScopedCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says what is wrong with a control plane, and how to get out with the least loss. It looks at all
 * hosts at the same time, and changes nothing. Immutable and thread-safe.
 */
public final class ClusterDiagnoser {
  /** An etcd that has started without quorum accepts connections, and never answers. */
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

  private final Cluster cluster;
  private final List<String> lost;
  private final Optional<Path> snapshot;
  private final boolean hashLarge;

  private ClusterDiagnoser(Builder settings) {
    this.cluster = settings.cluster;
    this.lost = List.copyOf(settings.lost);
    this.snapshot = Optional.ofNullable(settings.snapshot);
    this.hashLarge = settings.hashLarge;
  }

  /** {@return a builder} The description stays the caller's. */
  public static Builder on(ClusterDescription cluster) {
    return new Builder(requireNonNull(cluster, "cluster").unwrap());
  }

  /**
   * {@return the diagnosis} A host that does not answer is part of it, and no failure.
   *
   * @throws RefusedException if the snapshot cannot be used, or the platform has no diagnosis
   */
  public Diagnosis diagnose() {
    if (cluster.hasPresentMasters()) {
      return diagnosePresent();
    }
    if (!cluster.hosts().stream().map(ClusterHost::name).toList().containsAll(lost)) {
      return diagnoseWithin(search());
    }
    Diagnosis found = diagnoseDescribed();
    if (provesScope(found)) {
      return found;
    }
    Cluster present = search();
    // The scope also tells the cluster's own backups from a copy's.
    if (present.hosts().equals(cluster.hosts())
        && present.scope().hints().isEmpty()
        && !found.hasBackup()) {
      return found;
    }
    return diagnoseWithin(present);
  }

  private Cluster search() {
    return ScopedCluster.forDiagnosis(cluster, lost, snapshot);
  }

  private Diagnosis diagnoseWithin(Cluster present) {
    Builder again = new Builder(present);
    present.hosts().stream().map(ClusterHost::name).filter(lost::contains).forEach(again::lost);
    snapshot.ifPresent(again::snapshot);
    again.hashLarge = hashLarge;
    return again.build().diagnosePresent();
  }

  /**
   * A lost master is no longer one once its successor serves at its peer URL, or once etcd has its
   * full size without it.
   */
  private Diagnosis diagnosePresent() {
    Diagnosis found = diagnoseDescribed();
    List<ClusterHost> serving = hostsOf(found, one -> one.etcd() == MemberHealth.Etcd.SERVING);
    List<ClusterHost> removed = hostsOf(found, one -> one.etcd() == MemberHealth.Etcd.REMOVED);
    boolean whole = serving.size() >= cluster.countWrittenMembers();
    List<ClusterHost> succeeded =
        hostsOf(found, one -> lost.contains(one.name()) && one.host() != MemberHealth.Host.ANSWERS)
            .stream()
            .filter(
                old ->
                    serving.stream().anyMatch(old::sharesPeerUrlWith)
                        || (whole && removed.contains(old)))
            .toList();
    return succeeded.isEmpty() ? found : diagnoseWithin(cluster.without(succeeded));
  }

  private List<ClusterHost> hostsOf(Diagnosis found, Predicate<MemberHealth> wanted) {
    List<String> names = found.members().stream().filter(wanted).map(MemberHealth::name).toList();
    return cluster.hosts().stream().filter(host -> names.contains(host.name())).toList();
  }

  /**
   * {@return whether a search can find nothing new} That holds if all hosts serve as one cluster,
   * or if only the host answers from which the others were discovered.
   */
  private boolean provesScope(Diagnosis found) {
    long on =
        found.members().stream().filter(one -> one.host() != MemberHealth.Host.SILENT).count();
    return found.members().size() > 1
        && cluster.connections().caller().options().findAny().isEmpty()
        && (found.situation() == Situation.HEALTHY
            || (cluster.connections().isDiscovered() && on == 1));
  }

  private Diagnosis diagnoseDescribed() {
    Set<String> notes = new ConcurrentSkipListSet<>();
    return LibraryConflicts.refusing(
        () ->
            UnreadNotes.collect(
                notes::add, () -> cluster.connections().resources().whileOpen(() -> look(notes))));
  }

  private Diagnosis look(Set<String> notes) {
    ClusterConnections connections = cluster.connections();

    cluster.document().snapshotFolderWarning().ifPresent(notes::add);
    notes.addAll(cluster.document().sharedAddressWarnings());
    notes.addAll(cluster.warnings());
    notes.addAll(cluster.scope().warnings());
    Set<String> unproven = new ConcurrentSkipListSet<>();
    ApiServerObserver servers = new ApiServerObserver(cluster, unproven::add);
    WebhookObserver webhooks = new WebhookObserver(servers);

    NewestBackup newest = new NewestBackup(cluster);
    EtcdDiagnoser.Builder etcd =
        EtcdDiagnoser.on(cluster.method())
            .lost(lost.toArray(String[]::new))
            .remarks(notes::add, unproven::add);
    snapshot.ifPresent(etcd::snapshot);
    if (hashLarge) {
      etcd.hashLargeDatabases();
    }
    etcd.backup(
        since ->
            newest
                .await(notes)
                .filter(found -> found.time().isAfter(since) && !newest.isForeign())
                .map(BackupFinder.Found::revision)
                .orElse(0L));
    etcd.backupMembers(() -> newest.isForeign() ? Map.of() : newest.awaitMembers());
    for (ClusterHost host : cluster.hosts()) {
      Master master = host.master();
      Supplier<List<Cause>> api = () -> webhooks.findWebhooks(host.name());
      if (host.runs(ClusterHost.Role.ETCD)) {
        etcd.master(
            master,
            cluster.memberOf(host),
            connections.peerUrl(host, master),
            connections.host(master),
            () -> connections.etcd(master).callLimit(CALL_LIMIT).build(),
            api);
      } else {
        etcd.apiHost(host.name(), connections.host(master), api);
      }
    }
    List<Link> links = new ArrayList<>();
    EtcdDiagnosis found = etcd.build().diagnose(servers::prove, links::add);
    if (webhooks.hasMissedWebhooks()) {
      links.clear();
      found = etcd.build().diagnose(servers::prove, links::add);
    }
    Optional<String> unread = webhooks.explainUnreadWebhooks();
    if (unread.isPresent() && LinkSummary.isFaultOfEtcd(found.situation())) {
      unproven.add("no webhook blocks the control plane (%s)".formatted(unread.get()));
    } else if (unread.isPresent()) {
      notes.add(unread.get());
      unproven.add("no webhook blocks the control plane (the SDK could not ask)");
    }

    found.members().stream()
        .filter(member -> member.host() != MemberHealth.Host.ANSWERS)
        .forEach(
            member ->
                connections.unusedSettings(cluster.host(member.name())).ifPresent(notes::add));
    List<Master> undescribed = new ArrayList<>(MovedMasters.propose(cluster, found));
    // Only then are the described hosts known to be all members.
    if (found.situation() == Situation.HEALTHY) {
      boolean differ =
          found.causes().stream().anyMatch(cause -> cause.kind() == Cause.Kind.MASTERS_DIFFER);
      Supplier<List<Cause>> differences =
          differ ? List::of : Concurrently.supply(servers::compareServers);
      WholeMasterObserver whole = new WholeMasterObserver(cluster, List.copyOf(links));
      Supplier<List<WholeMaster>> masters =
          Concurrently.supply(
              () ->
                  servers.ready().keySet().stream()
                      .sorted()
                      .findFirst()
                      .map(whole::read)
                      .orElse(List.of()));
      NodeObserver nodes = new NodeObserver(cluster, servers, unproven::add);
      UndescribedNodes others = nodes.findOtherNodes().orElse(UndescribedNodes.NONE);
      links.addAll(others.links());
      notes.addAll(others.notes());
      unproven.addAll(others.unproven());
      Optional<WaitingNodes> waiting =
          nodes.findWaitingNodes(notes::add, new LinkSummary(links).isProven());
      found =
          KubernetesCauses.add(
              waiting.isPresent() ? waiting.get().addTo(found) : found,
              Stream.concat(differences.get().stream(), others.causes().stream()).toList());
      undescribed.addAll(nodes.withoutMember());
      found =
          WholeMasterObserver.offerJoin(whole.addTo(found, masters.get(), notes::add), undescribed);
    }
    found = KubernetesCauses.add(found, servers.findReportedFaults(links));
    unproven.addAll(new LinkSummary(links).unproven());

    if (found.situation() == Situation.TWO_CLUSTERS) {
      for (String address : connections.caller().ownHosts()) {
        notes.add(
            "If %s belongs to another cluster after all, discard nothing, and leave out %s."
                .formatted(address, Setting.OWN_HOST.quoting(address)));
      }
    }
    ClusterApiOwnership.findNote(cluster, found).ifPresent(notes::add);
    Optional<BackupFinder.Found> backup = newest.await(notes);
    if (backup.isPresent() && found.situation() == Situation.HEALTHY) {
      found = newest.compare(found, backup.get(), notes);
    }
    return new Diagnosis(
        new AdviceRemedies(cluster, snapshot, lost, backup, undescribed),
        new HintAdvice(cluster.scope())
            .addTo(
                newest.markForeign(NewestBackup.advised(found, backup, newest.awaitUndescribed()))),
        new LinkSummary(List.copyOf(links)),
        List.copyOf(notes),
        List.copyOf(unproven));
  }

  @Override
  public String toString() {
    return "ClusterDiagnoser of " + cluster;
  }

  /** Collects the settings. Not thread-safe. */
  public static final class Builder {
    private final Cluster cluster;
    private final List<String> lost = new ArrayList<>();
    private @Nullable Path snapshot;
    private boolean hashLarge;

    private Builder(Cluster cluster) {
      this.cluster = cluster;
    }

    /**
     * Compares the members' keys also if a database has more than 256 MiB. Writes can time out
     * while a member computes its hash.
     */
    public Builder hashLargeDatabases() {
      hashLarge = true;
      return this;
    }

    /** Sets the newest snapshot that you have, so that the advice can compare and use it. */
    public Builder snapshot(Path file) {
      snapshot = SetOnce.value("snapshot", snapshot, file);
      return this;
    }

    /**
     * Vouches that these hosts are off for good. A host that answers is judged as it is.
     *
     * @throws IllegalArgumentException if the cluster has no such host
     */
    public Builder lost(String... names) {
      Stream.of(names)
          .map(each -> ScopedCluster.findHost(cluster, each))
          .map(ClusterHost::name)
          .forEach(lost::add);
      return this;
    }

    /** {@return the diagnoser} Does no I/O. */
    public ClusterDiagnoser build() {
      return new ClusterDiagnoser(this);
    }

    @Override
    public String toString() {
      return "ClusterDiagnoser of " + cluster + ", not built yet";
    }
  }
}
