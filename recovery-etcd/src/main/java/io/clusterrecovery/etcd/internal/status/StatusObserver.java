package io.clusterrecovery.etcd.internal.status;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.MemberHealth.Data;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.host.HostData;
import io.clusterrecovery.etcd.internal.memberdata.DataCheck;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.setup.EtcdInstance;
import io.clusterrecovery.etcd.internal.status.StatusObservation.Reply;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Looks at one member: asks its etcd, and reads its files if that does not answer. Changes nothing,
 * and keeps nothing.
 *
 * @param service what starts etcd, if the SDK knows that of the method
 */
public record StatusObserver(RestoreMethod method, Optional<EtcdService> service) {
  /** An etcd that has started without quorum accepts connections, and never answers. */
  private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

  private static final DataCheck NO_DATA =
      new DataCheck(Data.NONE, "", false, Optional.empty(), Optional.empty(), 0, Optional.empty());

  /**
   * Looks, and checks the files for damage.
   *
   * @param etcd the way to the member's etcd; without one, etcd is not asked
   * @param expected Kubernetes clusters whose prefixes are tried first
   */
  public StatusObservation examine(
      RemoteHost host, Optional<Supplier<EtcdCluster>> etcd, List<ClusterIdentity> expected) {
    return examine(host, look(host), etcd, expected);
  }

  /** Likewise, as a part of a look that the caller has begun. */
  public StatusObservation examine(
      RemoteHost host,
      ServiceObservation look,
      Optional<Supplier<EtcdCluster>> etcd,
      List<ClusterIdentity> expected) {
    Supplier<DataCheck> files =
        onDemand(() -> DataCheck.of(host, look.directory(), () -> look.state().get().log()));
    Reply reply = etcd.map(way -> ask(way, expected)).orElse(Reply.NONE);
    // A member that answers needs no proof from its files, which take longer to read.
    return new StatusObservation(
        reply,
        reply.listing().isPresent() ? DataCheck.RUNNING : files.get(),
        look.directory(),
        look.state(),
        () -> files.get().database());
  }

  /** Begins to read etcd's unit or manifest. */
  public ServiceObservation look(RemoteHost host) {
    Supplier<Optional<String>> directory = () -> directory(host);
    return service
        .map(known -> known.look(host, directory))
        .orElseGet(() ->
            new ServiceObservation(
                Concurrently.supply(directory), Map::of, () -> ServiceState.UNKNOWN));
  }

  /**
   * Looks only whose data the host has, which spares the copy of its log.
   *
   * @param etcd the way to the member's etcd; without one, the local client gives it
   * @param peers the hosts whose set-up a join would give this one
   */
  public StatusObservation identify(
      RemoteHost host,
      Optional<Supplier<EtcdCluster>> etcd,
      LocalClient local,
      List<RemoteHost> peers) {
    Optional<String> directory = directoryOrJoins(host, peers);
    HostData data =
        directory.map(path -> EtcdInstance.dataIn(host, path)).orElseGet(HostData.None::new);
    Optional<WalHead> owner =
        data instanceof HostData.Of of ? Optional.of(of.owner()) : Optional.empty();
    Optional<Reply> reply =
        etcd.map(way -> ask(way, List.of()))
            .or(() -> owner.flatMap(own -> askLocally(host, local, own)))
            .filter(asked -> asked.listing().isPresent());
    DataCheck files =
        reply.isPresent()
            ? DataCheck.RUNNING
            : directory
                .map(path -> data instanceof HostData.None ? NO_DATA : stored(host, path, owner))
                .orElse(DataCheck.unknown("the data directory is unknown"));
    return new StatusObservation(
        reply.orElse(Reply.NONE),
        files,
        () -> directory,
        () -> state(host),
        () -> directory.flatMap(path -> stored(host, path, owner).database()));
  }

  public Optional<String> directory(RemoteHost host) {
    return method
        .dataDirectory(host)
        .or(() -> service.flatMap(known -> known.formerDataDirectory(host)));
  }

  /** {@return the same, or else the directory whose data a join would move aside} */
  public Optional<String> directoryOrJoins(RemoteHost host, List<RemoteHost> peers) {
    return directory(host).or(() -> findJoinDirectory(host, peers));
  }

  /** A peer that cannot be read has a failure of its own. */
  private Optional<String> findJoinDirectory(RemoteHost host, List<RemoteHost> peers) {
    return service
        .flatMap(EtcdService::joinDirectory)
        .map(usual ->
            peers.stream()
                .flatMap(peer ->
                    Reading.find(() -> method.dataDirectory(peer))
                        .orNote("where %s keeps etcd's data".formatted(labelOf(peer)))
                        .stream())
                .distinct()
                .filter(path ->
                    !path.equals(usual) && !(HostData.on(host, path) instanceof HostData.None))
                .findFirst()
                .orElse(usual));
  }

  /** Asks the first endpoint. */
  public Reply ask(Supplier<EtcdCluster> way, List<ClusterIdentity> expected) {
    try {
      EtcdEndpoints etcd = EtcdEndpoints.of(way.get());
      try (EtcdClient client = etcd.connect(etcd.first())) {
        LiveAnswer answer =
            LiveAnswer.of(client, expected, service.map(EtcdService::landmarks).orElse(List.of()));
        return new Reply(Optional.of(answer), Optional.of(etcd), answer.unanswered());
      }
    } catch (EtcdCallException
        | RecoveryException
        | IllegalArgumentException
        | IllegalStateException e) {
      return Reply.failedWith(e);
    }
  }

  /**
   * The URL in copied settings can lead to another host. This way has no user of etcd, so after a
   * denial the files tell more.
   */
  private Optional<Reply> askLocally(RemoteHost host, LocalClient local, WalHead owner) {
    Reply reply =
        ask(
            () ->
                local
                    .through(host, CALL_LIMIT)
                    .orElseThrow(
                        () -> new IllegalStateException("the settings give no way to etcd")),
            List.of());
    return reply
        .answer()
        .filter(live -> live.owner().equals(owner))
        .filter(live ->
            live.unanswered()
                .filter(e -> e.kind() == EtcdCallException.Kind.ACCESS_DENIED)
                .isEmpty())
        .map(any -> reply);
  }

  private ServiceState state(RemoteHost host) {
    return service.map(known -> known.state(host)).orElse(ServiceState.UNKNOWN);
  }

  /** Only the whole check tells a damaged or busy database from a read that has failed. */
  private DataCheck stored(RemoteHost host, String directory, Optional<WalHead> owner) {
    try {
      HostDatabase database = HostDatabase.read(host, directory);
      return new DataCheck(
          Data.UNKNOWN,
          "it was not checked for damage",
          DataCheck.isOpen(host, directory),
          owner,
          Optional.of(database),
          database.consistentIndex(),
          Optional.empty());
    } catch (IOException e) {
      DataCheck check = DataCheck.of(host, () -> Optional.of(directory), () -> state(host).log());
      return new DataCheck(
          check.data(),
          check.evidence(),
          check.open(),
          owner,
          check.database(),
          check.index(),
          check.unread());
    }
  }

  /** {@return a supplier that looks at its first call, and gives later calls the same answer} */
  private static <T> Supplier<T> onDemand(Supplier<T> look) {
    CompletableFuture<Boolean> wanted = new CompletableFuture<>();
    CompletableFuture<T> answer = wanted.thenApply(any -> look.get());
    return () -> {
      wanted.complete(true);
      return Concurrently.join(answer);
    };
  }
}
