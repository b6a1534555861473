package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.HostState;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.components.AddressLadder;
import io.clusterrecovery.etcd.internal.components.AddressLadder.Owner;
import io.clusterrecovery.etcd.internal.components.AddressTrial;
import io.clusterrecovery.etcd.internal.history.DescriptionRules;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.Reassigned;
import java.net.URI;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The reports of the hosts that have answered, and pure functions that compare them. */
record HostReports(List<Report> all) {
  /** The evidence of a master that nobody can switch on at its address. */
  static final String REASSIGNED = "its address leads to another host";

  /** As the preflight of a recovery allows. */
  private static final Duration MOST_SKEW = Duration.ofSeconds(5);

  /** One host's member and lock, and the ports of the other hosts as it sees them. */
  record Report(
      HostToObserve host,
      Optional<MemberObserver.Seen> seen,
      Map<URI, PeerPort> ports,
      List<Cause> causes,
      Optional<String> lock) {
    Report with(MemberObserver.Seen again) {
      return new Report(host, Optional.of(again), ports, causes, lock);
    }
  }

  List<MemberObserver.Seen> seen() {
    return all.stream().flatMap(report -> report.seen().stream()).toList();
  }

  List<HostToObserve> hosts() {
    return all.stream().map(Report::host).toList();
  }

  List<MemberObservation> looks() {
    return seen().stream().map(MemberObserver.Seen::look).toList();
  }

  Optional<Report> of(HostToObserve host) {
    return all.stream().filter(report -> report.host().equals(host)).findFirst();
  }

  HostReports without(Set<String> names) {
    return new HostReports(
        all.stream().filter(report -> !names.contains(report.host().name())).toList());
  }

  boolean isOn(HostToObserve host) {
    return host.ports().stream().anyMatch(this::isOpen);
  }

  boolean isOpen(URI url) {
    return all.stream().anyMatch(report -> report.ports().get(url) == PeerPort.OPEN);
  }

  /** {@return the causes that belong to no member} */
  List<Cause> causes() {
    return Stream.of(
            skew().stream(),
            Elections.unstableLeader(seen().stream().map(MemberObserver.Seen::elections).toList())
                .stream(),
            all.stream().flatMap(report -> report.causes().stream()))
        .flatMap(causes -> causes)
        .toList();
  }

  RunLocks locks() {
    Map<String, String> locks = new HashMap<>();
    all.forEach(report -> report.lock().ifPresent(text -> locks.put(report.host().name(), text)));
    return new RunLocks(locks, Map.of());
  }

  List<KeyHashes.Member> serving() {
    return seen().stream()
        .filter(one -> one.look().quorum())
        .map(one ->
            new KeyHashes.Member(
                one.look().name(),
                one.reply().answer().orElseThrow().status(),
                one.reply().etcd().orElseThrow()))
        .toList();
  }

  /**
   * {@return whether a running member was late, and more time could change the advice} It cannot if
   * the member reaches too few peers for quorum.
   */
  static boolean deservesMoreTime(Report report, List<HostToObserve> hosts) {
    long peers =
        hosts.stream()
            .filter(other -> !other.equals(report.host()))
            .flatMap(other -> other.member().stream())
            .filter(other -> report.ports().get(other.peerUrl()) == PeerPort.OPEN)
            .count();
    return report
        .seen()
        .filter(seen -> seen.look().runs() && seen.reply().unanswered().isPresent())
        .filter(seen -> peers + 1 >= MemberRoster.of(List.of(seen.look())).needed())
        .isPresent();
  }

  /** {@return why a host is not the described member, by the names of such hosts} */
  Map<String, Refusal> mistaken(List<HostToObserve> hosts) {
    List<MemberObserver.Seen> seen = seen();
    List<String> described =
        hosts.stream()
            .flatMap(host -> host.member().stream())
            .map(HostToObserve.Member::name)
            .toList();
    List<EtcdMember> listed = seen.stream().flatMap(one -> one.look().members().stream()).toList();
    Map<String, Refusal> mistaken = new HashMap<>();
    seen.forEach(one ->
        DescriptionRules.otherMember(one.look().member(), one.names(), described, listed)
            .ifPresent(why -> mistaken.put(one.look().name(), why)));
    return mistaken;
  }

  /**
   * {@return the look at a host without a report of its member} A host that this machine could not
   * ask counts as silent only if another host has tried its ports, or the caller says that it is
   * off.
   *
   * @param failure that of the login; empty if that has not failed so far
   */
  MemberObservation unseen(
      HostToObserve each, Optional<FailedObservation> failure, boolean calledOff) {
    if (each.host() instanceof Reassigned) {
      return MemberObservation.unseen(each, Host.SILENT, List.of(), REASSIGNED);
    }
    URI peerUrl = each.member().orElseThrow().peerUrl();
    Optional<Report> witness =
        all.stream().filter(report -> report.ports().containsKey(peerUrl)).findFirst();
    FailedObservation look = failure.orElseGet(FailedObservation::underWay);
    boolean loggedIn = of(each).isPresent();
    List<Cause> causes =
        loggedIn ? List.of() : List.of(HostCauses.noAccess(each.name(), look.why()));
    if (loggedIn || look.isAnswered(() -> isOn(each))) {
      return MemberObservation.unseen(
          each, Host.NO_LOGIN, causes, withoutLogin(isOpen(peerUrl), witness.isEmpty()));
    }
    if (look.reach() == Reach.NOT_ASKED && witness.isEmpty() && !calledOff) {
      return MemberObservation.unseen(each, Host.NOT_ASKED, causes);
    }
    String silence =
        "no answer by SSH" + witness.map(report -> silenceFrom(report, peerUrl)).orElse("");
    return failure.isPresent() && (look.reach() == Reach.NOT_ASKED || witness.isEmpty())
        ? MemberObservation.unseen(each, Host.SILENT, List.of(), silence, look.why().found())
        : MemberObservation.unseen(each, Host.SILENT, List.of(), silence);
  }

  private static String silenceFrom(Report witness, URI peerUrl) {
    return witness.ports().get(peerUrl) == PeerPort.UNRESOLVED
        ? ", and %s does not resolve on %s".formatted(Urls.host(peerUrl), witness.host().name())
        : ", nor on port %s from %s".formatted(Urls.port(peerUrl), witness.host().name());
  }

  private static String withoutLogin(boolean runs, boolean noWitness) {
    if (noWitness) {
      return "an SSH server answers, and no host could try its peer port";
    }
    return runs ? "its peer port answers" : "the host is on, and its peer port does not answer";
  }

  /** {@return the causes, if a member runs and other members do not reach its peer port} */
  List<Cause> blocked(MemberObservation look) {
    return Stream.of(PeerPort.SILENT, PeerPort.UNRESOLVED)
        .filter(_ -> look.runs())
        .flatMap(answer -> climb(look, answer).stream())
        .map(fault ->
            new Cause(
                Cause.Kind.PEER_PORT_BLOCKED,
                look.name(),
                "etcd runs. " + fault.found(),
                fault.rung() == AddressLadder.Rung.LISTENER
                    ? "If etcd was not just restarting, let it listen at its peer URL, and open port %s there."
                        .formatted(Urls.port(look.peerUrl()))
                    : fault.cure(),
                List.of()))
        .toList();
  }

  private Optional<AddressLadder.Fault> climb(MemberObservation look, PeerPort answer) {
    String peers =
        peersThatFind(
            look,
            port ->
                answer == PeerPort.UNRESOLVED
                    ? port == answer
                    : port != PeerPort.OPEN && port != PeerPort.UNRESOLVED);
    return peers.isEmpty()
        ? Optional.empty()
        : new AddressLadder(
                look.peerUrl(),
                peers,
                answer,
                answer == PeerPort.SILENT ? findOwner(look) : new Owner.Nobody(),
                List.of())
            .climb();
  }

  /** Asks the member's host. A member can be seen to run on a host that allows no login. */
  private Owner findOwner(MemberObservation look) {
    return all.stream()
        .filter(one -> one.host().name().equals(look.name()))
        .findFirst()
        .flatMap(report ->
            Reading.of(() ->
                    AddressTrial.meantFor(
                        look.name(),
                        report.host().host(),
                        look.peerUrl(),
                        report.ports().getOrDefault(look.peerUrl(), PeerPort.SILENT)))
                .orNote("what listens at " + look.peerUrl()))
        .orElseGet(() -> new Owner.Unasked(look.name()));
  }

  private String peersThatFind(MemberObservation look, Predicate<PeerPort> port) {
    return all.stream()
        .filter(report -> report.seen().isPresent() && !report.host().name().equals(look.name()))
        .filter(report -> port.test(report.ports().getOrDefault(look.peerUrl(), PeerPort.SILENT)))
        .map(report -> report.host().name())
        .collect(Collectors.joining(", "));
  }

  /**
   * {@return the running peers with which to try the certificates of a member that does not serve}
   */
  List<URI> peersToTry(Report report, MemberObservation own) {
    boolean quorum = looks().stream().anyMatch(MemberObservation::quorum);
    boolean expired =
        looks().stream()
            .flatMap(look -> look.causes().stream())
            .anyMatch(cause -> cause.kind() == Cause.Kind.CERTIFICATE_EXPIRED);
    if (own.quorum() || expired) {
      return List.of();
    }
    return looks().stream()
        .filter(look -> !look.equals(own) && (quorum ? look.quorum() : look.runs()))
        .map(MemberObservation::peerUrl)
        .filter(url -> report.ports().get(url) == PeerPort.OPEN)
        .toList();
  }

  private Optional<Cause> skew() {
    List<MemberObserver.Seen> seen = seen();
    Optional<MemberObserver.Seen> ahead =
        seen.stream()
            .max(Comparator.comparing(one -> one.clock().ahead().minus(one.clock().uncertainty())));
    Optional<MemberObserver.Seen> behind =
        seen.stream()
            .min(Comparator.comparing(one -> one.clock().ahead().plus(one.clock().uncertainty())));
    return ahead.flatMap(first ->
        behind.flatMap(
            last -> skew(first.look().name(), first.clock(), last.look().name(), last.clock())));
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
}
