package io.clusterrecovery.etcd.internal.members;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.DirectWay;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.LiveIdentity;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.Place.Sign;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostLogin;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import io.clusterrecovery.internal.shared.threads.TimeOuts;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The one proof that no other part of the old cluster runs. It asks all {@link Places} at once, in
 * each way that it has: at the peer port from the survivor, at the client port through the
 * cluster's connection and from this machine, and by a login. A way that the {@code PortWatch}
 * finds silent gets no closer look. Changes nothing. Thread-safe.
 */
public final class PlaceObserver {
  /** The survivor tries the peer ports for just as long, so no other way delays a start. */
  private static final Duration SILENCE = PortProbe.SILENCE;

  private static final Set<Code> DENIALS =
      Set.of(Code.HOST_ACCESS_DENIED, Code.HOST_KEY_CHANGED, Code.HOST_KEY_UNKNOWN);

  private final EtcdEndpoints cluster;
  private final RemoteHost survivor;
  private final Predicate<RemoteHost> hasQuorum;
  private final Map<RemoteHost, CompletableFuture<Optional<FailedObservation>>> logins =
      new ConcurrentHashMap<>();

  /**
   * An observer that can be asked again and again.
   *
   * @param cluster the way to the survivor's etcd
   * @param hasQuorum tells whether the etcd on a host with a login serves
   */
  public PlaceObserver(
      EtcdEndpoints cluster, RemoteHost survivor, Predicate<RemoteHost> hasQuorum) {
    this.cluster = cluster;
    this.survivor = survivor;
    this.hasQuorum = hasQuorum;
  }

  /** An observer of places without logins. */
  public PlaceObserver(EtcdEndpoints cluster, RemoteHost survivor) {
    this(cluster, survivor, host -> true);
  }

  /**
   * {@return the places at which another part of the old cluster runs}
   *
   * @param started whether the restored data serves already
   * @throws RecoveryException if the survivor cannot ask, or a host lets the SDK in but cannot be
   *     searched
   */
  public List<Sighting> findRunning(Places places, boolean started) {
    return Sighting.running(ask(places), started);
  }

  /** Lets the silence of the client ports begin to count. The first question begins the rest. */
  public void begin(Places places) {
    cluster.beginWatch(
        places.all().stream().flatMap(place -> place.endpoints(cluster.first()).stream()).toList());
  }

  /** {@return the strongest sign at each place, also those that stop nothing} */
  public List<Sighting> ask(Places places) {
    return places.all().isEmpty() ? List.of() : ReadOnlyWork.run(() -> observe(places));
  }

  private List<Sighting> observe(Places places) {
    DirectObserver direct = new DirectObserver(cluster, survivor);
    places.all().forEach(place -> direct.begin(place.member(), addressesOf(place.member())));
    List<URI> peerUrls =
        places.all().stream().flatMap(one -> one.member().peerUrls().stream()).distinct().toList();
    Supplier<Map<URI, PeerPort>> peerPorts =
        Concurrently.supply(() -> PeerPorts.watch(survivor, peerUrls, SILENCE));
    Function<URI, CompletableFuture<Optional<EndpointStatus>>> statuses = onceForEach(this::status);
    Function<URI, CompletableFuture<Optional<ClusterIdentity>>> identities =
        onceForEach(url -> findIdentity(url, places));
    Replies replies = new Replies(peerPorts, statuses, identities, onceForEach(this::members));
    return Concurrently.map(
        places.all(), place -> new Sighting(place, ask(place, places, replies, direct)));
  }

  /** The answers of the ports, which the places of one proof share. */
  private record Replies(
      Supplier<Map<URI, PeerPort>> peerPorts,
      Function<URI, CompletableFuture<Optional<EndpointStatus>>> statuses,
      Function<URI, CompletableFuture<Optional<ClusterIdentity>>> identities,
      Function<URI, CompletableFuture<Optional<List<EtcdMember>>>> members) {}

  /**
   * Each restore leaves the same URLs under new ids. A tunnel takes a login, and sshd begins to
   * refuse those at ten at a time (MaxStartups in sshd_config(5)).
   */
  private static <T> Function<URI, CompletableFuture<T>> onceForEach(Function<URI, T> question) {
    Map<URI, CompletableFuture<T>> asked = new ConcurrentHashMap<>();
    return url -> asked.computeIfAbsent(url, any -> Concurrently.start(() -> question.apply(url)));
  }

  private Sign ask(Place place, Places places, Replies replies, DirectObserver direct) {
    Supplier<Optional<Sign>> byLogin = Concurrently.supply(() -> askByLogin(place, places));
    List<Sign> signs =
        new ArrayList<>(
            Concurrently.map(
                place.ports(cluster.first()), ports -> askAt(ports, place, places, replies)));
    byLogin.get().ifPresent(signs::add);
    // This machine's network may use the same addresses, so only a member's own id counts from
    // here.
    askDirectly(place.member(), places, direct).stream()
        .map(reply ->
            places.judge(
                place,
                new Places.Answer(
                    reply.memberId(),
                    reply.clusterId(),
                    reply.serves() || reply.seesLeader(),
                    Optional.empty()),
                () -> leadsOnlyTo(reply.target().host(), places.marks().foreign())))
        .filter(sign -> sign != Sign.STRANGER && !signs.contains(Sign.STRANGER))
        .toList()
        .forEach(signs::add);
    return signs.stream().max(Comparator.naturalOrder()).orElse(Sign.NONE);
  }

  /** Names are looked up only after a reply, so that the usual silence takes no longer. */
  private List<DirectWay.Reply> askDirectly(
      EtcdMember member, Places places, DirectObserver direct) {
    return direct.replies(List.of(member), PlaceObserver::addressesOf).isEmpty()
        ? List.of()
        : direct.replies(
            List.of(OldAddresses.only(url -> !isOccupied(url, places), member)),
            PlaceObserver::addressesOf);
  }

  private static List<String> addressesOf(EtcdMember member) {
    return member.peerUrls().stream().map(Urls::host).filter(Master::isIpAddress).toList();
  }

  /** Where the peer port is open, the client port gets its full time to say whose that is. */
  private Sign askAt(Place.Ports ports, Place place, Places places, Replies replies) {
    CompletableFuture<Optional<EndpointStatus>> asked =
        cluster.staysSilent(ports.client(), SILENCE)
            ? CompletableFuture.completedFuture(Optional.empty())
            : replies.statuses().apply(ports.client());
    CompletableFuture<Optional<EndpointStatus>> inTime =
        asked.copy().completeOnTimeout(Optional.empty(), SILENCE.toMillis(), TimeUnit.MILLISECONDS);
    boolean open =
        ports
            .peer()
            .filter(url ->
                replies.peerPorts().get().get(url) == PeerPort.OPEN && !isOccupied(url, places))
            .isPresent();
    BooleanSupplier foreign = () -> leadsOnlyTo(ports.client(), places.marks().foreign());
    Sign sign =
        Concurrently.join(open ? asked : inTime)
            .filter(status -> !isOccupied(ports.client(), places))
            .map(status ->
                places.judge(place, answerOf(status, ports.client(), places, replies), foreign))
            .orElse(open ? Sign.UNIDENTIFIED : Sign.NONE);
    return sign == Sign.UNIDENTIFIED && foreign.getAsBoolean() ? Sign.STRANGER : sign;
  }

  private Optional<EndpointStatus> status(URI endpoint) {
    return call(endpoint, client -> cluster.watching(endpoint, client::status));
  }

  private Optional<List<EtcdMember>> members(URI endpoint) {
    return call(endpoint, EtcdClient::members);
  }

  private <T> Optional<T> call(URI endpoint, Function<EtcdClient, T> question) {
    // A silent place must not make the caller take the cluster for slow.
    return new TimeOuts()
        .watch(() -> {
          try (EtcdClient client = cluster.connect(endpoint)) {
            return Optional.of(question.apply(client));
          } catch (EtcdCallException e) {
            return Optional.empty();
          }
        });
  }

  /** An etcd without a write is no copy, and neither is one that the person calls foreign. */
  private Places.Answer answerOf(
      EndpointStatus status, URI endpoint, Places places, Replies replies) {
    return new Places.Answer(
        status.memberId(),
        status.clusterId(),
        status.seesLeader(),
        Concurrently.join(replies.identities().apply(endpoint)),
        () ->
            status.revision() > 1 && !leadsOnlyTo(endpoint, places.marks().foreign())
                ? Concurrently.join(replies.members().apply(endpoint))
                : Optional.of(List.of()));
  }

  private Optional<ClusterIdentity> findIdentity(URI endpoint, Places places) {
    return places
        .marks()
        .kubernetes()
        .flatMap(own -> LiveIdentity.at(cluster, endpoint, List.of(own)));
  }

  /** An old member's address or DNS name can lead to a present member, or to a neighbour. */
  private boolean isOccupied(URI url, Places places) {
    return leadsOnlyTo(url, places.marks().reassigned())
        || leadsOnlyTo(
            url,
            places.present().stream()
                .flatMap(Places::urls)
                .filter(own -> Urls.port(own) == Urls.port(url))
                .flatMap(own -> Witnesses.named(Urls.host(own), survivor))
                .toList());
  }

  private boolean leadsOnlyTo(String host, List<String> addresses) {
    return Witnesses.leadsOnlyTo(host, addresses, survivor);
  }

  private boolean leadsOnlyTo(URI url, List<String> addresses) {
    return Witnesses.leadsOnlyTo(url, addresses, survivor);
  }

  /**
   * A host has one login under way at most, and gets none after a denial: sshd locks a machine out
   * after a few of those (PerSourcePenalties in sshd_config(5)).
   */
  private boolean letsIn(RemoteHost host) {
    if (HostLogin.findSilence(host, SILENCE).isPresent()) {
      return false;
    }
    CompletableFuture<Optional<FailedObservation>> login =
        logins.compute(
            host, (_, last) -> last == null || isOver(last) ? HostLogin.start(host) : last);
    return HostLogin.await(login, SILENCE).isEmpty();
  }

  private static boolean isOver(CompletableFuture<Optional<FailedObservation>> login) {
    return login.isCompletedExceptionally()
        || (login.isDone()
            && login.join().filter(failure -> DENIALS.contains(failure.why().code())).isEmpty());
  }

  /** Only this way finds a member if the survivor is cut off, and this machine has no route. */
  private Optional<Sign> askByLogin(Place place, Places places) {
    Optional<RemoteHost> login = place.login().filter(this::letsIn);
    if (login.isEmpty()) {
      return Optional.empty();
    }
    RemoteHost host = login.get();
    EtcdProcesses found = EtcdProcesses.at(host, Optional.empty());
    Optional<Refusal> failure = found.refusalIfFailed(labelOf(host));
    if (failure.isPresent()) {
      throw new RefusedException(failure.get(), null);
    }
    boolean runs =
        found.showsAny()
            && (place.member().peerUrls().isEmpty()
                || place.member().peerUrls().stream().anyMatch(found::mayUse))
            && found.memberIds().stream().noneMatch(id -> places.isSuccessor(place, id));
    return Optional.of(!runs ? Sign.HOST : hasQuorum.test(host) ? Sign.QUORUM : Sign.MEMBER);
  }
}
