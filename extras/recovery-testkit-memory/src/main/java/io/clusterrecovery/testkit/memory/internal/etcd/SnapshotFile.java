package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Snapshots of the model as files of etcd, which the SDK inspects. */
final class SnapshotFile {
  private SnapshotFile() {}

  /** {@return the file with its checksum; the world knows the content by its digest} */
  static byte[] of(Agreed content, ModelWorld world) {
    try {
      byte[] file = BoltBytes.withTrailer(database(content, 0));
      world.keep(digest(file), content);
      return file;
    } catch (Exception e) {
      throw new IllegalStateException("a snapshot can be written to memory", e);
    }
  }

  /** {@return the database of a member as it is on its disk} */
  static byte[] database(Data data) {
    return database(data.stored().database(), data.stored().applied());
  }

  private static byte[] database(Agreed content, long index) {
    EtcdBytes etcd = new EtcdBytes();
    Map<String, String> members = new TreeMap<>();
    content.members().forEach(m -> members.put(m.id(), json(m)));
    Set<String> learners =
        content.members().stream()
            .filter(m -> !m.votes())
            .map(EtcdMember::id)
            .collect(Collectors.toSet());
    etcd.members(members, learners);
    etcd.removed(content.removed());
    Map<Long, String> written = new TreeMap<>();
    content.keys().forEach((key, revision) -> written.put(revision, key));
    written.forEach((revision, key) -> etcd.put(revision, key, Agreed.valueOf(key)));
    if (!written.containsKey(content.revision())) {
      etcd.delete(content.revision(), "gone");
    }
    etcd.meta("consistent_index", EtcdBytes.number(index));
    return etcd.done();
  }

  static String digest(byte[] file) throws GeneralSecurityException {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file));
  }

  private static String json(EtcdMember member) {
    return "{\"id\":%s,\"peerURLs\":[\"%s\"],\"name\":\"%s\",\"clientURLs\":[%s]%s}"
        .formatted(
            Long.parseLong(member.id(), 16),
            member.peerUrls().get(0),
            member.name(),
            member.clientUrls().stream().findFirst().map(url -> "\"" + url + "\"").orElse(""),
            member.votes() ? "" : ",\"isLearner\":true");
  }
}
