package io.clusterrecovery.site;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdSetup;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.SnapshotSender;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.FailedLook;
import io.clusterrecovery.internal.shared.HostLogin;
import io.clusterrecovery.internal.shared.LockEntry;
import io.clusterrecovery.internal.shared.PortProbe;
import io.clusterrecovery.internal.shared.Questions;
import io.clusterrecovery.site.PresentMasters.Reach;
import io.clusterrecovery.site.PresentMasters.Visit;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Looks for today's masters, beginning at those of a site file. It follows the hosts' member lists,
 * the newest backup's, and the cluster's endpoint. Each login has the site's SSH settings and host
 * keys. {@link PresentMasters} decides. Changes nothing; for one search.
 */
final class MasterSearch {
  /** After this time, another host tries the SSH port. */
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(1);

  /** An etcd that has started without quorum never answers. Its files are read after this time. */
  private static final Duration CALL_LIMIT = Duration.ofSeconds(2);

  /** Ends the search among hosts that keep naming further ones. */
  private static final int MOST_HOSTS = 64;

  private final ClusterDescription cluster;
  private final ClusterConnections connections;
  private final RestoreMethod method;
  private final CompletableFuture<List<EtcdMember>> backup;
  private final Map<String, Visit> visits = new LinkedHashMap<>();
  private final Map<EtcdMember, String> addresses = new HashMap<>();

  /** The first host with a login. It tries the SSH ports of those that take long. */
  private final CompletableFuture<RemoteHost> witness = new CompletableFuture<>();

  MasterSearch(ClusterDescription cluster) {
    this.cluster = cluster;
    this.connections = cluster.connections();
    this.method = cluster.platform().method(cluster.site().platformSettings());
    this.backup = NewestBackup.locateMembers(cluster);
  }

  /**
   * {@return all hosts} See {@link ClusterDescription#withPresentMasters(Collection, Collection)}.
   */
  List<ClusterHost> find(Collection<String> named, Collection<Master> fresh) {
    List<Visit> round = visitAll(SiteAssembly.masters(cluster.etcdHosts()));
    boolean agreed =
        round.stream().allMatch(visit -> visit.listed().isEmpty() || isAsDescribed(visit.listed()));
    boolean majority =
        round.stream().filter(visit -> visit.live() && visit.listed().size() > 1).count() * 2
            > round.size();
    if (agreed && majority) {
      return cluster.hosts();
    }
    List<EtcdMember> saved = majority ? List.of() : Concurrently.join(backup);
    List<Master> next = new ArrayList<>(locate(saved, Optional.empty()));
    while (!round.isEmpty()) {
      round.forEach(visit -> next.addAll(leads(visit)));
      round = visitAll(next);
    }
    if (agreed
        && visits.size() <= cluster.etcdHosts().size()
        && visits.values().stream().anyMatch(visit -> !visit.listed().isEmpty())) {
      return cluster.hosts();
    }
    List<Visit> readable =
        visits.values().stream().filter(visit -> !visit.listed().isEmpty()).toList();
    Supplier<Boolean> quorum =
        Concurrently.supply(() -> Concurrently.map(readable, this::hasQuorum).contains(true));
    Set<String> retired = new HashSet<>();
    List<EtcdMember> listed =
        ClusterDiscovery.withoutReplaced(
            histories(readable)
                .findMembers(
                    number ->
                        retired.add(readable.get(Integer.parseInt(number)).master().address())));
    locate(listed, Optional.empty());
    List<Visit> all = Concurrently.map(List.copyOf(visits.values()), this::complete);
    return new PresentMasters(cluster, all, addresses, listed, quorum.get(), retired, saved)
        .decide(named, fresh);
  }

  private boolean isAsDescribed(List<EtcdMember> listed) {
    return listed.size() == cluster.etcdHosts().size()
        && listed.stream().allMatch(this::isDescribed);
  }

  private boolean isDescribed(EtcdMember member) {
    return cluster.etcdHosts().stream()
        .anyMatch(
            host ->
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
    RemoteHost host = connections.host(master);
    CompletableFuture<Optional<FailedLook>> login =
        Concurrently.start(() -> HostLogin.attempt(host));
    Questions.await(CompletableFuture.anyOf(login, witness), HostLogin.slowLimit(host));
    Questions.await(login, LOGIN_LIMIT);
    boolean on =
        (!login.isDone() || Concurrently.join(login).isPresent()) && hasSshPort(host, master);
    if (on) {
      Questions.await(login, HostLogin.slowLimit(host));
    }
    Optional<FailedLook> failure =
        login.isDone() ? Concurrently.join(login) : Optional.of(FailedLook.underWay());
    if (failure.isPresent()) {
      return Visit.without(
          master,
          switch (failure.get().reach()) {
            case ANSWERED, OTHER_MACHINE -> Reach.NOT_SEEN;
            case SILENT -> on ? Reach.NOT_SEEN : Reach.SILENT;
            case NOT_ASKED ->
                on || (login.isDone() && !witness.isDone()) ? Reach.NOT_SEEN : Reach.SILENT;
          });
    }
    witness.complete(host);
    return read(master, host);
  }

  private boolean hasSshPort(RemoteHost host, Master master) {
    return witness.isDone()
        && attempt(
            () -> PortProbe.findsSsh(Concurrently.join(witness), host, List.of(master.address())),
            true);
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
    Visit visit =
        new Visit(
            master,
            Reach.SEEN,
            setup.member(),
            listed,
            !live.isEmpty(),
            setup.founders(),
            Optional.empty(),
            false);
    return isOfThisCluster(visit) ? visit : Visit.without(master, Reach.FOREIGN);
  }

  /**
   * An old address may belong to another cluster by now. Where the site pins its own, strangers
   * need a proof.
   */
  private boolean isOfThisCluster(Visit visit) {
    Optional<String> pin = cluster.settings().section("backup").optional("clusterUid");
    return visit.listed().isEmpty()
        || pin.isEmpty()
        || visit.listed().stream().anyMatch(member -> member.started() && isDescribed(member))
        || histories(List.of(visit))
            .findsCluster(
                pin.get(),
                Concurrently.join(backup).stream().map(EtcdMember::id).collect(Collectors.toSet()));
  }

  /** {@return the further hosts that a host knows of} */
  private List<Master> leads(Visit visit) {
    if (visit.reach() != Reach.SEEN) {
      return List.of();
    }
    RemoteHost host = connections.host(visit.master());
    boolean unknown =
        cluster.etcdHosts().stream().map(cluster::memberOf).noneMatch(visit::hasMember);
    List<Master> leads =
        new ArrayList<>(
            locate(
                visit.listed().isEmpty() && unknown ? visit.founders() : visit.listed(),
                Optional.of(host)));
    if (cluster.platform().hasKubeadmCertificates()
        && visits.values().stream().noneMatch(any -> any.live() && any.listed().size() > 1)) {
      attempt(() -> ClusterDiscovery.endpoints(host), List.<String>of())
          .forEach(address -> leads.add(new Master(address, address)));
    }
    return leads;
  }

  /**
   * Notes the addresses of the members that the file lacks. A backup of an earlier release has only
   * their names.
   */
  private List<Master> locate(List<EtcdMember> members, Optional<RemoteHost> resolver) {
    Optional<RemoteHost> asked = resolver.or(() -> Optional.ofNullable(witness.getNow(null)));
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
          .or(
              () ->
                  member.peerUrls().isEmpty()
                      ? connections.access().findAddress(name)
                      : ClusterDiscovery.address(
                          member,
                          url ->
                              asked.isPresent()
                                  ? ClusterDiscovery.address(url, asked.get())
                                  : Optional.ofNullable(url.getHost())
                                      .flatMap(connections.access()::findAddress)))
          .ifPresent(
              address -> {
                addresses.put(member, address);
                masters.add(new Master(name, address));
              });
    }
    return masters;
  }

  /** Reads what counts only if the masters have changed. */
  private Visit complete(Visit visit) {
    if (visit.reach() != Reach.SEEN) {
      return visit;
    }
    RemoteHost host = connections.host(visit.master());
    return attempt(
        () ->
            new Visit(
                visit.master(),
                visit.reach(),
                visit.member(),
                visit.listed(),
                visit.live(),
                visit.founders(),
                cluster.platform().namesMembersFreely()
                        || (visit.member().isEmpty() && cluster.platform().hasKubeadmCertificates())
                    ? ClusterDiscovery.node(host).stream().findFirst()
                    : Optional.empty(),
                host.read(LockEntry.FILE).isPresent()),
        Visit.without(visit.master(), Reach.NOT_SEEN));
  }

  private boolean hasQuorum(Visit visit) {
    return visit.live()
        && attempt(() -> SnapshotSender.at(etcd(visit.master())).isCurrent(), false);
  }

  /** The hosts go by their positions, since an old and a new one can have the same name. */
  private HistoryCheck histories(List<Visit> hosts) {
    HistoryCheck.Builder check = HistoryCheck.by(method);
    hosts.forEach(
        visit ->
            check.staying(
                String.valueOf(hosts.indexOf(visit)),
                connections.host(visit.master()),
                () -> etcd(visit.master())));
    return check.build();
  }

  private EtcdCluster etcd(Master master) {
    return connections.etcd(master).build();
  }

  /** The diagnosis or plan that follows asks again, and tells the failure. */
  private static <T> T attempt(Supplier<T> question, T unanswered) {
    try {
      return question.get();
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return unanswered;
    } catch (InvalidSiteException e) {
      return unanswered;
    }
  }
}
