package io.clusterrecovery.etcd.internal.members;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.MemberName;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.DirectWay.Reply;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdDenial;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.ClientAnswer;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.PeerPort;
import io.clusterrecovery.etcd.internal.members.MemberEvidence.Standing;
import io.clusterrecovery.etcd.internal.members.QuorumObservation.Source;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.etcd.internal.voters.StoredMembers;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.host.PortProbe;
import io.clusterrecovery.internal.shared.host.PortWatch;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.host.Reassigned;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Asks every member of a cluster for signs of quorum, all at the same time; judges nothing.
 *
 * @param vouchedLost the members that the caller vouches are off
 * @param memberHosts the hosts of other members, by the members' names
 * @param lostHosts the hosts of members that the caller calls lost, likewise
 * @param withoutLogin tries the hosts of the lost members that have none there
 * @param witnesses are asked about the hosts of other members
 * @param reassigned the addresses of masters that lead to another cluster by now
 * @param emptyHost whether the host is none of the old members, whatever its name
 * @param earlierClusterId that of the survivor's data when the run began, if the run has kept it
 */
public record QuorumObserver(
    EtcdEndpoints cluster,
    RemoteHost survivor,
    String survivorName,
    URI survivorUrl,
    Set<String> vouchedLost,
    Map<String, RemoteHost> memberHosts,
    Map<String, LostHost> lostHosts,
    HostsWithoutLogin withoutLogin,
    Witnesses witnesses,
    List<String> reassigned,
    RestoreMethod method,
    boolean emptyHost,
    Optional<String> earlierClusterId,
    AnswerPatience patience) {

  /**
   * Looks once.
   *
   * @param snapshotted the members that the snapshot names: those of an earlier time, who may run
   *     still
   * @param remembered the members that this run has seen before; empty if it has seen none. The
   *     list to go by if the survivor's etcd does not answer
   * @param own the survivor's own data: it tells who votes, and is the list to go by after that
   */
  public QuorumObservation observe(
      List<EtcdMember> snapshotted, List<EtcdMember> remembered, Supplier<SurvivorData> own) {
    CompletableFuture<Optional<Survivor>> asked =
        Concurrently.start(() -> patience.withSurvivor().ask(this::askSurvivor, Optional.empty()));
    Listing stored = stored(snapshotted, remembered, own);
    DirectObserver direct = beginDirectly(stored.members());
    // The others are asked meanwhile, so that a silent survivor does not double the wait.
    Optional<EarlyObservation> early =
        asked.isDone() ? Optional.empty() : Optional.of(begin(stored, asked));
    Listing listing =
        Concurrently.join(asked)
            .map(etcd -> survivorNamed(own.get().corrected(etcd.listed())))
            .map(current ->
                new Listing(StoredMembers.withFormer(current, snapshotted), Source.ETCD, true))
            .orElse(stored);
    beginDirectly(direct, listing.members());
    QuorumObservation seen =
        early.flatMap(look -> look.awaitFor(listing)).orElseGet(() -> observation(listing, asked));
    return withDirectAnswers(seen, direct, Concurrently.join(asked), own);
  }

  private DirectObserver beginDirectly(List<EtcdMember> members) {
    DirectObserver direct = new DirectObserver(cluster, survivor);
    beginDirectly(direct, members);
    return direct;
  }

  /** A member whose host should answer is asked only when that host has not. */
  private void beginDirectly(DirectObserver direct, List<EtcdMember> members) {
    members.stream()
        .filter(m -> emptyHost || !isSurvivor(m))
        .filter(m -> isVouchedLost(m, members) || given(memberHosts, m, members).isEmpty())
        .forEach(m -> direct.begin(m, addresses(m)));
  }

  private List<String> addresses(EtcdMember member) {
    return witnesses.hostOf(member).map(Master::address).stream().toList();
  }

  private QuorumObservation withDirectAnswers(
      QuorumObservation seen,
      DirectObserver direct,
      Optional<Survivor> etcd,
      Supplier<SurvivorData> own) {
    List<EtcdMember> silent =
        seen.members().stream()
            .filter(MemberEvidence::mayServeUnheard)
            .map(MemberEvidence::member)
            .toList();
    List<Reply> replies = direct.replies(silent, this::addresses);
    Map<String, String> ids =
        etcd.map(live ->
                DirectRules.clusterIds(
                    new WalHead(live.status().memberId(), live.status().clusterId()),
                    own.get().corrected(live.listed())))
            .orElseGet(() ->
                replies.isEmpty()
                    ? Map.of()
                    : seen.withClusterIds(own.get(), this::readOwner).clusterIds());
    return new QuorumObservation(
            seen.members(), seen.status(), seen.source(), seen.highestRevision(), ids)
        .with(m ->
            silent.contains(m.member())
                ? directAnswer(m.member(), ids, replies).map(m::answeringDirectly).orElse(m)
                : m);
  }

  private static Optional<ClientAnswer> directAnswer(
      EtcdMember member, Map<String, String> clusterIds, List<Reply> replies) {
    return DirectRules.answerOf(member, Optional.ofNullable(clusterIds.get(member.id())), replies)
        .map(DirectRules::weigh);
  }

  /**
   * {@return the id of the cluster that has lost quorum} A restore moves that data aside, so a
   * resumed one does not read it from the survivor.
   */
  public Optional<String> findClusterId() {
    return earlierClusterId.or(() -> readOwner().map(WalHead::clusterId));
  }

  private Optional<WalHead> readOwner() {
    return Reading.of(
            () -> method.dataDirectory(survivor).map(path -> EtcdInstance.dataIn(survivor, path)))
        .orNote("the id of the survivor's cluster")
        .flatMap(found -> found)
        .map(data -> data instanceof HostData.Of of ? of.owner() : null);
  }

  /**
   * The members to ask.
   *
   * @param withSurvivor whether the survivor is one of them
   */
  private record Listing(List<EtcdMember> members, Source source, boolean withSurvivor) {}

  /** A look that has begun before the survivor could list the members. */
  private record EarlyObservation(Listing guessed, CompletableFuture<QuorumObservation> seen) {
    /** {@return its result, if it has asked the right members} */
    Optional<QuorumObservation> awaitFor(Listing listing) {
      if (guessed.withSurvivor() != listing.withSurvivor()
          || !Set.copyOf(guessed.members()).equals(Set.copyOf(listing.members()))) {
        return Optional.empty();
      }
      QuorumObservation found = Concurrently.join(seen);
      List<MemberEvidence> ordered =
          found.members().stream()
              .sorted(Comparator.comparingInt(one -> listing.members().indexOf(one.member())))
              .toList();
      return Optional.of(
          new QuorumObservation(
              ordered, found.status(), listing.source(), found.highestRevision()));
    }
  }

  private EarlyObservation begin(Listing guessed, CompletableFuture<Optional<Survivor>> asked) {
    return new EarlyObservation(guessed, Concurrently.start(() -> observation(guessed, asked)));
  }

  /**
   * Looks at the members of an earlier look, all at the same time: the others do not wait for a
   * survivor that is silent. If the survivor lists a further member, looks once more.
   */
  public QuorumObservation observeAgain(QuorumObservation earlier, SurvivorData own) {
    List<EtcdMember> known = earlier.members().stream().map(MemberEvidence::member).toList();
    CompletableFuture<Optional<Survivor>> asked = Concurrently.start(this::askSurvivor);
    DirectObserver direct = beginDirectly(known);
    QuorumObservation seen =
        observation(
            new Listing(known, earlier.source(), !emptyHost || earlier.status().isPresent()),
            asked);
    List<String> ids = known.stream().map(EtcdMember::id).toList();
    boolean sameMembers =
        Concurrently.join(asked).stream()
            .flatMap(etcd -> etcd.listed().stream())
            .allMatch(member -> ids.contains(member.id()));
    return sameMembers
        ? withDirectAnswers(seen, direct, Concurrently.join(asked), () -> own)
        : observe(known, known, () -> own);
  }

  /** No member's name has a space, so each one is asked as another member. */
  private QuorumObserver withoutSurvivor() {
    return new QuorumObserver(
        cluster,
        survivor,
        "no member",
        survivorUrl,
        vouchedLost,
        memberHosts,
        lostHosts,
        withoutLogin,
        witnesses,
        reassigned,
        method,
        true,
        earlierClusterId,
        patience);
  }

  /** {@return the status of the survivor's etcd at this moment; empty if it does not answer} */
  public Optional<EndpointStatus> survivorStatus() {
    try (EtcdClient client = cluster.connect(cluster.first())) {
      return Optional.of(client.status());
    } catch (EtcdCallException e) {
      return Optional.empty();
    }
  }

  private Optional<Survivor> askSurvivor() {
    URI endpoint = cluster.first();
    try (EtcdClient client = cluster.connect(endpoint)) {
      List<EtcdMember> listed = client.members();
      EndpointStatus status = client.status();
      CompletableFuture<EndpointAnswer> answer =
          Concurrently.start(() ->
              ask(
                  endpoint,
                  status.memberId(),
                  new LongAccumulator(Math::max, 0),
                  AnswerPatience.FULL));
      return Optional.of(new Survivor(listed, status, answer));
    } catch (EtcdCallException e) {
      if (e.kind() == EtcdCallException.Kind.ACCESS_DENIED) {
        throw refused(
            Code.ETCD_ACCESS_DENIED,
            "etcd does not accept this client: " + FailureText.of(e) + ".",
            EtcdDenial.cure(
                FailureText.of(e), "Check the certificates given with %s.".formatted(Setting.TLS)),
            e);
      }
      return Optional.empty();
    }
  }

  /** {@return the members to go by while the survivor's etcd does not answer} */
  private Listing stored(
      List<EtcdMember> snapshotted, List<EtcdMember> remembered, Supplier<SurvivorData> own) {
    if (emptyHost) {
      return new Listing(snapshotted, Source.SNAPSHOT, false);
    }
    if (!remembered.isEmpty()) {
      return new Listing(StoredMembers.withFormer(remembered, snapshotted), Source.THIS_RUN, true);
    }
    List<EtcdMember> owned = survivorNamed(own.get().members());
    return owned.isEmpty()
        ? new Listing(
            withLaterMasters(survivorPromoted(survivorNamed(snapshotted))), Source.SNAPSHOT, true)
        : new Listing(
            StoredMembers.withFormer(owned, withoutOwnClientUrl(snapshotted, owned)),
            Source.OWN_DATA,
            true);
  }

  /**
   * Data on which etcd has never served lacks the client URL, which the survivor has all the same.
   */
  private List<EtcdMember> withoutOwnClientUrl(
      List<EtcdMember> snapshotted, List<EtcdMember> owned) {
    List<String> ids = owned.stream().map(EtcdMember::id).toList();
    if (owned.stream().noneMatch(m -> isSurvivor(m) && m.clientUrls().isEmpty())) {
      return snapshotted;
    }
    Predicate<URI> leadsHere =
        url ->
            Witnesses.leadsOnlyTo(
                url, Witnesses.named(Urls.host(survivorUrl), survivor).toList(), survivor);
    return snapshotted.stream()
        .map(m ->
            !ids.contains(m.id()) && m.peerUrls().contains(survivorUrl)
                ? OldAddresses.only(leadsHere.negate(), m)
                : m)
        .toList();
  }

  /**
   * The data of etcd 3.5.1 to 3.5.19 has no name for a member that was added while the cluster ran.
   * The survivor is known by its peer URL then.
   */
  private List<EtcdMember> survivorNamed(List<EtcdMember> stored) {
    if (stored.stream().anyMatch(this::isSurvivor)) {
      return stored;
    }
    return stored.stream()
        .map(m -> !m.started() && m.peerUrls().contains(survivorUrl) ? named(m) : m)
        .toList();
  }

  /**
   * A snapshot without the survivor has an outdated list. The lost masters that it lacks are added
   * too, so that the gate watches their ports.
   */
  private List<EtcdMember> withLaterMasters(List<EtcdMember> snapshotted) {
    if (snapshotted.isEmpty()
        || snapshotted.stream().anyMatch(m -> m.name().equals(survivorName))) {
      return snapshotted;
    }
    List<EtcdMember> later =
        new ArrayList<>(List.of(QuorumObservation.assumed(survivorName, survivorUrl)));
    new TreeMap<>(witnesses.hosts())
        .forEach((name, master) -> {
          if (vouchedLost.contains(name)
              && snapshotted.stream()
                  .noneMatch(m ->
                      MasterIdentity.of(new Master(name, master.address()))
                          .hasMember(m.name(), m.peerUrls()))) {
            later.add(QuorumObservation.assumed(name, Urls.at(master.address(), survivorUrl)));
          }
        });
    List<URI> taken = later.stream().flatMap(m -> m.peerUrls().stream()).toList();
    MasterIdentity successors = MasterIdentity.ofHost(taken.stream().map(Urls::host).toList());
    // A name in a peer URL can move to a successor while the old host keeps its client URL.
    Stream<EtcdMember> earlier =
        snapshotted.stream()
            .filter(m -> !taken.containsAll(m.peerUrls()) || !successors.isAt(m.clientUrls()))
            .map(m ->
                Collections.disjoint(m.peerUrls(), taken)
                    ? m
                    : StoredMembers.formerly(m, Set.copyOf(taken)));
    return Stream.concat(later.stream(), earlier).toList();
  }

  /** A snapshot can be from the time when the survivor was still a learner, also at another URL. */
  private List<EtcdMember> survivorPromoted(List<EtcdMember> snapshotted) {
    boolean unique = snapshotted.stream().filter(m -> m.name().equals(survivorName)).count() == 1;
    return snapshotted.stream().anyMatch(this::isSurvivor)
        ? snapshotted
        : snapshotted.stream()
            .map(m ->
                m.name().equals(survivorName) && (unique || m.peerUrls().contains(survivorUrl))
                    ? new EtcdMember(
                        m.id(), m.name(), m.peerUrls(), m.clientUrls(), EtcdMember.Role.VOTER)
                    : m)
            .toList();
  }

  private EtcdMember named(EtcdMember survivor) {
    return new EtcdMember(
        survivor.id(), survivorName, survivor.peerUrls(), survivor.clientUrls(), survivor.role());
  }

  /**
   * The answers of the survivor's own etcd. Its read takes longest, so it is asked before the
   * others.
   */
  private record Survivor(
      List<EtcdMember> listed, EndpointStatus status, CompletableFuture<EndpointAnswer> answer) {}

  private QuorumObservation observation(
      Listing listing, CompletableFuture<Optional<Survivor>> asked) {
    return (listing.withSurvivor() ? this : withoutSurvivor())
        .observation(listing.members(), () -> Concurrently.join(asked), listing.source());
  }

  private QuorumObservation observation(
      List<EtcdMember> members, Supplier<Optional<Survivor>> survivorsEtcd, Source source) {
    List<EtcdMember> others = members.stream().filter(m -> !isSurvivor(m)).toList();
    LongAccumulator highest = new LongAccumulator(Math::max, 0);
    CompletableFuture<Map<URI, PeerPort>> ports = Concurrently.start(() -> askPeerPorts(others));
    CompletableFuture<List<EtcdOnHost>> hosts =
        Concurrently.start(() -> Concurrently.map(members, member -> onItsHost(member, members)));
    CompletableFuture<List<List<Testimony>>> outside =
        Concurrently.start(() -> Concurrently.map(members, member -> fromOutside(member, members)));
    List<ClientAnswer> answers =
        EndpointAnswer.byMember(
            members, Concurrently.map(members, member -> answers(member, survivorsEtcd, highest)));
    Map<URI, PeerPort> asked = Concurrently.join(ports);
    List<EtcdOnHost> sights = Concurrently.join(hosts);
    List<List<Testimony>> said = Concurrently.join(outside);
    List<MemberEvidence> evidence = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      evidence.add(
          evidence(members.get(i), members, answers.get(i), asked, sights.get(i), said.get(i)));
    }
    Optional<EndpointStatus> status = survivorsEtcd.get().map(Survivor::status);
    status.ifPresent(own -> highest.accumulate(own.revision()));
    return new QuorumObservation(evidence, status, source, highest.get());
  }

  /** A former member's DNS name can lead to its successor's address, and so to a neighbour. */
  private Map<URI, PeerPort> askPeerPorts(List<EtcdMember> members) {
    Map<URI, PeerPort> ports =
        new HashMap<>(
            PeerPorts.watch(
                survivor,
                members.stream().flatMap(member -> member.peerUrls().stream()).toList(),
                patience.silence(PortProbe.SILENCE)));
    ports.replaceAll((url, port) ->
        port == PeerPort.OPEN && Witnesses.leadsOnlyTo(url, reassigned, survivor)
            ? PeerPort.SILENT
            : port);
    return ports;
  }

  private List<EndpointAnswer> answers(
      EtcdMember member, Supplier<Optional<Survivor>> survivorsEtcd, LongAccumulator highest) {
    if (!isSurvivor(member)) {
      return Concurrently.map(member.clientUrls(), url -> askOther(url, member.id(), highest));
    }
    return survivorsEtcd.get().stream()
        .map(own -> Concurrently.join(own.answer()).answer())
        .map(answer -> new EndpointAnswer(member.id(), answer))
        .toList();
  }

  private EndpointAnswer askOther(URI endpoint, String member, LongAccumulator highest) {
    return cluster
            .callLimit()
            .filter(limit -> cluster.staysSilent(endpoint, patience.silence(limit)))
            .isPresent()
        ? new EndpointAnswer(member, ClientAnswer.SILENT)
        : ask(endpoint, member, highest, patience);
  }

  /**
   * {@return the lost members that this look could not search, and whose hosts are on by now} A
   * login there may still fail, as while the host boots.
   */
  public List<EtcdMember> findUnsearchedOn(QuorumObservation earlier) {
    List<EtcdMember> all = earlier.members().stream().map(MemberEvidence::member).toList();
    List<EtcdMember> unsearched =
        earlier.members().stream()
            .filter(one -> one.standing() == Standing.VOUCHED_LOST)
            .filter(one -> !one.host().isReached() || one.host().etcd() == EtcdOnHost.Etcd.NO_LOGIN)
            .map(MemberEvidence::member)
            .filter(one -> given(lostHosts, one, all).filter(LostHost::uncheckedAccepted).isEmpty())
            .toList();
    return Concurrently.map(unsearched, one -> findOn(one, all).map(_ -> one)).stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> findOn(EtcdMember lost, List<EtcdMember> all) {
    return withoutLogin.findOn(
        lost,
        LostHostRules.addresses(lost, witnesses.hostOf(lost), survivorUrl),
        all.stream().filter(one -> !isVouchedLost(one, all)).toList(),
        patience);
  }

  private EtcdOnHost onItsHost(EtcdMember member, List<EtcdMember> all) {
    LostHostObserver observer = new LostHostObserver(method, survivor, all, this::findClusterId);
    List<String> addresses = LostHostRules.addresses(member, witnesses.hostOf(member), survivorUrl);
    Optional<LostHost> lost =
        given(lostHosts, member, all)
            .map(host ->
                withoutLogin.isExplained(addresses) ? new LostHost(host.host(), true) : host);
    Optional<RemoteHost> given = given(memberHosts, member, all);
    if (given.isEmpty() && lost.isEmpty() && !isSurvivor(member) && isVouchedLost(member, all)) {
      return findOn(member, all)
          .map(address -> new EtcdOnHost(EtcdOnHost.Etcd.NO_LOGIN, HostsWithoutLogin.sign(address)))
          .orElse(EtcdOnHost.NOT_GIVEN);
    }
    if (given.isEmpty()) {
      return lost.map(host -> observer.observe(host, member, addresses, patience))
          .orElse(EtcdOnHost.NOT_GIVEN);
    }
    EtcdOnHost seen = EtcdOnHost.of(method, given.get(), member);
    return lost.map(host -> observer.complete(seen, host, addresses, patience)).orElse(seen);
  }

  private <H> Optional<H> given(Map<String, H> hosts, EtcdMember member, List<EtcdMember> all) {
    return hosts.entrySet().stream()
        .filter(entry -> means(entry.getKey(), member, all))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /** A member that was added again and has never started goes by the name that it had before. */
  private boolean means(String name, EtcdMember member, List<EtcdMember> all) {
    return MemberName.means(name, member)
        || all.stream().anyMatch(old -> old.name().equals(name) && succeeds(member, old));
  }

  /** If only the peer URL has a DNS name, the master's address shows that the host is the same. */
  private boolean succeeds(EtcdMember member, EtcdMember old) {
    return StoredMembers.succeeds(member, old)
        || (!member.started()
            && old.peerUrls().isEmpty()
            && witnesses
                .hostOf(old)
                .filter(at -> Witnesses.isAt(member, at, survivor))
                .isPresent());
  }

  private List<Testimony> fromOutside(EtcdMember member, List<EtcdMember> all) {
    Optional<EtcdMember> own = all.stream().filter(this::isSurvivor).findFirst();
    return isSurvivor(member) ? List.of() : witnesses.about(member, own, survivor);
  }

  private MemberEvidence evidence(
      EtcdMember member,
      List<EtcdMember> all,
      ClientAnswer answer,
      Map<URI, PeerPort> ports,
      EtcdOnHost host,
      List<Testimony> said) {
    if (isSurvivor(member)) {
      return new MemberEvidence(member, Standing.SURVIVOR, answer, PeerPort.NOT_ASKED, host);
    }
    Standing standing = isVouchedLost(member, all) ? Standing.VOUCHED_LOST : Standing.UNMENTIONED;
    if (isReassigned(member, all)) {
      return new MemberEvidence(
          member, standing, ClientAnswer.SILENT, PeerPort.NOT_ASKED, EtcdOnHost.REASSIGNED, said);
    }
    return new MemberEvidence(member, standing, answer, PeerPorts.of(member, ports), host, said);
  }

  private boolean isVouchedLost(EtcdMember member, List<EtcdMember> all) {
    return vouchedLost.stream().anyMatch(name -> means(name, member, all));
  }

  /** {@return whether the ports at a member's address are another cluster's by now} */
  private boolean isReassigned(EtcdMember member, List<EtcdMember> all) {
    return given(lostHosts, member, all)
        .map(LostHost::host)
        .or(() -> given(memberHosts, member, all))
        .filter(Reassigned.class::isInstance)
        .isPresent();
  }

  private EndpointAnswer ask(
      URI endpoint, String member, LongAccumulator highest, AnswerPatience forStatus) {
    try (EtcdClient client = cluster.connect(endpoint)) {
      Optional<EndpointStatus> status =
          forStatus.ask(
              () -> Optional.of(cluster.watching(endpoint, client::status)), Optional.empty());
      if (status.isEmpty()) {
        return new EndpointAnswer(member, ClientAnswer.SILENT);
      }
      EndpointStatus before = status.get();
      highest.accumulate(before.revision());
      ClientAnswer answer =
          reads(client, before) ? ClientAnswer.READ_SUCCEEDED : sinceThen(client, before);
      return new EndpointAnswer(before.memberId(), answer);
    } catch (EtcdCallException e) {
      return EndpointAnswer.withoutId(answered(e));
    }
  }

  /**
   * Without a leader, the read waits for an election. Each election commits an entry (the Raft
   * paper, section 8), so the time for which the index has stood still counts as waited.
   */
  private boolean reads(EtcdClient client, EndpointStatus before) {
    if (before.seesLeader() || cluster.callLimit().isEmpty()) {
      return patience.ask(() -> readSucceeds(client), false);
    }
    PortWatch watch = PortWatch.current();
    Duration waited =
        watch.ageOf(List.of(before.clusterId(), before.memberId(), before.raftIndex()));
    Duration left = patience.silence(cluster.callLimit().get()).minus(waited);
    return Concurrently.join(
        Concurrently.start(() -> readSucceeds(client))
            .completeOnTimeout(
                false, Math.max(left.toMillis(), watch.grace().toMillis()), TimeUnit.MILLISECONDS));
  }

  private static boolean readSucceeds(EtcdClient client) {
    try {
      client.linearizableRead();
      return true;
    } catch (EtcdCallException e) {
      return false;
    }
  }

  /** Asked after the read has failed: a leader that is just gone is forgotten by then. */
  private static ClientAnswer sinceThen(EtcdClient client, EndpointStatus before) {
    try {
      EndpointStatus after = client.status();
      if (after.raftIndex() != before.raftIndex()) {
        return ClientAnswer.COMMITS;
      }
      return after.seesLeader() ? ClientAnswer.SEES_LEADER : ClientAnswer.SEES_NO_LEADER;
    } catch (EtcdCallException e) {
      return before.seesLeader() ? ClientAnswer.SEES_LEADER : ClientAnswer.SEES_NO_LEADER;
    }
  }

  /** A refusal is an answer too: something lives there. */
  private static ClientAnswer answered(EtcdCallException failure) {
    return failure.kind() == EtcdCallException.Kind.NO_ANSWER
        ? ClientAnswer.SILENT
        : ClientAnswer.SEES_NO_LEADER;
  }

  /** A former member of the same name does not vote. */
  private boolean isSurvivor(EtcdMember member) {
    return member.votes() && member.name().equals(survivorName);
  }
}
