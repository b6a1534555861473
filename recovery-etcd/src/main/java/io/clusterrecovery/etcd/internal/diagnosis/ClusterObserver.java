package io.clusterrecovery.etcd.internal.diagnosis;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.HostState;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.PeerHandshake;
import io.clusterrecovery.etcd.internal.health.CertificateDates;
import io.clusterrecovery.etcd.internal.health.EtcdService;
import io.clusterrecovery.etcd.internal.history.DescriptionRules;
import io.clusterrecovery.etcd.internal.members.LostHost;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.PeerPorts;
import io.clusterrecovery.etcd.internal.snapshot.InspectedSnapshot;
import io.clusterrecovery.internal.shared.Concurrently;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks at all hosts of a cluster at the same time. Changes nothing, and judges nothing. */
public record ClusterObserver(
    RestoreMethod method, EtcdService service, List<HostToObserve> hosts) {
  /** A host that takes longer, and has no open port, counts as silent. */
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(3);

  /** For a host that is known to be on. */
  private static final Duration SLOW_LOGIN_LIMIT = Duration.ofSeconds(30);

  /** As the preflight of a recovery allows. */
  private static final Duration MOST_SKEW = Duration.ofSeconds(5);

  private static final int SSH_PORT = 22;

  /** What one host that has answered shows, and which ports of the others it reaches. */
  private record Report(
      HostToObserve host,
      Optional<MemberObserver.Seen> seen,
      Map<URI, PeerPort> ports,
      List<Cause> causes) {}

  public ClusterLook observe(Set<String> off, Optional<InspectedSnapshot> snapshot) {
    MemberObserver observer =
        new MemberObserver(
            method, service, snapshot.map(InspectedSnapshot::clusters).orElse(List.of()));
    Map<String, CompletableFuture<Optional<Refusal>>> logins = new HashMap<>();
    Map<String, CompletableFuture<Report>> reports = new HashMap<>();
    for (HostToObserve each : hosts) {
      CompletableFuture<Optional<Refusal>> login =
          Concurrently.start(() -> LostHost.logIn(each.host()));
      logins.put(each.name(), login);
      reports.put(
          each.name(), Concurrently.start(() -> report(each, Concurrently.join(login), observer)));
    }
    awaitAll(logins.values(), LOGIN_LIMIT);
    if (logins.values().stream().noneMatch(ClusterObserver::hasSucceeded)) {
      awaitAll(logins.values(), LOGIN_LIMIT.multipliedBy(2));
    }
    List<Report> early = done(logins, reports);
    awaitAll(
        hosts.stream()
            .filter(each -> isOn(each, early))
            .map(each -> requireNonNull(logins.get(each.name())))
            .toList(),
        SLOW_LOGIN_LIMIT);
    List<Report> reached = done(logins, reports);
    Map<String, Refusal> mistaken = mistaken(reached);
    List<Report> all =
        reached.stream().filter(report -> !mistaken.containsKey(report.host().name())).toList();

    List<MemberLook> looks = new ArrayList<>();
    List<Cause> causes = new ArrayList<>(skew(all).stream().toList());
    all.forEach(report -> causes.addAll(report.causes()));
    Map<String, Optional<EtcdClient.KeyHash>> hashes = hashes(all);
    for (HostToObserve each : hosts) {
      each.member()
          .ifPresent(
              member -> {
                Refusal mistake = mistaken.get(each.name());
                Optional<Report> report =
                    all.stream().filter(one -> one.host().equals(each)).findFirst();
                Optional<MemberObserver.Seen> seen = report.flatMap(Report::seen);
                if (mistake != null) {
                  looks.add(
                      MemberLook.unseen(
                          each.name(),
                          member.name(),
                          member.peerUrl(),
                          Host.NO_LOGIN,
                          List.of(noAccess(each.name(), mistake)),
                          "the SDK has not seen this member"));
                } else if (seen.isPresent()) {
                  MemberLook look = seen.get().look();
                  looks.add(
                      look.with(
                          look.view()
                              .map(
                                  view ->
                                      view.with(
                                          hashes.getOrDefault(look.name(), Optional.empty()))),
                          Stream.concat(
                                  blocked(look, all).stream(),
                                  rejected(report.get(), seen.get(), all).stream())
                              .toList()));
                } else {
                  looks.add(
                      unseen(
                          each,
                          member,
                          report.isPresent(),
                          requireNonNull(logins.get(each.name())).getNow(Optional.empty()),
                          all));
                }
              });
    }
    return new ClusterLook(
        looks,
        causes,
        off,
        snapshot.map(InspectedSnapshot::snapshot),
        service.renewsCertificates(),
        service.operator());
  }

  /** {@return why a host is not the described member, by the names of such hosts} */
  private Map<String, Refusal> mistaken(List<Report> reports) {
    List<MemberObserver.Seen> seen =
        reports.stream().flatMap(report -> report.seen().stream()).toList();
    List<String> described =
        hosts.stream()
            .flatMap(host -> host.member().stream())
            .map(HostToObserve.Member::name)
            .toList();
    List<EtcdMember> listed = seen.stream().flatMap(one -> one.look().members().stream()).toList();
    Map<String, Refusal> mistaken = new HashMap<>();
    seen.forEach(
        one ->
            DescriptionRules.otherMember(one.look().member(), one.names(), described, listed)
                .ifPresent(why -> mistaken.put(one.look().name(), why)));
    return mistaken;
  }

  private static boolean hasSucceeded(CompletableFuture<Optional<Refusal>> login) {
    return login.isDone() && Concurrently.join(login).isEmpty();
  }

  private static void awaitAll(
      Collection<CompletableFuture<Optional<Refusal>>> logins, Duration limit) {
    Concurrently.join(
        CompletableFuture.allOf(logins.toArray(CompletableFuture<?>[]::new))
            .thenApply(done -> true)
            .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS));
  }

  private List<Report> done(
      Map<String, CompletableFuture<Optional<Refusal>>> logins,
      Map<String, CompletableFuture<Report>> reports) {
    return hosts.stream()
        .filter(each -> hasSucceeded(requireNonNull(logins.get(each.name()))))
        .toList()
        .stream()
        .map(each -> Concurrently.join(requireNonNull(reports.get(each.name()))))
        .toList();
  }

  private Report report(HostToObserve each, Optional<Refusal> failure, MemberObserver observer) {
    if (failure.isPresent()) {
      return new Report(each, Optional.empty(), Map.of(), List.of());
    }
    RemoteHost host = each.host();
    try {
      CompletableFuture<Map<URI, PeerPort>> ports =
          Concurrently.start(
              () ->
                  PeerPorts.askAt(
                      host, hosts.stream().flatMap(other -> ports(other).stream()).toList()));
      CompletableFuture<List<Cause>> more = Concurrently.start(each.more());
      Optional<MemberObserver.Seen> seen =
          each.member().map(member -> observer.observe(each.name(), member, host));
      List<Cause> causes = new ArrayList<>(Concurrently.join(more));
      if (seen.isEmpty()) {
        HostCauses.certificates(
                each.name(),
                CertificateDates.of(host, service.kubernetesCertificates(host)),
                service.certificateCure())
            .ifPresent(causes::add);
      }
      return new Report(each, seen, Concurrently.join(ports), causes);
    } catch (RecoveryException e) {
      return new Report(
          each,
          Optional.empty(),
          Map.of(),
          List.of(noAccess(each.name(), new Refusal(e.code(), e.found(), e.next()))));
    }
  }

  /** {@return the peer URL of a host, and the same with the port of SSH} */
  private static List<URI> ports(HostToObserve host) {
    return host.member().stream()
        .map(HostToObserve.Member::peerUrl)
        .flatMap(
            url ->
                Stream.of(url, URI.create(url.toString().replaceFirst(":\\d+$", ":" + SSH_PORT))))
        .toList();
  }

  private static boolean isOn(HostToObserve host, List<Report> reports) {
    return reports.stream()
        .anyMatch(
            report ->
                ports(host).stream().anyMatch(url -> report.ports().get(url) == PeerPort.OPEN));
  }

  /** A login can fail before it begins, for lack of a key; that shows nothing of the host. */
  private static MemberLook unseen(
      HostToObserve each,
      HostToObserve.Member member,
      boolean loggedIn,
      Optional<Refusal> failure,
      List<Report> all) {
    Set<Code> silent =
        Set.of(Code.HOST_UNREACHABLE, Code.JUMP_HOST_UNREACHABLE, Code.HOST_ACCESS_DENIED);
    boolean on =
        loggedIn
            || isOn(each, all)
            || failure
                .filter(
                    why ->
                        all.isEmpty()
                            ? why.code() != Code.HOST_UNREACHABLE
                            : !silent.contains(why.code()))
                .isPresent();
    if (!on) {
      String ports =
          all.isEmpty()
              ? "no answer by SSH"
              : "no answer by SSH, nor on port %s from %s"
                  .formatted(Urls.port(member.peerUrl()), all.get(0).host().name());
      return MemberLook.unseen(
          each.name(), member.name(), member.peerUrl(), Host.SILENT, List.of(), ports);
    }
    Refusal why =
        failure.orElse(
            new Refusal(
                Code.HOST_UNREACHABLE,
                "The login takes too long.",
                "Find out why the host is so slow."));
    boolean runs =
        all.stream().anyMatch(report -> report.ports().get(member.peerUrl()) == PeerPort.OPEN);
    return MemberLook.unseen(
        each.name(),
        member.name(),
        member.peerUrl(),
        Host.NO_LOGIN,
        loggedIn ? List.of() : List.of(noAccess(each.name(), why)),
        withoutLogin(runs, all.isEmpty()));
  }

  private static String withoutLogin(boolean runs, boolean noWitness) {
    if (noWitness) {
      return "the SDK cannot log in to any host, and cannot tell whether this one is on";
    }
    return runs ? "its peer port answers" : "the host is on, and its peer port does not answer";
  }

  private static Cause noAccess(String host, Refusal why) {
    return new Cause(Cause.Kind.NO_ACCESS, host, why.found(), why.next(), List.of());
  }

  private static List<Cause> blocked(MemberLook look, List<Report> all) {
    Map<Boolean, List<String>> from =
        all.stream()
            .filter(
                report ->
                    report
                        .seen()
                        .filter(seen -> !seen.look().name().equals(look.name()))
                        .isPresent())
            .filter(report -> look.runs() && report.ports().get(look.peerUrl()) != PeerPort.OPEN)
            .collect(
                Collectors.partitioningBy(
                    report -> report.ports().get(look.peerUrl()) == PeerPort.UNRESOLVED,
                    Collectors.mapping(report -> report.host().name(), Collectors.toList())));
    List<Cause> causes = new ArrayList<>();
    from.forEach(
        (unresolved, names) -> {
          if (!names.isEmpty()) {
            String where = String.join(", ", names);
            causes.add(
                new Cause(
                    Cause.Kind.PEER_PORT_BLOCKED,
                    look.name(),
                    (unresolved
                            ? "The name in %s does not resolve on %s."
                            : "etcd runs, and %s does not answer from %s.")
                        .formatted(look.peerUrl(), where),
                    unresolved
                        ? "Correct the DNS record or the resolver."
                        : "If etcd was not just restarting, open port %s between the members, in the hosts' firewalls and in the network."
                            .formatted(Urls.port(look.peerUrl())),
                    List.of()));
          }
        });
    return causes;
  }

  /**
   * {@return the cause, if a member does not serve and no running peer works with its certificates}
   */
  private static Optional<Cause> rejected(
      Report report, MemberObserver.Seen own, List<Report> all) {
    List<MemberLook> looks =
        all.stream()
            .flatMap(other -> other.seen().stream())
            .map(MemberObserver.Seen::look)
            .toList();
    boolean quorum = looks.stream().anyMatch(MemberLook::quorum);
    if (own.look().quorum()
        || looks.stream()
            .flatMap(look -> look.causes().stream())
            .anyMatch(cause -> cause.kind() == Cause.Kind.CERTIFICATE_EXPIRED)) {
      return Optional.empty();
    }
    List<URI> peers =
        looks.stream()
            .filter(look -> !look.equals(own.look()) && (quorum ? look.quorum() : look.runs()))
            .map(MemberLook::peerUrl)
            .filter(url -> report.ports().get(url) == PeerPort.OPEN)
            .toList();
    try {
      return HostCauses.peers(
          own.look().name(), PeerHandshake.tryAll(report.host().host(), own.settings(), peers));
    } catch (RecoveryException e) {
      return Optional.of(noAccess(own.look().name(), new Refusal(e.code(), e.found(), e.next())));
    }
  }

  private static Optional<Cause> skew(List<Report> all) {
    List<MemberObserver.Seen> seen =
        all.stream().flatMap(report -> report.seen().stream()).toList();
    Optional<MemberObserver.Seen> ahead =
        seen.stream()
            .max(Comparator.comparing(one -> one.clock().ahead().minus(one.clock().uncertainty())));
    Optional<MemberObserver.Seen> behind =
        seen.stream()
            .min(Comparator.comparing(one -> one.clock().ahead().plus(one.clock().uncertainty())));
    return ahead.flatMap(
        first ->
            behind.flatMap(
                last ->
                    skew(first.look().name(), first.clock(), last.look().name(), last.clock())));
  }

  /** {@return the cause, on the host whose clock is further from this machine's} */
  static Optional<Cause> skew(
      String first, HostState.ClockReading ahead, String last, HostState.ClockReading behind) {
    Duration apart = ahead.ahead().minus(behind.ahead());
    return apart.minus(ahead.uncertainty()).minus(behind.uncertainty()).compareTo(MOST_SKEW) <= 0
        ? Optional.empty()
        : Optional.of(
            new Cause(
                Cause.Kind.CLOCK_SKEW,
                ahead.ahead().abs().compareTo(behind.ahead().abs()) > 0 ? first : last,
                "The clock of %s is %s s ahead of that of %s."
                    .formatted(first, apart.toSeconds(), last),
                "Correct the clock, such as with 'chronyc makestep', and find out why it was wrong.",
                List.of()));
  }

  /** {@return the hash of the keys up to a revision, unless that takes too long} */
  private static Optional<EtcdClient.KeyHash> hash(EtcdEndpoints etcd, long revision) {
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return Optional.of(client.hash(revision));
    } catch (EtcdCallException | RecoveryException e) {
      return Optional.empty();
    }
  }

  /** Hashes are compared at the newest revision that all members have. */
  private static Map<String, Optional<EtcdClient.KeyHash>> hashes(List<Report> all) {
    List<MemberObserver.Seen> serving =
        all.stream()
            .flatMap(report -> report.seen().stream())
            .filter(seen -> seen.look().quorum())
            .toList();
    long revision = serving.stream().mapToLong(seen -> seen.look().revision()).min().orElse(0);
    return serving.size() < 2
        ? Map.of()
        : Concurrently.map(
                serving,
                seen ->
                    Map.entry(
                        seen.look().name(), seen.etcd().flatMap(etcd -> hash(etcd, revision))))
            .stream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }
}
