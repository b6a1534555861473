package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Findings;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.etcd.internal.shared.EtcdDiagnoser;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.ClusterConnections;
import io.clusterrecovery.site.internal.discovery.ClusterApiOwnership;
import io.clusterrecovery.site.internal.nodes.ApiServerObserver;
import io.clusterrecovery.site.internal.nodes.KubernetesCauses;
import io.clusterrecovery.site.internal.nodes.NodeObserver;
import io.clusterrecovery.site.internal.nodes.UndescribedNodes;
import io.clusterrecovery.site.internal.nodes.WebhookObserver;
import io.clusterrecovery.site.internal.nodes.WholeMaster;
import io.clusterrecovery.site.internal.remedy.MovedMasters;
import io.clusterrecovery.site.internal.scope.NewestBackup;
import io.clusterrecovery.site.internal.shared.BackupFinder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;

/** Runs all observers of one diagnosis, and collects their findings. Changes nothing. */
public final class SiteObserver {
  /** An etcd that has started without quorum accepts connections, and never answers. */
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

  private final Cluster cluster;
  private final Request request;
  private final Set<String> notes;
  private final Set<String> unproven = new ConcurrentSkipListSet<>();
  private final List<Link> links = new ArrayList<>();
  private final List<Master> undescribed = new ArrayList<>();
  private final ApiServerObserver servers;
  private final NewestBackup newest;

  /** The settings of a {@code ClusterDiagnoser}. */
  public record Request(List<String> lost, Optional<Path> snapshot, boolean hashLarge) {}

  /** All that a diagnosis is made of. */
  public record Seen(
      Findings found,
      AdviceRemedies remedies,
      LinkSummary chain,
      List<String> notes,
      List<String> unproven) {}

  /** Begins to ask the store of backups. The notes are added to from several threads. */
  public SiteObserver(Cluster cluster, Request request, Set<String> notes) {
    this.cluster = cluster;
    this.request = request;
    this.notes = notes;
    this.servers = new ApiServerObserver(cluster, unproven::add);
    this.newest = new NewestBackup(cluster);
  }

  public Seen observe() {
    Findings found = findOnMasters();
    undescribed.addAll(MovedMasters.propose(cluster, found));
    // Only then are the described hosts known to be all members.
    if (found.situation() == Situation.HEALTHY) {
      found = found.and(findInKubernetes(found.causes()));
    }
    found = found.and(servers.findReportedFaults(links));
    takeNotes(found);
    Optional<BackupFinder.Found> backup = newest.await(notes);
    if (backup.isPresent()) {
      found = found.and(findByBackup(backup.get(), found));
    }
    return new Seen(
        found.and(new HintQuestions(cluster.scope()).find(found)),
        new AdviceRemedies(cluster, request.snapshot(), request.lost(), backup, undescribed),
        new LinkSummary(List.copyOf(links)),
        List.copyOf(notes),
        List.copyOf(unproven));
  }

  private Findings findOnMasters() {
    WebhookObserver webhooks = new WebhookObserver(servers);
    EtcdDiagnoser diagnoser = diagnoser(webhooks);
    Supplier<Findings> look =
        () -> diagnoser.find(servers::prove, links::add, newest::awaitForeign);
    Findings found = look.get();
    if (webhooks.hasMissedWebhooks()) {
      links.clear();
      found = look.get();
    }
    Optional<String> unread = webhooks.explainUnreadWebhooks();
    if (unread.isPresent() && LinkSummary.isFaultOfEtcd(found.situation())) {
      unproven.add("no webhook blocks the control plane (%s)".formatted(unread.get()));
    } else if (unread.isPresent()) {
      notes.add(unread.get());
      unproven.add("no webhook blocks the control plane (the SDK could not ask)");
    }
    return found;
  }

  private EtcdDiagnoser diagnoser(WebhookObserver webhooks) {
    EtcdDiagnoser.Builder etcd =
        EtcdDiagnoser.on(cluster.method())
            .lost(request.lost().toArray(String[]::new))
            .foreign(cluster.foreignAddresses())
            .reassigned(cluster.scope().reassignedAddresses())
            .backupPlaces(newest::findPlaces)
            .remarks(notes::add, unproven::add);
    request.snapshot().ifPresent(etcd::snapshot);
    if (request.hashLarge()) {
      etcd.hashLargeDatabases();
    }
    etcd.backup(since ->
        newest
            .await(notes)
            .filter(found -> found.time().isAfter(since) && !newest.isForeign())
            .map(BackupFinder.Found::revision)
            .orElse(0L));
    etcd.backupMembers(() -> newest.isForeign() ? Map.of() : newest.awaitMembers());
    ClusterConnections connections = cluster.connections();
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
    return etcd.build();
  }

  private List<Finding> findInKubernetes(List<Cause> onMasters) {
    boolean differ =
        onMasters.stream().anyMatch(cause -> cause.kind() == Cause.Kind.MASTERS_DIFFER);
    Supplier<List<Cause>> differences =
        differ ? List::of : Concurrently.supply(servers::compareServers);
    WholeMasterObserver whole = new WholeMasterObserver(cluster, List.copyOf(links));
    Supplier<List<WholeMaster>> masters =
        Concurrently.supply(() ->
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
    undescribed.addAll(nodes.withoutMember());

    List<Finding> found = new ArrayList<>();
    nodes
        .findWaitingNodes(notes::add, new LinkSummary(links).isProven())
        .ifPresent(waiting -> found.addAll(waiting.find(onMasters)));
    found.addAll(KubernetesCauses.find(Rank.CURE, differences.get()));
    found.addAll(others.find());
    found.addAll(whole.find(masters.get(), notes::add));
    found.addAll(WholeMasterObserver.findJoin(nodes.withoutMember()));
    return found;
  }

  /** A run that holds a lock may be restoring older data on purpose. */
  private List<Finding> findByBackup(BackupFinder.Found backup, Findings found) {
    return found.situation() == Situation.HEALTHY && !found.has(Rank.LOCK)
        ? newest.findLoss(backup, notes)
        : new EmptyHostsRules(
                backup, newest.awaitForeign(), newest.awaitUndescribed(), request.lost())
            .find(found.members());
  }

  private void takeNotes(Findings found) {
    ClusterConnections connections = cluster.connections();
    cluster.document().snapshotFolderWarning().ifPresent(notes::add);
    notes.addAll(cluster.document().sharedAddressWarnings());
    notes.addAll(cluster.warnings());
    notes.addAll(cluster.scope().warnings());
    found.members().stream()
        .filter(member -> member.host() != MemberHealth.Host.ANSWERS)
        .forEach(member ->
            connections.unusedSettings(cluster.host(member.name())).ifPresent(notes::add));
    unproven.addAll(new LinkSummary(links).unproven());
    if (found.situation() == Situation.TWO_CLUSTERS) {
      for (String address : connections.caller().ownHosts()) {
        notes.add(
            "If %s belongs to another cluster after all, discard nothing, and leave out %s."
                .formatted(address, Setting.OWN_HOST.quoting(address)));
      }
    }
    ClusterApiOwnership.findNote(cluster, found).ifPresent(notes::add);
  }
}
