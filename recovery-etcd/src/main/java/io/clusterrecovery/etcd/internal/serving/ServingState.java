package io.clusterrecovery.etcd.internal.serving;

import io.clusterrecovery.etcd.internal.storage.BoltBucket;
import io.clusterrecovery.etcd.internal.storage.BoltFile;
import io.clusterrecovery.etcd.internal.storage.BoltPages;
import io.clusterrecovery.etcd.internal.storage.SmallBucket;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The state that an etcd takes from its database at its start, and that decides whether it serves
 * clients. A restore keeps all of that.
 *
 * @param databaseSize the bytes that its pages take, free ones too: what etcd compares with its
 *     quota
 * @param alarms the alarms that are active, such as {@code NOSPACE of 8e9e05c52164694d}
 * @param administrators the users with the role root, if etcd's authentication is enabled; nobody
 *     else may do all that a restore does
 * @param version the cluster's version, such as {@code 3.5.0}, if one was stored
 */
public record ServingState(
    long databaseSize,
    List<String> alarms,
    Optional<Set<String>> administrators,
    Optional<String> version) {

  public static final ServingState NEW =
      new ServingState(0, List.of(), Optional.empty(), Optional.empty());

  /** Copies the collections. */
  public ServingState {
    alarms = List.copyOf(alarms);
    administrators = administrators.map(Set::copyOf);
  }

  /** Reads it from its buckets alone. */
  public static ServingState of(List<BoltBucket> buckets, BoltFile file) throws IOException {
    Administrators administrators = new Administrators();
    Optional<BoltBucket> users = BoltBucket.named(Administrators.BUCKET, buckets);
    if (users.isPresent()) {
      users.get().walk(new BoltPages(file), administrators);
    }
    return new ServingState(
        file.meta().pages() * file.meta().pageSize(),
        StoredAlarms.of(SmallBucket.in("alarm", buckets, file)),
        administrators.ifEnabled(SmallBucket.in("auth", buckets, file)),
        SmallBucket.in("cluster", buckets, file).text("clusterVersion"));
  }

  /** {@return the active alarms of a kind, such as {@code NOSPACE}} */
  public List<String> alarms(String kind) {
    return alarms.stream().filter(alarm -> alarm.startsWith(kind + " ")).toList();
  }
}
