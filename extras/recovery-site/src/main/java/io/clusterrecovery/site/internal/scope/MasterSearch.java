package io.clusterrecovery.site.internal.scope;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.Lineage;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.shared.SnapshotSender;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.LockEntry;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.ClusterConnections;
import io.clusterrecovery.site.internal.cluster.Hint;
import io.clusterrecovery.site.internal.cluster.Scope;
import io.clusterrecovery.site.internal.cluster.Visit;
import io.clusterrecovery.site.internal.cluster.Visit.Reach;
import io.clusterrecovery.site.internal.discovery.ClusterDiscovery;
import io.clusterrecovery.site.internal.sitefile.Masters;
import io.clusterrecovery.site.internal.sitefile.SiteDocument;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a description's {@link Scope}. It visits the named hosts and the members that they list,
 * and for hints those of the newest backups and of the command's snapshot, the cluster's endpoint,
 * and the old peers of a lone master. Each login has the site's SSH settings and host keys. {@link
 * ScopeRules}, {@link HintRules} and {@link PresentMasters} decide. Changes nothing; for one
 * search.
 */
final class MasterSearch {
  /** An etcd that has started without quorum never answers. Its files are read after this time. */
  private static final Duration CALL_LIMIT = Duration.ofSeconds(2);

  /** Ends the search among hosts that keep naming further ones. */
  private static final int MOST_HOSTS = 64;

  private final Cluster cluster;
  private final ClusterConnections connections;
  private final RestoreMethod method;
  private final Collection<String> kept;
  private final NamedHosts named;
  private final SnapshotHosts snapshot;
  private final SearchLogins logins;
  private final CompletableFuture<NewestBackup.Members> backups;
  private final Set<String> unread = ConcurrentHashMap.newKeySet();
  private final Set<String> endpoints = new HashSet<>();
  private final Set<String> traced = new HashSet<>();
  private final Map<String, Visit> visits = new LinkedHashMap<>();
  private final Map<EtcdMember, String> addresses = new HashMap<>();
  private final Map<String, Optional<LockEntry>> locks = new ConcurrentHashMap<>();

  /** See {@link ClusterDescription#withPresentMasters(Collection, Collection)}. */
  MasterSearch(
      Cluster cluster, Collection<String> kept, Collection<Master> fresh, SnapshotHosts snapshot) {
    this.snapshot = snapshot;
    this.cluster = cluster;
    this.connections = cluster.connections();
    this.method = cluster.method();
    this.kept = kept;
    this.logins = new SearchLogins(connections, kept);
    this.named = new NamedHosts(cluster, fresh, addresses);
    this.backups =
        cluster.isOfBegunRun()
            ? CompletableFuture.completedFuture(NewestBackup.Members.NONE)
            : NewestBackup.locateMembers(cluster);
  }

  /**
   * {@return the scope}
   *
   * @param resuming whether a run that has locked a named host keeps exactly its hosts
   */
  Scope find(boolean resuming) {
    if (isOnlyTheDiscoveredHostOn()) {
      return asDescribed();
    }
    List<Visit> first = visitNamed();
    boolean agreed = first.stream().allMatch(this::agrees);
    boolean majority =
        first.stream().filter(visit -> visit.live() && visit.listed().size() > 1).count() * 2
            > first.size();
    if (agreed && majority) {
      return asDescribed();
    }
    if (!cluster.isOfBegunRun() && (!agreed || first.stream().anyMatch(Visit::lacksData))) {
      Optional<SiteDocument> ofRun = recallMasters(first);
      if (ofRun.isPresent()) {
        return new MasterSearch(
                cluster.startingAt(ofRun.get(), resuming), kept, named.fresh(), snapshot)
            .find(resuming);
      }
    }
    NewestBackup.Members saved = Concurrently.join(backups);
    List<Master> next = new ArrayList<>(locate(saved.all(), Optional.empty()));
    if (majority) {
      next.clear();
    } else if (!saved.read()) {
      unread.add(
          "The SDK could not read the backups, which may show newer masters of this cluster. Make sure that no such master runs.");
    }
    // Data that lists its peers is newer than a snapshot, or else the restore compares the two.
    SnapshotHosts.Content restored =
        first.stream().anyMatch(visit -> visit.listed().size() > 1)
            ? SnapshotHosts.Content.NONE
            : snapshot.read();
    locate(restored.members(), Optional.empty()).stream()
        .filter(old -> named.fresh().stream().noneMatch(one -> MasterIdentity.isSameHost(one, old)))
        .forEach(next::add);
    next.addAll(traceOldPeers(first.get(0)));
    for (List<Visit> round = first; !round.isEmpty(); round = visitAll(next)) {
      round.forEach(visit -> next.addAll(leads(visit)));
    }
    boolean unchanged = agreed || (!mayAdopt() && first.stream().allMatch(this::listsOnlyNamed));
    return unchanged
            && traced.isEmpty()
            && visits.values().stream()
                .allMatch(visit ->
                    first.contains(visit)
                        || visit.reach() == Reach.SILENT
                        || (named.isFresh(visit) && named.strangersOf(visit).isEmpty()))
        ? asDescribed()
        : decide(saved, restored, resuming);
  }

  /**
   * {@return the hosts that a lone master may have forgotten with its data} A site file with one
   * master is the person's word, except with kubeadm, whose first master lists only itself.
   */
  private List<Master> traceOldPeers(Visit lone) {
    if (cluster.etcdHosts().size() > 1
        || cluster.isOfBegunRun()
        || !(connections.isDiscovered() || cluster.platform().hasKubeadmCertificates())
        || lone.member().isEmpty()
        || lone.listed().size() > 1) {
      return List.of();
    }
    List<String> found =
        askTwice(
                () -> PeerTraces.read(cluster, cluster.etcdHosts().get(0)),
                "whether %s had further masters".formatted(lone.master().name()))
            .orElse(List.of());
    if (found.isEmpty()
        || readLineages(List.of(lone)).values().stream()
            .map(Visit.Past::of)
            .anyMatch(Visit.Past::hasDroppedMembers)) {
      return List.of();
    }
    traced.addAll(found);
    return found.stream().map(address -> new Master(address, address)).toList();
  }

  /** The discovery has read that host, so the usual outage needs no second reading. */
  private boolean isOnlyTheDiscoveredHostOn() {
    List<Master> masters = Masters.of(cluster.etcdHosts());
    if (!connections.isDiscovered()
        || masters.size() < 2
        || connections.caller().options().findAny().isPresent()) {
      return false;
    }
    return Concurrently.map(
            masters,
            master ->
                logins.reach(master) != Reach.SEEN
                    || (connections.isStartOfDiscovery(master) && !needsSnapshot(master)))
        .stream()
        .allMatch(alone -> alone);
  }

  /** A host without data knows only the peers in its settings. */
  private boolean needsSnapshot(Master discovered) {
    return snapshot.isGiven()
        && ClusterDiscovery.listed(() -> EtcdMember.listedOn(connections.host(discovered), method))
                .size()
            < 2;
  }

  private List<Visit> visitNamed() {
    List<Visit> first =
        visitAll(
            Stream.concat(
                    Masters.of(cluster.etcdHosts()).stream(),
                    connections.caller().ownHosts().stream()
                        .map(address -> new Master(address, address)))
                .toList());
    for (Visit visit : first) {
      if (mayAdopt() && named.at(visit).isEmpty() && visit.member().isEmpty()) {
        throw Refusals.refused(
            Code.HOST_UNREACHABLE,
            "%s, which you have named with %s."
                .formatted(
                    (visit.reach() == Reach.SEEN
                            ? "etcd is not set up on "
                            : "The SDK cannot log in to ")
                        + visit.address(),
                    Setting.OWN_HOST.quoting(visit.address())),
            "Check the address and your SSH settings for it, or describe that master in the site file. If that host is off for good, leave the option out.");
      }
    }
    return first;
  }

  private Optional<SiteDocument> recallMasters(List<Visit> first) {
    return Concurrently.map(first, this::readLock).stream()
        .flatMap(
            lock -> lock.map(LockEntry::scope).flatMap(cluster.document()::recallMasters).stream())
        .filter(site ->
            !Set.copyOf(Masters.of(site.hosts())).equals(Set.copyOf(Masters.of(cluster.hosts()))))
        .findFirst();
  }

  private Optional<LockEntry> readLock(Visit visit) {
    return visit.reach() == Reach.SEEN
        ? locks.computeIfAbsent(
            visit.address(),
            any ->
                askTwice(
                        () -> LockEntry.readOn(connections.host(visit.master())),
                        "whether a run with other masters has locked " + visit.address())
                    .flatMap(lock -> lock))
        : Optional.empty();
  }

  /** A discovery has followed the named host's list already. */
  private boolean mayAdopt() {
    return !cluster.isOfBegunRun()
        && !(connections.isDiscovered() && connections.caller().ownHosts().isEmpty());
  }

  private boolean agrees(Visit visit) {
    return listsOnlyNamed(visit) && (!visit.hasData() || isAsDescribed(visit.listed()));
  }

  private boolean listsOnlyNamed(Visit visit) {
    return named.hasItsName(visit)
        && !named.isCalledForeign(visit)
        && named.strangersOf(visit).isEmpty();
  }

  private Scope asDescribed() {
    return scopeOf(cluster.hosts(), List.of(), visits.values());
  }

  private Scope scopeOf(List<ClusterHost> hosts, List<Hint> hints, Collection<Visit> own) {
    return new Scope(hosts, hints, withEtcd(own), unread.stream().sorted().toList());
  }

  private static List<Visit> withEtcd(Collection<Visit> all) {
    return all.stream().filter(visit -> visit.member().isPresent() || visit.hasData()).toList();
  }

  private Scope decide(
      NewestBackup.Members saved, SnapshotHosts.Content restored, boolean resuming) {
    List<Visit> made = List.copyOf(visits.values());
    Supplier<Map<String, Lineage>> lineages = Concurrently.supply(() -> readLineages(made));
    List<Visit> all =
        Concurrently.map(
            made,
            visit -> complete(visit, () -> Optional.ofNullable(lineages.get().get(keyOf(visit)))));
    ScopeRules rules = new ScopeRules(named, all, saved.own());
    List<Visit> own = withLockedAlike(rules.findOwn(), all);
    withEtcd(own).forEach(this::requireNotCalledForeign);
    // As for a run's own copy of the site file: the run has judged the backups before its fences.
    List<EtcdMember> inBackups = resuming && isStoppedByRun(own) ? List.of() : saved.all();
    boolean rewound =
        resuming
            && own.stream()
                .anyMatch(visit ->
                    isFencedOrAside(visit)
                        && readLock(visit).filter(LockEntry::rewinds).isPresent());
    Function<List<ClusterHost>, Scope> scopeWith =
        hosts -> {
          List<Visit> inScope =
              own.stream().filter(visit -> !rules.isNamesake(visit, hosts)).toList();
          return scopeOf(
              hosts,
              new HintRules(rules, inScope, inBackups, restored, endpoints, traced, rewound)
                  .findHints(),
              inScope);
        };
    if (!mayAdopt() || (resuming && own.stream().anyMatch(visit -> visit.details().locked()))) {
      return scopeWith.apply(cluster.hosts());
    }
    Set<String> retired = new HashSet<>();
    List<EtcdMember> listed =
        ClusterDiscovery.withoutReplaced(
            Lineage.findMembers(
                own.stream()
                    .flatMap(visit -> Stream.ofNullable(lineages.get().get(keyOf(visit))))
                    .toList(),
                key -> retired.add(made.get(Integer.parseInt(key)).address())));
    locate(listed, Optional.empty());
    // Only a member with an address can become a master.
    Map<EtcdMember, String> admitted = new HashMap<>(addresses);
    admitted
        .values()
        .retainAll(
            own.stream()
                .flatMap(visit -> rules.listOf(visit).stream())
                .map(addresses::get)
                .collect(Collectors.toSet()));
    List<ClusterHost> hosts =
        new PresentMasters(
                cluster,
                own,
                admitted,
                listed,
                own.stream().filter(named::isCalledOwn).toList(),
                retired,
                saved.own())
            .decide(kept, named.fresh());
    return scopeWith.apply(hosts);
  }

  /** A named host stays in scope while it has the lock of a run that has locked another master. */
  private List<Visit> withLockedAlike(List<Visit> own, List<Visit> all) {
    List<String> runs =
        own.stream().flatMap(visit -> readLock(visit).stream()).map(LockEntry::run).toList();
    return all.stream()
        .filter(visit ->
            own.contains(visit)
                || (!named.at(visit).isEmpty()
                    && readLock(visit).map(LockEntry::run).filter(runs::contains).isPresent()))
        .toList();
  }

  /** No new restore begins on a host that another run has fenced. */
  private static boolean isStoppedByRun(List<Visit> own) {
    List<Visit> answering = withEtcd(own);
    return answering.stream().anyMatch(visit -> visit.past().fenced())
        && answering.stream().allMatch(visit -> visit.details().locked() && isFencedOrAside(visit));
  }

  /** Data aside shows no past. */
  private static boolean isFencedOrAside(Visit visit) {
    return visit.past().fenced() || (visit.hasData() && visit.past().equals(Visit.Past.UNREAD));
  }

  private void requireNotCalledForeign(Visit own) {
    if (named.isCalledForeign(own)) {
      throw Refusals.refused(
          Code.MEMBER_MISMATCH,
          "You have called %s foreign, but its etcd shares a cluster with other masters of the site."
              .formatted(own.address()),
          "Leave out %s. If those masters are foreign too, take them out of the site file."
              .formatted(Setting.FOREIGN_HOST.quoting(own.address())));
    }
  }

  private boolean isAsDescribed(List<EtcdMember> listed) {
    return listed.size() == cluster.etcdHosts().size()
        && listed.stream().allMatch(this::isDescribed);
  }

  private boolean isDescribed(EtcdMember member) {
    return cluster.etcdHosts().stream()
        .anyMatch(host ->
            (!member.started() || cluster.memberOf(host).equals(member.name()))
                && PresentMasters.isAt(member, host));
  }

  private List<Visit> visitAll(List<Master> masters) {
    Set<String> known = new HashSet<>(visits.keySet());
    List<Visit> made =
        Concurrently.map(
            masters.stream()
                .filter(master -> known.size() < MOST_HOSTS && known.add(master.address()))
                .toList(),
            master -> attempt(() -> visit(master), Visit.without(master, Reach.NOT_SEEN)));
    made.forEach(visit -> visits.put(visit.master().address(), visit));
    return made;
  }

  private Visit visit(Master master) {
    Reach reach = logins.reach(master);
    if (reach != Reach.SEEN) {
      return Visit.without(master, reach);
    }
    RemoteHost host = connections.host(master);
    return askTwice(
            () -> read(master, host),
            "whether the host at %s belongs to this cluster".formatted(master.address()))
        .orElse(Visit.without(master, Reach.NOT_SEEN));
  }

  /** A named host that stays unread stays in scope, so one lost answer must not decide that. */
  private <T> Optional<T> askTwice(Supplier<T> question, String subject) {
    AtomicReference<String> why = new AtomicReference<>("");
    Supplier<Optional<T>> once =
        () ->
            attempt(
                () -> Optional.of(question.get()),
                Optional.empty(),
                e -> why.set(" " + Refusals.reasons(e).get(0).found()));
    Optional<T> answer = once.get().or(once);
    if (answer.isEmpty()) {
      unread.add("The SDK could not read %s.%s".formatted(subject, why.get()));
    }
    return answer;
  }

  private Visit read(Master master, RemoteHost host) {
    EtcdSetup setup = connections.readSetup(master);
    List<EtcdMember> live =
        attempt(
            () -> EtcdMember.listedBy(connections.etcd(master).callLimit(CALL_LIMIT).build()),
            List.of());
    List<EtcdMember> listed =
        live.isEmpty()
            ? ClusterDiscovery.withoutReplaced(
                ClusterDiscovery.listed(() -> EtcdMember.listedOn(host, method)))
            : live;
    if (listed.isEmpty() && setup.member().isPresent()) {
      // A busy etcd answers late, and its database changes while it is read.
      live = attempt(() -> EtcdMember.listedBy(etcd(master)), List.of());
      listed = live;
    }
    return new Visit(
        master,
        Reach.SEEN,
        setup.member(),
        listed,
        !live.isEmpty(),
        foundersOf(setup),
        Visit.Details.NONE);
  }

  /** The settings need not list the host's own member. */
  private static List<EtcdMember> foundersOf(EtcdSetup setup) {
    Stream<EtcdMember> own =
        setup.member().stream()
            .map(name ->
                new EtcdMember(
                    "",
                    name,
                    setup.peerUrl().stream().toList(),
                    setup.clientUrl().stream().toList(),
                    EtcdMember.Role.VOTER));
    return Stream.concat(
            own,
            setup.founders().stream()
                .filter(one -> !setup.member().equals(Optional.of(one.name()))))
        .toList();
  }

  /** {@return the further hosts that a host knows of} */
  private List<Master> leads(Visit visit) {
    if (visit.reach() != Reach.SEEN) {
      return List.of();
    }
    RemoteHost host = connections.host(visit.master());
    List<Master> leads =
        new ArrayList<>(
            locate(named.isCalledOwn(visit) ? visit.peers() : visit.listed(), Optional.of(host)));
    if (cluster.platform().hasKubeadmCertificates()
        && !cluster.isOfBegunRun()
        && listsOnlyNamed(visit)
        && visits.values().stream().noneMatch(any -> any.live() && any.listed().size() > 1)) {
      endpoints.addAll(attempt(() -> ClusterDiscovery.endpoints(host), List.of()));
      endpoints.forEach(address -> leads.add(new Master(address, address)));
    }
    return List.copyOf(leads);
  }

  /**
   * Notes the addresses of the members that the file lacks. A backup of an earlier release has only
   * their names.
   */
  private List<Master> locate(List<EtcdMember> members, Optional<RemoteHost> resolver) {
    Optional<RemoteHost> asked = resolver.or(logins::findWitness);
    List<Master> masters = new ArrayList<>();
    for (EtcdMember member : members) {
      String name = PresentMasters.nameOf(member, cluster);
      if (isDescribed(member)
          || (member.peerUrls().isEmpty()
              && cluster.etcdHosts().stream()
                  .map(cluster::memberOf)
                  .anyMatch(member.name()::equals))) {
        continue;
      }
      Optional.ofNullable(addresses.get(member))
          .or(() ->
              member.peerUrls().isEmpty()
                  ? connections.access().findAddress(name)
                  : ClusterDiscovery.address(
                      member,
                      url ->
                          asked.isPresent()
                              ? ClusterDiscovery.address(url, asked.get())
                              : MasterIdentity.dnsNameOf(url)
                                  .flatMap(connections.access()::findAddress)))
          .ifPresent(address -> {
            addresses.put(member, address);
            masters.add(new Master(name, address));
          });
    }
    return masters;
  }

  /** Reads what counts only if the masters have changed. */
  private Visit complete(Visit visit, Supplier<Optional<Lineage>> lineage) {
    if (visit.reach() != Reach.SEEN) {
      return visit;
    }
    boolean needsNode =
        cluster.platform().namesMembersFreely()
            || cluster.platform().hasKubeadmCertificates()
            || named.advertisesElsewhere(visit);
    return visit.with(
        new Visit.Details(
            needsNode
                ? attempt(() -> ClusterDiscovery.node(connections.host(visit.master())), List.of())
                : List.of(),
            readLock(visit).isPresent(),
            hasQuorum(visit),
            lineage.get().map(Visit.Past::of).orElse(Visit.Past.UNREAD)));
  }

  private boolean hasQuorum(Visit visit) {
    return visit.live()
        && attempt(() -> SnapshotSender.at(etcd(visit.master())).isCurrent(), false);
  }

  private Map<String, Lineage> readLineages(List<Visit> hosts) {
    HistoryCheck.Builder check = HistoryCheck.by(method);
    hosts.stream()
        .filter(Visit::hasData)
        .forEach(visit ->
            check.staying(
                keyOf(visit), connections.host(visit.master()), () -> etcd(visit.master())));
    return check.build().findLineages();
  }

  /** The hosts go by their positions, since an old and a new one can have the same name. */
  private String keyOf(Visit visit) {
    return String.valueOf(List.copyOf(visits.keySet()).indexOf(visit.address()));
  }

  private EtcdCluster etcd(Master master) {
    return connections.etcd(master).build();
  }

  /** The diagnosis or plan that follows asks again, and tells the failure. */
  static <T> T attempt(Supplier<T> question, T unanswered) {
    return attempt(question, unanswered, failure -> {});
  }

  private static <T> T attempt(
      Supplier<T> question, T unanswered, Consumer<RecoveryException> failed) {
    try {
      return question.get();
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      failed.accept(e);
      return unanswered;
    } catch (InvalidSiteException e) {
      return unanswered;
    }
  }
}
