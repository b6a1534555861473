package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.LiveIdentity;
import io.clusterrecovery.etcd.internal.diagnosis.MemberLook.View;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What a running etcd answers.
 *
 * @param quorum whether a linearizable read has succeeded
 */
record LiveAnswer(View view, boolean quorum) {

  /**
   * Asks the first endpoint.
   *
   * @param landmark a key below the cluster's prefix that a whole cluster has
   * @throws EtcdCallException if etcd does not tell its status
   */
  static LiveAnswer of(
      EtcdEndpoints etcd, List<ClusterIdentity> expected, Optional<String> landmark) {
    try (EtcdClient client = etcd.connect(etcd.first())) {
      EndpointStatus status = client.status();
      boolean quorum = status.seesLeader() && ask(() -> read(client)).isPresent();
      Optional<ClusterIdentity> identity =
          ask(() -> LiveIdentity.of(client, expected)).flatMap(found -> found);
      boolean bare =
          identity
              .flatMap(
                  own ->
                      landmark.flatMap(
                          key -> ask(() -> client.value(own.prefix() + key).isEmpty())))
              .orElse(false);
      return new LiveAnswer(
          new View(
              Optional.of(new WalHead(status.memberId(), status.clusterId())),
              ask(client::members).orElse(List.of()),
              Set.of(),
              status.raftIndex(),
              status.revision(),
              identity.map(ClusterIdentity::uid),
              bare,
              quorum ? ask(client::alarms).orElse(List.of()) : List.of(),
              Optional.empty()),
          quorum);
    }
  }

  /** {@return the hash of the keys up to a revision, unless that takes too long} */
  static Optional<EtcdClient.KeyHash> hash(EtcdEndpoints etcd, long revision) {
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return ask(() -> client.hash(revision));
    } catch (EtcdCallException | RecoveryException e) {
      return Optional.empty();
    }
  }

  private static boolean read(EtcdClient client) {
    client.linearizableRead();
    return true;
  }

  /** A learner, for one, answers few calls. */
  private static <T> Optional<T> ask(Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (EtcdCallException e) {
      return Optional.empty();
    }
  }
}
