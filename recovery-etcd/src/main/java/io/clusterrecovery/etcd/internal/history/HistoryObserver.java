package io.clusterrecovery.etcd.internal.history;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.health.EtcdService;
import io.clusterrecovery.etcd.internal.health.LocalClient;
import io.clusterrecovery.etcd.internal.health.ServiceState;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.etcd.internal.survivor.DataCheck;
import io.clusterrecovery.etcd.internal.survivor.HostDatabase;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.Refusals;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Asks hosts at the same time which history their data has. Changes nothing, and judges nothing.
 *
 * @param service what starts etcd, if the SDK knows that of the method
 */
public record HistoryObserver(RestoreMethod method, Optional<EtcdService> service) {
  /** An etcd that has started without quorum accepts connections, and never answers. */
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

  /** {@return the answers, in the order of the hosts} A host that fails is one of them. */
  public List<HostHistory> observe(List<KnownHost> hosts) {
    List<HostHistory> first = Concurrently.map(hosts, this::observe);
    long stopped =
        first.stream()
            .flatMap(one -> one.history().stream())
            .filter(MemberHistory::isStopped)
            .mapToLong(MemberHistory::revision)
            .max()
            .orElse(0);
    // A member that has stopped during the look seems to be ahead of those that answered earlier.
    return IntStream.range(0, hosts.size())
        .mapToObj(
            i ->
                first
                        .get(i)
                        .history()
                        .filter(one -> one.serves() && one.revision() < stopped)
                        .isPresent()
                    ? observe(hosts.get(i))
                    : first.get(i))
        .toList();
  }

  /**
   * {@return the history of the first endpoint that lists the members}
   *
   * @throws RefusedException if none does
   */
  public MemberHistory observe(EtcdEndpoints cluster) {
    for (URI url : cluster.urls()) {
      Optional<LiveAnswer> live = ask(cluster, url);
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

  public boolean hasData(RemoteHost host) {
    return directory(host)
        .filter(path -> !(HostData.on(host, path) instanceof HostData.None))
        .isPresent();
  }

  private Optional<String> directory(RemoteHost host) {
    return method
        .dataDirectory(host)
        .or(() -> service.flatMap(known -> known.formerDataDirectory(host)));
  }

  private HostHistory observe(KnownHost known) {
    try {
      return read(known);
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return new HostHistory(
          known.member().orElse(known.host().name()),
          known.part(),
          Optional.empty(),
          List.of(),
          Optional.of(new Refusal(e.code(), e.found(), e.next())));
    }
  }

  private HostHistory read(KnownHost known) {
    RemoteHost host = known.host();
    Map<String, String> settings = service.map(one -> one.settings(host)).orElse(Map.of());
    Optional<String> directory = directory(host);
    HostData data = directory.map(path -> HostData.on(host, path)).orElseGet(HostData.None::new);
    Optional<WalHead> owner =
        data instanceof HostData.Of of ? Optional.of(of.owner()) : Optional.empty();
    Optional<LiveAnswer> live = ask(known, new LocalClient(settings), owner);
    List<String> found = LiveAnswer.names(settings, live);
    String name = known.member().or(() -> found.stream().findFirst()).orElse(host.name());
    Optional<MemberHistory> history =
        live.map(
                answer ->
                    MemberHistory.of(
                        name,
                        answer,
                        answer.removed(() -> directory.flatMap(path -> database(host, path))),
                        PastRestore.readAll(host)))
            .or(
                () ->
                    directory
                        .filter(any -> !(data instanceof HostData.None))
                        .flatMap(path -> stored(name, host, path, owner)));
    return new HostHistory(name, known.part(), history, found, Optional.empty());
  }

  private Optional<LiveAnswer> ask(KnownHost known, LocalClient local, Optional<WalHead> owner) {
    try {
      // The URL in copied settings can lead to another host.
      return known.etcd().isPresent()
          ? ask(known.etcd().get().get())
          : owner.flatMap(
              own ->
                  local
                      .through(known.host(), CALL_LIMIT)
                      .flatMap(this::ask)
                      .filter(live -> live.owner().equals(own)));
    } catch (RefusedException
        | IllegalArgumentException
        | IllegalStateException unusableCertificate) {
      return Optional.empty();
    }
  }

  private Optional<LiveAnswer> ask(EtcdCluster member) {
    EtcdEndpoints etcd = EtcdEndpoints.of(member);
    return ask(etcd, etcd.first());
  }

  private Optional<LiveAnswer> ask(EtcdEndpoints etcd, URI url) {
    try (EtcdClient client = etcd.connect(url)) {
      return Optional.of(
              LiveAnswer.of(
                  client, List.of(), service.map(EtcdService::landmarks).orElse(List.of())))
          .filter(live -> !live.members().isEmpty());
    } catch (EtcdCallException e) {
      return Optional.empty();
    }
  }

  private Optional<MemberHistory> stored(
      String name, RemoteHost host, String directory, Optional<WalHead> owner) {
    Optional<HostDatabase> database = database(host, directory);
    return owner.isEmpty() && database.isEmpty()
        ? Optional.empty()
        : Optional.of(
            MemberHistory.of(
                name, state(host, directory), owner, database, PastRestore.readAll(host)));
  }

  private static Optional<HostDatabase> database(RemoteHost host, String directory) {
    try {
      return Optional.of(HostDatabase.read(host, directory));
    } catch (IOException damagedOrBusy) {
      return Optional.empty();
    }
  }

  private MemberHistory.State state(RemoteHost host, String directory) {
    if (DataCheck.isOpen(host, directory)) {
      return MemberHistory.State.RUNS;
    }
    return service
            .filter(known -> known.state(host).supervision() == ServiceState.Supervision.FENCED)
            .isPresent()
        ? MemberHistory.State.FENCED
        : MemberHistory.State.STOPPED;
  }
}
