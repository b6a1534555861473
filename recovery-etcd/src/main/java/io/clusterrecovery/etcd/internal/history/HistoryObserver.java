package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.etcd.internal.status.LiveAnswer;
import io.clusterrecovery.etcd.internal.status.LocalClient;
import io.clusterrecovery.etcd.internal.status.StatusObservation;
import io.clusterrecovery.etcd.internal.status.StatusObserver;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Asks hosts at the same time which history their data has. Changes nothing, and judges nothing.
 */
public record HistoryObserver(StatusObserver members) {

  /** {@return the answers, in the order of the hosts} A host that fails is one of them. */
  public List<HostHistory> observe(List<KnownHost> hosts) {
    List<RemoteHost> peers = staying(hosts);
    List<HostHistory> first =
        Concurrently.map(hosts, known -> attempt(known, () -> read(known, peers)));
    List<MemberHistory> all = first.stream().flatMap(one -> one.history().stream()).toList();
    return IntStream.range(0, hosts.size())
        .mapToObj(
            i -> attempt(hosts.get(i), () -> lookAgain(hosts.get(i), first.get(i), all, peers)))
        .toList();
  }

  /**
   * {@return the history of the first endpoint that lists the members}
   *
   * @throws RefusedException if none does
   */
  public MemberHistory observe(EtcdEndpoints cluster) {
    for (URI url : cluster.urls()) {
      Optional<LiveAnswer> live =
          members.ask(cluster.preferring(List.of(url))::asCluster, List.of()).listing();
      if (live.isPresent()) {
        return MemberHistory.of(
            live.get().name().orElse(url.toString()), live.get(), Optional.empty(), List.of());
      }
    }
    throw Refusals.refused(
        Code.ETCD_UNREACHABLE,
        "The SDK cannot compare the hosts' data with the cluster, because %s does not list its members."
            .formatted(cluster),
        "Look at etcd's log on these hosts, then plan again.");
  }

  public Optional<EtcdService> service() {
    return members.service();
  }

  private static List<RemoteHost> staying(List<KnownHost> hosts) {
    return hosts.stream()
        .filter(known -> known.part() == KnownHost.Part.STAYS)
        .map(KnownHost::host)
        .toList();
  }

  public boolean hasData(RemoteHost host, List<KnownHost> others) {
    return members
        .directoryOrJoins(host, staying(others))
        .filter(path -> !(HostData.on(host, path) instanceof HostData.None))
        .isPresent();
  }

  private HostHistory lookAgain(
      KnownHost known, HostHistory first, List<MemberHistory> all, List<RemoteHost> peers) {
    HostHistory now =
        first.history().filter(one -> one.seemsBehind(all)).isPresent()
            ? read(known, peers)
            : first;
    return now.history()
        .map(one -> now.with(new SharedIds(members, all).locate(one, known.host())))
        .orElse(now);
  }

  private static HostHistory attempt(KnownHost known, Supplier<HostHistory> look) {
    try {
      return look.get();
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return new HostHistory(
          known.member().orElse(known.host().name()),
          known.part(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          Optional.of(FailedObservation.of(e)));
    }
  }

  private HostHistory read(KnownHost known, List<RemoteHost> peers) {
    RemoteHost host = known.host();
    Map<String, String> settings = service().map(one -> one.settings(host)).orElse(Map.of());
    StatusObservation seen = members.identify(host, known.etcd(), new LocalClient(settings), peers);
    List<String> found = LiveAnswer.names(settings, seen.reply().answer());
    String name = known.member().or(() -> found.stream().findFirst()).orElse(host.name());
    Optional<MemberHistory> history = MemberHistory.of(name, seen, () -> PastRestore.readAll(host));
    return new HostHistory(name, known.part(), history, found, seen.unread(), Optional.empty());
  }
}
