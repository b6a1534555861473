package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The writes to an etcd, and its database at any revision, compacted as etcd does it. */
record EtcdHistory(List<Write> writes) {
  static final int LATEST = 120;
  private static final int KEYS = 20;

  /** A revision of a key; one that deletes it has created nothing. */
  private record Write(long revision, String key, long created) {
    boolean deletes() {
      return created == 0;
    }
  }

  /** Keys come, change and go, but for the first one: each cluster has some that stay. */
  static EtcdHistory any(Random random) {
    List<Write> writes = new ArrayList<>(List.of(new Write(1, "/r/namespaces/stays", 1)));
    Map<String, Long> created = new HashMap<>();
    for (long revision = 2; revision <= LATEST; revision++) {
      String key = "/r/pods/a/" + random.nextInt(KEYS);
      if (created.containsKey(key) && random.nextInt(3) == 0) {
        created.remove(key);
        writes.add(new Write(revision, key, 0));
      } else {
        created.putIfAbsent(key, revision);
        writes.add(new Write(revision, key, created.get(key)));
      }
    }
    return new EtcdHistory(writes);
  }

  EtcdBytes database(long upTo, long compacted) {
    EtcdBytes etcd = new EtcdBytes();
    List<Write> there = writes.stream().filter(write -> write.revision <= upTo).toList();
    for (Write write : there) {
      if (write.revision <= compacted && (write.deletes() || isOld(write, compacted))) {
        continue;
      }
      if (write.deletes()) {
        etcd.delete(write.revision, write.key);
      } else {
        byte[] value = ("value " + write.revision).getBytes(UTF_8);
        etcd.put(write.revision, write.created, write.key, value);
      }
    }
    return etcd;
  }

  private boolean isOld(Write write, long compacted) {
    return writes.stream()
        .anyMatch(later ->
            later.key.equals(write.key)
                && later.revision > write.revision
                && later.revision <= compacted);
  }
}
