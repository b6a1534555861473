package io.clusterrecovery.etcd.internal.restore;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.etcd.internal.client.LiveIdentity;
import io.clusterrecovery.etcd.internal.host.HostCopy;
import io.clusterrecovery.etcd.internal.memberdata.HostDatabase;
import io.clusterrecovery.etcd.internal.memberdata.SurvivorData;
import io.clusterrecovery.etcd.internal.shared.risks.ClusterState;
import io.clusterrecovery.etcd.internal.shared.risks.Item;
import io.clusterrecovery.etcd.internal.shared.risks.ObjectRef;
import io.clusterrecovery.etcd.internal.shared.risks.Resource;
import io.clusterrecovery.etcd.internal.shared.risks.RiskRules;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Reads the state that the restore of a snapshot gives up, from the survivor. Data of another
 * cluster, or from before the snapshot, is no newer state.
 *
 * <p>The newer state comes from the survivor's etcd, which needs no quorum for that. If etcd does
 * not answer and the snapshot has disks or such a machine controller, the plan downloads the
 * survivor's database. After a finding, the run keeps a copy as its safety snapshot. If that is
 * damaged, absent or older than the snapshot, the plan has no newer state. It then gives {@code
 * Retain} to each volume that the snapshot is about to release, and waits if it sees one of those
 * machine controllers.
 *
 * @param then the snapshot's state
 */
record NewerState(RestoreSettings settings, Snapshot snapshot, ClusterState then) {
  /** A plan and its run both ask, and a download can take minutes of the outage. */
  private static final Map<RemoteHost, Downloaded> DOWNLOADED =
      Collections.synchronizedMap(new WeakHashMap<>());

  /** The state of a database that has applied the log up to that index. */
  private record Downloaded(
      Optional<ClusterIdentity> cluster, long revision, long index, ClusterState state) {
    boolean isOf(HostDatabase data) {
      return cluster.equals(data.identity())
          && revision == data.revision()
          && index == data.consistentIndex();
    }
  }

  /** Asks etcd, which needs no quorum for that. */
  Optional<ClusterState> ask() {
    try {
      return askOrThrow();
    } catch (EtcdCallException e) {
      UnreadNotes.add("what has changed since the snapshot", FailureText.of(e));
      return Optional.empty();
    }
  }

  /** {@return the same} It is empty only if etcd has answered, and has no newer state. */
  Optional<ClusterState> askOrThrow() {
    return askIfNewer(settings, snapshot, this::read);
  }

  /**
   * {@return an answer of the survivor's etcd, if that has the snapshot's cluster, and no older
   * data}
   */
  static <T> Optional<T> askIfNewer(
      RestoreSettings settings, Snapshot snapshot, Function<EtcdClient, T> question) {
    Optional<ClusterIdentity> cluster = snapshot.contents().kubernetes().identity();
    EtcdEndpoints etcd = EtcdEndpoints.of(settings.etcd());
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return client.status().revision() >= snapshot.contents().revision()
              && LiveIdentity.of(client, cluster.stream().toList()).equals(cluster)
          ? Optional.of(question.apply(client))
          : Optional.empty();
    }
  }

  private ClusterState read(EtcdClient client) {
    List<ObjectRef> folders =
        then.prefixes().stream()
            .flatMap(prefix ->
                RiskRules.compared(then).stream()
                    .map(resource -> new ObjectRef(prefix, resource, "")))
            .toList();
    return new ClusterState(
        Concurrently.map(
                folders,
                folder ->
                    folder.resource() == Resource.SECRET
                        ? listSecrets(client, folder)
                        : list(client, folder))
            .stream()
            .flatMap(List::stream)
            .toList());
  }

  /** Secrets can be large, so only a token that was made anew comes with its value. */
  private List<Item> listSecrets(EtcdClient client, ObjectRef any) {
    List<Item> items = new ArrayList<>();
    client
        .ownKeysBelow(any.folder())
        .forEach((key, created) -> {
          ObjectRef secret = any.ofKey(key);
          if (created <= snapshot.contents().revision()
              || !RiskRules.comparesSecret(secret, then)) {
            items.add(Item.of(secret, new byte[0]));
          } else {
            client.value(key).ifPresent(value -> items.add(Item.of(secret, value)));
          }
        });
    return items;
  }

  /** {@return the objects in the folder of that one} */
  static List<Item> list(EtcdClient client, ObjectRef any) {
    List<Item> items = new ArrayList<>();
    client.forEachBelow(any.folder(), (key, value) -> items.add(Item.of(any.ofKey(key), value)));
    return items;
  }

  /** Downloads the database of a silent etcd, but only if disks or machines are at stake. */
  Optional<ClusterState> download(SurvivorData own) {
    if (!(own instanceof SurvivorData.Read read) || !RiskRules.hasAnythingToDestroy(then)) {
      return Optional.empty();
    }
    HostDatabase data = read.data();
    if (data.revision() < snapshot.contents().revision()
        || !data.identity().equals(snapshot.contents().kubernetes().identity())) {
      return Optional.empty();
    }
    Downloaded earlier = DOWNLOADED.get(settings.survivor());
    if (earlier != null && earlier.isOf(data)) {
      return Optional.of(earlier.state);
    }
    try (HostCopy copy = HostCopy.of(settings.survivor(), HostDatabase.path(read.directory()))) {
      ClusterState state =
          ClusterState.read(Snapshot.inspectWithoutAge(copy.file()), SnapshotEntry::value);
      DOWNLOADED.put(
          settings.survivor(),
          new Downloaded(data.identity(), data.revision(), data.consistentIndex(), state));
      return Optional.of(state);
    } catch (IOException | RecoveryException e) {
      UnreadNotes.add("what has changed since the snapshot", FailureText.of(e));
      return Optional.empty();
    }
  }
}
