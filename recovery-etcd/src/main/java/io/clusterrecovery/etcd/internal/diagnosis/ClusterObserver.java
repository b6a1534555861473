package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.client.PeerHandshake;
import io.clusterrecovery.etcd.internal.diagnosis.HostReports.Report;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.history.SharedIds;
import io.clusterrecovery.etcd.internal.hold.ControllerHold;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.etcd.internal.status.CertificateDates;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.StatusObserver;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.Questions;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Looks at all hosts of a cluster at the same time. Changes nothing, and judges nothing. */
public record ClusterObserver(
    RestoreMethod method,
    EtcdService service,
    List<HostToObserve> hosts,
    boolean hashLarge,
    Remarks remarks) {
  /** A host that takes longer, and has no open port, counts as silent. */
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(3);

  /** For each call of a second look; above the 7 s after which etcd itself gives a read up. */
  private static final Duration SLOW_CALL_LIMIT = Duration.ofSeconds(8);

  /** The login to a host, and the report that follows if that succeeds. */
  private record Visit(
      HostToObserve host,
      CompletableFuture<Optional<FailedObservation>> login,
      CompletableFuture<Optional<Report>> report) {
    Optional<FailedObservation> failure() {
      return login.isDone() ? Concurrently.join(login) : Optional.empty();
    }

    boolean hasLoggedIn() {
      return login.isDone() && Concurrently.join(login).isEmpty();
    }
  }

  /**
   * Looks once.
   *
   * @param failedLogins takes the name of each host without a login, and the reason
   */
  public ClusterObservation observe(
      Set<String> off,
      Optional<InspectedSnapshot> snapshot,
      BiConsumer<String, FailedObservation> failedLogins) {
    MemberObserver observer =
        new MemberObserver(
            method, service, snapshot.map(InspectedSnapshot::clusters).orElse(List.of()));
    Map<HostToObserve, CompletableFuture<Optional<FailedObservation>>> logins =
        new LinkedHashMap<>();
    hosts.forEach(each -> logins.put(each, HostLogin.startUnlessSilent(each.host())));
    SilentMembers silent =
        new SilentMembers(
            logins, snapshot.map(read -> read.snapshot().members()).orElse(List.of()));
    List<Visit> visits =
        logins.entrySet().stream()
            .map(login -> visit(login.getKey(), login.getValue(), observer, silent))
            .toList();
    HostReports reached = refresh(awaitReports(visits), observer);
    Map<String, Refusal> mistaken = reached.mistaken(hosts);
    HostReports reports = reached.without(mistaken.keySet());
    KeyHashes hashes = KeyHashes.ask(reports.serving(), hashLarge);
    if (!hashes.omitted().isEmpty()) {
      remarks.unproven().accept("the members have the same keys (they were not compared)");
    }
    Optional<Cause> split = MemberViews.compare(reports.seen(), remarks.unproven());
    List<MemberObservation> looks =
        visits.stream()
            .filter(visit -> visit.host().member().isPresent())
            .map(
                visit -> locate(visit.host(), look(visit, reports, mistaken, hashes, off), reports))
            .toList();
    visits.stream()
        .filter(visit -> reached.of(visit.host()).isEmpty())
        .forEach(visit ->
            failedLogins.accept(
                visit.host().name(), visit.failure().orElseGet(FailedObservation::underWay)));
    return new ClusterObservation(
        silent.complete(looks, reports),
        Stream.concat(reports.causes().stream(), split.stream()).toList(),
        off,
        snapshot.map(InspectedSnapshot::snapshot),
        renewsExpired(looks, reports),
        service.operator(),
        BackupPosition.NONE,
        reports.locks().withRestoresOn(reports.hosts(), method),
        reports.locks().byHost().isEmpty()
            ? RunLeftovers.read(reports, method, service)
            : RunLeftovers.NONE,
        Set.of(),
        List.of(),
        Map.of(),
        reports.seen().stream().flatMap(one -> one.spare().stream()).toList());
  }

  /**
   * Only the hosts with an invalid certificate are asked. An invalid authority has its own cure.
   */
  private boolean renewsExpired(List<MemberObservation> looks, HostReports reports) {
    List<Cause> invalid =
        Stream.concat(
                looks.stream().flatMap(look -> look.causes().stream()), reports.causes().stream())
            .filter(cause -> cause.kind() == Cause.Kind.CERTIFICATE_EXPIRED)
            .toList();
    return invalid.stream().allMatch(cause -> cause.cure().equals(service.certificateCure()))
        && hosts.stream()
            .filter(each -> invalid.stream().anyMatch(cause -> cause.host().equals(each.name())))
            .allMatch(each -> service.renewsCertificates(each.host()));
  }

  private Visit visit(
      HostToObserve each,
      CompletableFuture<Optional<FailedObservation>> login,
      MemberObserver observer,
      SilentMembers silent) {
    return new Visit(
        each,
        login,
        Concurrently.start(() ->
            Concurrently.join(login).isEmpty()
                ? Optional.of(report(each, observer, silent, true))
                : Optional.empty()));
  }

  private static HostReports awaitReports(List<Visit> visits) {
    awaitLogins(visits, LOGIN_LIMIT);
    Duration slow =
        visits.stream()
            .map(visit -> HostLogin.slowLimit(visit.host().host()))
            .max(Comparator.naturalOrder())
            .orElse(LOGIN_LIMIT);
    // Without a host that tries the others' ports, only the end of a login tells why it fails.
    for (long round = slow.dividedBy(LOGIN_LIMIT);
        round > 0 && visits.stream().noneMatch(Visit::hasLoggedIn);
        round--) {
      awaitLogins(visits, LOGIN_LIMIT);
    }
    HostReports early = reports(visits);
    awaitLogins(visits.stream().filter(visit -> early.isOn(visit.host())).toList(), slow);
    return reports(visits);
  }

  private static void awaitLogins(List<Visit> visits, Duration limit) {
    Questions.await(
        CompletableFuture.allOf(
            visits.stream().map(Visit::login).toArray(CompletableFuture<?>[]::new)),
        limit);
  }

  private static HostReports reports(List<Visit> visits) {
    List<Visit> loggedIn = visits.stream().filter(Visit::hasLoggedIn).toList();
    return new HostReports(
        loggedIn.stream().flatMap(visit -> Concurrently.join(visit.report()).stream()).toList());
  }

  /**
   * Looks again at the members that were late, or {@link MemberHistory#seemsBehind seem to be
   * behind}.
   */
  private HostReports refresh(HostReports first, MemberObserver observer) {
    List<MemberHistory> all = MemberRoster.of(first.looks()).histories();
    List<String> behind =
        all.stream().filter(one -> one.seemsBehind(all)).map(MemberHistory::name).toList();
    return new HostReports(
        Concurrently.map(
            first.all(),
            one ->
                behind.contains(one.host().name()) || HostReports.deservesMoreTime(one, hosts)
                    ? lookAgain(one, observer)
                    : one));
  }

  private static Report lookAgain(Report first, MemberObserver observer) {
    HostToObserve each = first.host();
    try {
      return first.with(
          observer.observe(
              each.name(), each.member().orElseThrow().withLimit(SLOW_CALL_LIMIT), each.host()));
    } catch (RecoveryException e) {
      return failed(each, e);
    }
  }

  private static Report failed(HostToObserve each, RecoveryException why) {
    return failed(
        each,
        why instanceof TimedOutException late
            ? HostLoad.explain(each.name(), late, HostLoad.read(each.host()))
            : HostCauses.noAccess(each.name(), why));
  }

  private static Report failed(HostToObserve each, Cause cause) {
    return new Report(each, Optional.empty(), Map.of(), List.of(cause), Optional.empty());
  }

  /** An overloaded host gets a second look, with more time. */
  private Report report(
      HostToObserve each, MemberObserver observer, SilentMembers silent, boolean first) {
    RemoteHost host = each.host();
    try {
      CompletableFuture<Map<URI, PeerPort>> ports =
          Concurrently.start(() ->
              PeerPorts.watch(
                  host,
                  hosts.stream().flatMap(other -> other.ports().stream()).toList(),
                  PortProbe.SILENCE));
      CompletableFuture<List<Cause>> more = Concurrently.start(each.more());
      Optional<MemberObserver.Seen> seen =
          each.member()
              .map(member -> observer.observe(each.name(), silent.lending(each, member), host));
      seen.ifPresent(own -> silent.beginListed(each, own.look()));
      List<Cause> causes = new ArrayList<>(Concurrently.join(more));
      if (seen.isEmpty()) {
        HostCauses.certificates(
                each.name(),
                CertificateDates.of(host, service.kubernetesCertificates(host)),
                service.certificateCure(),
                Instant.now())
            .ifPresent(causes::add);
        if (ControllerHold.isThere(host)) {
          causes.add(HostCauses.held(each.name()));
        }
      }
      Optional<String> lock = RunLocks.read(host);
      return new Report(each, seen, Concurrently.join(ports), causes, lock);
    } catch (TimedOutException late) {
      Optional<HostLoad> load = HostLoad.read(host);
      if (first && load.filter(HostLoad::isOverloaded).isPresent()) {
        QuickObservation.allowForLoad();
        return report(each, observer, silent, false);
      }
      return failed(each, HostLoad.explain(each.name(), late, load));
    } catch (RecoveryException e) {
      return failed(each, e);
    }
  }

  private MemberObservation look(
      Visit visit,
      HostReports reports,
      Map<String, Refusal> mistaken,
      KeyHashes hashes,
      Set<String> off) {
    HostToObserve host = visit.host();
    Refusal mistake = mistaken.get(host.name());
    if (mistake != null) {
      return MemberObservation.unseen(
          host,
          Host.NO_LOGIN,
          List.of(HostCauses.noAccess(host.name(), mistake)),
          "the SDK has not seen this member");
    }
    Optional<Report> report = reports.of(host);
    Optional<MemberObserver.Seen> seen = report.flatMap(Report::seen);
    if (seen.isEmpty()) {
      return reports.unseen(host, visit.failure(), off.contains(host.name()));
    }
    MemberObservation look = seen.get().look();
    List<Cause> causes = new ArrayList<>(reports.blocked(look));
    if (HostLoad.mayStarve(look, reports.looks())
        && HostReports.deservesMoreTime(report.get(), hosts)) {
      HostLoad.read(host.host())
          .flatMap(load -> load.explainSilence(host.name()))
          .ifPresent(causes::add);
    }
    tryPeers(host, seen.get().settings(), reports.peersToTry(report.get(), look))
        .ifPresent(causes::add);
    return look.with(
        Optional.ofNullable(hashes.byHost().get(look.name())),
        causes,
        Stream.ofNullable(hashes.omitted().get(look.name())).toArray(String[]::new));
  }

  private MemberObservation locate(
      HostToObserve each, MemberObservation look, HostReports reports) {
    SharedIds shared =
        new SharedIds(
            new StatusObserver(method, Optional.of(service)),
            MemberRoster.of(reports.looks()).histories());
    try {
      return look.history().map(one -> look.with(shared.locate(one, each.host()))).orElse(look);
    } catch (RecoveryException e) {
      return MemberObservation.unseen(
          each,
          Host.NO_LOGIN,
          failed(each, e).causes(),
          "another host shows the same member id, and the SDK could not tell the two apart");
    }
  }

  private static Optional<Cause> tryPeers(
      HostToObserve from, Map<String, String> settings, List<URI> peers) {
    try {
      return HostCauses.peers(from.name(), PeerHandshake.tryAll(from.host(), settings, peers));
    } catch (RecoveryException e) {
      return Optional.of(HostCauses.noAccess(from.name(), e));
    }
  }
}
