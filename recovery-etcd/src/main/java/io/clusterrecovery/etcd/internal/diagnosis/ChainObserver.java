package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.Code;
import io.clusterrecovery.Link;
import io.clusterrecovery.Link.Part;
import io.clusterrecovery.Link.State;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.components.AddressTrial;
import io.clusterrecovery.etcd.internal.components.Differences;
import io.clusterrecovery.etcd.internal.components.HostSurvey;
import io.clusterrecovery.etcd.internal.components.HostWalk;
import io.clusterrecovery.etcd.internal.components.MasterValues;
import io.clusterrecovery.etcd.internal.components.StaleCaches;
import io.clusterrecovery.etcd.internal.components.Verdict;
import io.clusterrecovery.etcd.internal.memberdata.UsualData;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Walks the chain of proof on all hosts. It surveys a host and asks Kubernetes while the members
 * are looked at, and looks closer when etcd's state is known. For one diagnosis. Changes nothing.
 *
 * <p>Without leader election, a controller manager or scheduler is proven by its own {@code
 * /healthz}, and by no failed list of Nodes or Pods in its log of the last minute. While etcd
 * serves, a link of Kubernetes that is unknown, or a failed {@code /readyz}, is tried once more.
 * Components that are not installed are skipped. An API server is stalled if its cached copy of a
 * leader's lease is ahead of etcd's, or a minute behind. Users' objects are no evidence: a pod can
 * wait for a volume, a quota or a policy.
 */
public final class ChainObserver {
  private static final Duration API_LIMIT = Duration.ofSeconds(3);
  private static final Duration SLOW_API_LIMIT = Duration.ofSeconds(8);

  private final EtcdService service;
  private final Remarks remarks;
  private final List<HostToObserve> hosts;
  private final BiFunction<String, Duration, List<Link>> kubernetes;
  private final Map<String, Visit> visits = new ConcurrentHashMap<>();
  private final Map<String, String> failedLogins = new ConcurrentHashMap<>();

  private record Visit(HostSurvey survey, List<Link> proofs, Optional<MasterValues> values) {}

  public ChainObserver(
      EtcdService service,
      List<HostToObserve> hosts,
      BiFunction<String, Duration, List<Link>> kubernetes,
      Remarks remarks) {
    this.remarks = remarks;
    this.service = service;
    this.hosts = hosts;
    this.kubernetes = kubernetes;
  }

  /** {@return the hosts, so that a look at one also surveys it} */
  public List<HostToObserve> surveyed() {
    return hosts.stream()
        .map(each -> new HostToObserve(each.name(), each.member(), each.host(), () -> visit(each)))
        .toList();
  }

  /** Keeps the reason for the link of a host that has no member to show it. */
  public void noteFailedLogin(String host, FailedObservation failure) {
    failedLogins.put(host, failure.why().found());
  }

  private List<Cause> visit(HostToObserve each) {
    CompletableFuture<HostSurvey> survey =
        Concurrently.start(() -> HostSurvey.read(each.host(), service.unitName()));
    CompletableFuture<Optional<MasterValues>> values =
        Concurrently.start(() -> readValues(each, Concurrently.join(survey)));
    List<Link> proofs = kubernetes.apply(each.name(), API_LIMIT);
    visits.put(
        each.name(), new Visit(Concurrently.join(survey), proofs, Concurrently.join(values)));
    return each.more().get();
  }

  private Optional<MasterValues> readValues(HostToObserve each, HostSurvey survey) {
    try {
      return MasterValues.read(each.name(), each.host(), survey);
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      remarks
          .unproven()
          .accept("%s has the cluster's keys and settings (%s)".formatted(each.name(), e.found()));
      return Optional.empty();
    }
  }

  /**
   * {@return the look, with the causes along the chain and between the masters}
   *
   * @param links takes the links of all hosts, in their order
   */
  public ClusterObservation walk(ClusterObservation seen, Consumer<Link> links) {
    MemberRoster roster = MemberRoster.of(seen.members());
    AddressTrial network = networkOf(roster);
    List<Verdict> verdicts =
        new EndpointVerdicts(
                withoutHairpins(
                    Concurrently.map(hosts, each -> walk(each, roster, network)).stream()
                        .flatMap(List::stream)
                        .toList(),
                    remarks.unproven()))
            .explain(network);
    List<Link> walked = verdicts.stream().map(Verdict::link).toList();
    walked.forEach(links);

    Map<String, Visit> visited = new TreeMap<>(visits);
    walked.stream()
        .filter(link -> link.part() == Part.HOST && !link.isProven())
        .map(Link::host)
        .forEach(visited::remove);
    Map<String, HostSurvey> surveys = new TreeMap<>();
    visited.forEach((host, visit) -> surveys.put(host, visit.survey()));
    Differences differences =
        Differences.between(
            visited.values().stream().flatMap(visit -> visit.values().stream()).toList());
    differences.notes().forEach(remarks.notes());
    differences.unproven().forEach(remarks.unproven());
    ClusterObservation explained =
        ChainCauses.add(
            seen.with(
                seen.members(),
                Stream.of(seen.causes(), differences.causes(), StaleCaches.causes(walked, surveys))
                    .flatMap(List::stream)
                    .toList()),
            verdicts,
            service.unitName().isEmpty());
    Map<String, RemoteHost> masters =
        hosts.stream()
            .filter(each ->
                walked.stream()
                    .anyMatch(
                        link -> link.host().equals(each.name()) && link.part() == Part.API_SERVER))
            .collect(Collectors.toMap(HostToObserve::name, HostToObserve::host));
    return new HalfMadeHosts(service, masters)
        .markIn(explained)
        .withOverdue(
            surveys.entrySet().stream()
                .filter(one -> one.getValue().hasEtcdHadItsTime())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
  }

  /**
   * A load balancer may drop the connections that it sends back to their sender (AWS, "Troubleshoot
   * your Network Load Balancer", hairpinning). So silence is no finding while the host's kubelet
   * renews its lease.
   */
  static List<Verdict> withoutHairpins(List<Verdict> verdicts, Consumer<String> unproven) {
    List<Link> proven = verdicts.stream().map(Verdict::link).filter(Link::isProven).toList();
    List<Verdict> kept = new ArrayList<>();
    for (Verdict verdict : verdicts) {
      Link link = verdict.link();
      if (link.part() == Part.ENDPOINT
          && link.state() == State.UNKNOWN
          && proven.stream().anyMatch(other -> other.part() == Part.ENDPOINT)
          && proven.stream()
              .anyMatch(other -> other.part() == Part.NODE && other.host().equals(link.host()))) {
        unproven.accept(
            "the endpoint answers %s (the SDK got no answer there; its kubelet and another master did)"
                .formatted(link.host()));
      } else {
        kept.add(verdict);
      }
    }
    return kept;
  }

  /**
   * /readyz also fails if its own call to etcd takes two seconds (kube-apiserver's
   * --etcd-readycheck-timeout).
   */
  private static boolean mayHaveTimedOut(Link proof) {
    return proof.state() == State.UNKNOWN
        || (proof.state() == State.NOT_READY
            && (proof.part() == Part.API_SERVER || proof.part() == Part.ENDPOINT));
  }

  static List<Link> retryIfLate(List<Link> first, Supplier<List<Link>> proving) {
    if (first.stream().noneMatch(ChainObserver::mayHaveTimedOut)) {
      return first;
    }
    List<Link> again = proving.get();
    boolean hidesFault =
        first.stream()
            .filter(seen -> seen.state().isBroken())
            .anyMatch(seen ->
                again.stream()
                    .anyMatch(now -> now.part() == seen.part() && now.state() == State.UNKNOWN));
    // An API server that is late now gives a single link, which must not replace the others.
    return again.size() < first.size() || hidesFault ? first : again;
  }

  private AddressTrial networkOf(MemberRoster roster) {
    return new AddressTrial(
        hosts.stream()
            .filter(each -> visits.containsKey(each.name()))
            .collect(Collectors.toMap(HostToObserve::name, HostToObserve::host)),
        roster.those(look -> look.host() == MemberHealth.Host.SILENT).stream()
            .collect(Collectors.toMap(MemberObservation::name, look -> Urls.host(look.peerUrl()))));
  }

  private List<Verdict> walk(HostToObserve each, MemberRoster roster, AddressTrial network) {
    Optional<MemberObservation> look =
        roster.those(one -> one.name().equals(each.name())).stream().findFirst();
    Visit visit = visits.get(each.name());
    if (visit == null || look.filter(one -> one.host() != MemberHealth.Host.ANSWERS).isPresent()) {
      return look.isPresent()
          ? unseen(each)
          : unseen(
              each,
              Stream.concat(
                      Stream.of("The SDK cannot look at this host by SSH."),
                      Stream.ofNullable(failedLogins.get(each.name())))
                  .toArray(String[]::new));
    }
    try {
      // Only beside a serving etcd is a slow API server worth more time.
      List<Link> proofs =
          new ArrayList<>(
              look.map(MemberObservation::quorum).orElse(roster.hasQuorum())
                  ? retryIfLate(visit.proofs(), () -> kubernetes.apply(each.name(), SLOW_API_LIMIT))
                  : visit.proofs());
      boolean explained = look.filter(one -> isExplained(one, roster)).isPresent();
      look.map(one -> Link.of(one.name(), Part.ETCD, stateOf(one, explained)))
          .ifPresent(proofs::add);
      return new HostWalk(each.name(), each.host(), visit.survey(), proofs, network)
          .walk(roster.hasQuorum(), explained).stream()
              .map(verdict -> withLeftData(verdict, each.host()))
              .map(verdict ->
                  look.filter(one -> awaitsKubeadm(verdict, one))
                      .map(_ -> Verdict.of(Link.of(each.name(), Part.KUBELET, State.WAITING)))
                      .orElse(verdict))
              .toList();
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return unseen(each, e.found());
    }
  }

  private static List<Verdict> unseen(HostToObserve each, String... why) {
    return List.of(Verdict.of(Link.of(each.name(), Part.HOST, State.UNKNOWN, why)));
  }

  /**
   * The kubelet of an empty host crashes until kubeadm writes its files (kubeadm's "Installing
   * kubeadm").
   */
  private boolean awaitsKubeadm(Verdict verdict, MemberObservation look) {
    return service.unitName().isEmpty()
        && look.process() == ProcessState.NOT_INSTALLED
        && verdict.link().part() == Part.KUBELET
        && verdict.lack() == Verdict.Lack.FILE
        && verdict.link().state() == State.CRASHING;
  }

  /** A host with data and no unit was not installed again: it only lacks the unit. */
  private Verdict withLeftData(Verdict verdict, RemoteHost host) {
    Link link = verdict.link();
    if (link.part() != Part.ETCD
        || verdict.basis() != Verdict.Basis.ABSENT
        || service.unitName().isEmpty()) {
      return verdict;
    }
    return UsualData.findFolder(host)
        .map(folder ->
            new Verdict(
                Link.of(
                    link.host(),
                    link.part(),
                    link.state(),
                    link.evidence().get(0),
                    "%s still has data of etcd.".formatted(folder)),
                Verdict.Basis.SETUP,
                verdict.cure(),
                List.of()))
        .orElse(verdict);
  }

  private static boolean isExplained(MemberObservation look, MemberRoster roster) {
    boolean tooFew =
        roster
                .those(one ->
                    roster.votes(one) && (one.runs() || one.host() == MemberHealth.Host.NO_LOGIN))
                .size()
            < roster.needed();
    return look.process() == ProcessState.FENCED
        || (look.data().isBroken() && look.data() != MemberHealth.Data.NONE)
        || (look.runs() && !look.quorum() && tooFew && !look.has(Cause.Kind.NO_ACCESS));
  }

  private static State stateOf(MemberObservation look, boolean explained) {
    return switch (look.process()) {
      case SERVES -> State.PROVEN;
      case ANSWERS, RUNS -> look.mayServe() && !explained ? State.UNKNOWN : State.NOT_READY;
      case STARTING -> State.STARTING;
      case CRASHES -> State.CRASHING;
      case STOPPED, FENCED -> State.NOT_STARTED;
      case NOT_INSTALLED -> State.UNDEFINED;
      case UNKNOWN -> State.UNKNOWN;
    };
  }
}
