package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth.Host;
import io.clusterrecovery.etcd.internal.Urls;
import io.clusterrecovery.etcd.internal.client.DirectWay.Reply;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.history.MemberHistory;
import io.clusterrecovery.etcd.internal.members.DirectObserver;
import io.clusterrecovery.etcd.internal.members.DirectRules;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The {@link DirectObserver} of one diagnosis, at the members whose hosts give no login. A host
 * that answers lends its certificates and its member list. Thread-safe.
 *
 * <p>If such a member answers, its host counts as on. The advice is then to repair the network, and
 * no restore, even if the person calls it lost. A member that requires a password shows only
 * whether it sees a leader, so the situation is unknown. If no host's member list can be read, the
 * snapshot's list counts, or the cluster's id in a host's log.
 */
final class SilentMembers {
  /** Most logins have ended by then, so the members of a healthy cluster are not dialled. */
  private static final Duration HEAD_START = Duration.ofSeconds(1);

  private final Map<HostToObserve, CompletableFuture<Boolean>> promptLogins = new HashMap<>();
  private final List<EtcdMember> snapshotted;
  private final Map<String, DirectObserver> byLender = new ConcurrentSkipListMap<>();

  SilentMembers(
      Map<HostToObserve, CompletableFuture<Optional<FailedObservation>>> logins,
      List<EtcdMember> snapshotted) {
    this.snapshotted = snapshotted;
    logins.forEach((host, login) ->
        promptLogins.put(
            host,
            login
                .thenApply(Optional::isEmpty)
                .completeOnTimeout(false, HEAD_START.toMillis(), TimeUnit.MILLISECONDS)));
  }

  /**
   * {@return the same member} Once the way to its etcd is known, the others are dialled at their
   * peer addresses, where most members also serve their clients. So the wait needs no member list.
   */
  HostToObserve.Member lending(HostToObserve host, HostToObserve.Member member) {
    return new HostToObserve.Member(
        member.name(),
        member.peerUrl(),
        member.address(),
        () -> {
          EtcdCluster etcd = member.etcd().get();
          byLender.computeIfAbsent(
              host.name(), any -> new DirectObserver(EtcdEndpoints.of(etcd), host.host()));
          begin(
              host,
              other ->
                  Stream.of(other.peerUrl())
                      .filter(url -> IpAddresses.parseHost(Urls.host(url)).isPresent())
                      .map(url ->
                          new EtcdMember(
                              other.name(),
                              other.name(),
                              List.of(url),
                              List.of(),
                              EtcdMember.Role.VOTER)));
          return etcd;
        });
  }

  /** Begins to ask at the URLs that a host lists. */
  void beginListed(HostToObserve host, MemberObservation look) {
    begin(
        host,
        other ->
            (look.members().isEmpty() ? snapshotted : look.members())
                .stream()
                    .filter(entry ->
                        MasterIdentity.ofMember(other.name(), other.peerUrl())
                            .hasMember(entry.name(), entry.peerUrls())));
  }

  private void begin(
      HostToObserve lender, Function<HostToObserve.Member, Stream<EtcdMember>> entries) {
    DirectObserver direct = byLender.get(lender.name());
    if (direct == null) {
      return;
    }
    promptLogins.forEach((host, prompt) -> {
      var _ =
          Concurrently.start(() -> {
            boolean late = !host.equals(lender) && !Concurrently.join(prompt);
            if (late) {
              host.member().stream()
                  .flatMap(entries)
                  .forEach(entry -> direct.begin(entry, List.of()));
            }
            return late;
          });
    });
  }

  /** {@return the looks, with the answers of the members that no host reaches} */
  List<MemberObservation> complete(List<MemberObservation> looks, HostReports reports) {
    MemberRoster roster = MemberRoster.of(looks);
    return Concurrently.map(
        looks,
        look ->
            look.host() == Host.ANSWERS || reports.isOpen(look.peerUrl())
                ? look
                : answerOf(look, roster)
                    .map(reply -> answering(look, reply, reports))
                    .orElse(look));
  }

  private Optional<Reply> answerOf(MemberObservation look, MemberRoster roster) {
    Optional<EtcdMember> listed =
        roster.reference().isPresent()
            ? roster.entry(look)
            : snapshotted.stream().filter(look::isMeantBy).findFirst();
    if (listed.isEmpty() && roster.reference().isEmpty()) {
      List<WalHead> owners =
          roster.histories().stream().flatMap(one -> one.owner().stream()).toList();
      return roster
          .entry(look)
          .flatMap(assumed -> DirectRules.answerOfPeer(owners, replies(assumed)));
    }
    return listed.flatMap(entry ->
        DirectRules.answerOf(
            entry, Optional.ofNullable(clusterIds(roster).get(entry.id())), replies(entry)));
  }

  private List<Reply> replies(EtcdMember member) {
    return Concurrently.map(
            List.copyOf(byLender.values()),
            direct -> direct.replies(List.of(member), any -> List.of()))
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private Map<String, String> clusterIds(MemberRoster roster) {
    return roster.reference().map(List::of).orElse(roster.looks()).stream()
        .flatMap(look -> look.history().flatMap(MemberHistory::owner).stream())
        .map(owner ->
            DirectRules.clusterIds(
                owner, roster.reference().map(MemberObservation::members).orElse(snapshotted)))
        .filter(ids -> !ids.isEmpty())
        .findFirst()
        .orElse(Map.of());
  }

  /** {@return the look at a host without a login, whose member has answered this machine} */
  private static MemberObservation answering(
      MemberObservation look, Reply reply, HostReports reports) {
    String without = reply.seesLeader() ? "sees a leader" : "sees no leader";
    MemberObservation alive =
        look.withoutLogin(reply.serves() ? ProcessState.SERVES : ProcessState.ANSWERS);
    return alive.with(
        Optional.empty(),
        reports.blocked(alive),
        "etcd answers this machine at %s, and %s"
            .formatted(reply.target(), reply.serves() ? "serves" : without));
  }
}
