package io.clusterrecovery.etcd.internal.diagnosis;

import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.KeyHash;
import io.clusterrecovery.etcd.internal.client.EtcdConnections;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The hashes of the serving members' keys, at the newest revision that all of them have. A hash
 * reads the whole database, and can hold up that member's writes. So one member hashes at a time.
 *
 * @param byHost empty unless all hashes can be compared
 * @param omitted the reason why nothing was compared, by the host that gave it
 */
record KeyHashes(Map<String, KeyHash> byHost, Map<String, String> omitted) {
  /**
   * On a busy machine, a hash held writes for 0.3 s at 512 MiB, and made them time out at 2 GiB.
   */
  private static final long LARGE_BYTES = 256L << 20;

  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Duration LARGE_LIMIT = Duration.ofMinutes(2);

  /** A member that serves. */
  record Member(String host, EtcdClient.EndpointStatus status, EtcdEndpoints etcd) {}

  /** Asks the members, and stops at the first failure: that member may still be hashing. */
  static KeyHashes ask(List<Member> serving, boolean alsoLarge) {
    if (serving.size() < 2) {
      return new KeyHashes(Map.of(), Map.of());
    }
    Member largest =
        Collections.max(serving, Comparator.comparingLong(one -> one.status().databaseBytes()));
    long bytes = largest.status().databaseBytes();
    if (bytes > LARGE_BYTES && !alsoLarge) {
      return omit(
          largest,
          "a hash of its %s MiB can hold up writes. To compare them, use %s."
              .formatted(bytes >> 20, Setting.HASH_LARGE_DATABASES));
    }
    long revision = serving.stream().mapToLong(one -> one.status().revision()).min().orElseThrow();
    List<Connected> open =
        serving.stream().map(one -> Connected.start(one, alsoLarge ? LARGE_LIMIT : LIMIT)).toList();
    try {
      return hash(open, revision);
    } finally {
      open.forEach(one -> one.connections().close());
    }
  }

  /** All connections are made at the same time, because each one takes several round trips. */
  private record Connected(Member member, EtcdConnections connections, CompletableFuture<?> made) {
    static Connected start(Member member, Duration limit) {
      EtcdConnections connections = new EtcdConnections(member.etcd().withLimit(limit));
      return new Connected(
          member,
          connections,
          Concurrently.start(() -> connections.call(member.etcd().first(), EtcdClient::status)));
    }
  }

  private static KeyHashes hash(List<Connected> open, long revision) {
    Map<String, KeyHash> hashes = new HashMap<>();
    for (Connected one : open) {
      Member member = one.member();
      try {
        Concurrently.join(one.made());
        hashes.put(
            member.host(),
            one.connections().call(member.etcd().first(), client -> client.hash(revision)));
      } catch (EtcdCallException | RecoveryException e) {
        return omit(member, "it gave no hash: " + FailureText.of(e));
      }
      if (hashes.values().stream().map(KeyHash::compacted).distinct().count() > 1) {
        return omit(member, "it has compacted its keys at another revision");
      }
    }
    return new KeyHashes(hashes, Map.of());
  }

  private static KeyHashes omit(Member member, String why) {
    return new KeyHashes(
        Map.of(), Map.of(member.host(), "the members' keys were not compared, because " + why));
  }
}
