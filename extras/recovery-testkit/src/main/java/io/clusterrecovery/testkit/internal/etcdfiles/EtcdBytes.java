package io.clusterrecovery.testkit.internal.etcdfiles;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.testkit.internal.etcdfiles.BoltWriter.Element;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Writes etcd databases with keys, some revisions to a leaf page, all under one branch. */
public final class EtcdBytes {
  private static final int PER_LEAF = 8;

  private final List<Element> revisions = new ArrayList<>();
  private final List<Element> meta = new ArrayList<>();
  private final List<Element> alarms = new ArrayList<>();
  private Map<String, String> members =
      Map.of("8e9e05c52164694d", BoltBytes.member("m0", "m0.test"));
  private Map<String, String> removed = Map.of("a1", "removed");
  private int pageSize = BoltBytes.PAGE;
  private int freeBetween;

  public EtcdBytes put(long revision, String key, byte[] value) {
    return put(revision, revision, key, value);
  }

  /** A revision of a key that an earlier one has created. */
  public EtcdBytes put(long revision, long created, String key, byte[] value) {
    byte[] stored =
        new ProtobufBytes()
            .text(1, key)
            .number(2, created)
            .number(3, revision)
            .number(4, 1)
            .bytes(5, value)
            .done();
    revisions.add(Element.entry(revision(revision, ""), stored));
    return this;
  }

  public EtcdBytes put(long revision, String key, String value) {
    return put(revision, key, value.getBytes(UTF_8));
  }

  public EtcdBytes delete(long revision, String key) {
    revisions.add(Element.entry(revision(revision, "t"), new ProtobufBytes().text(1, key).done()));
    return this;
  }

  /** Writes the same revision as etcdutl's --bump-revision. */
  public EtcdBytes bump(long revision) {
    revisions.add(Element.entry(revision(revision, ""), new byte[0]));
    return this;
  }

  /** To be called in the order of the keys. */
  public EtcdBytes meta(String key, byte[] value) {
    meta.add(Element.entry(key, value));
    return this;
  }

  /** These members, who all vote; to be called before any {@link #meta} of a later key. */
  public EtcdBytes members(Map<String, String> byId) {
    return members(byId, Set.of());
  }

  /** Likewise, but some of them learn. */
  public EtcdBytes members(Map<String, String> byId, Set<String> learners) {
    this.members = byId;
    Set<String> voters = new TreeSet<>(byId.keySet());
    voters.removeAll(learners);
    meta.add(BoltBytes.membership(voters, learners));
    return this;
  }

  /** The ids of the members that were removed. */
  public EtcdBytes removed(Set<String> ids) {
    this.removed = ids.stream().collect(Collectors.toMap(id -> id, id -> "removed"));
    return this;
  }

  public EtcdBytes alarm(byte[] message) {
    alarms.add(Element.entry(message, new byte[0]));
    return this;
  }

  public EtcdBytes pageSize(int bytes) {
    this.pageSize = bytes;
    return this;
  }

  /** As in a database of some years, with free pages between those in use. */
  public EtcdBytes scattered() {
    this.freeBetween = 16;
    return this;
  }

  public byte[] done() {
    BoltWriter bolt = new BoltWriter(pageSize);
    Element key = Element.inline("key");
    List<Element> leaves = new ArrayList<>();
    for (int i = 0; i < revisions.size(); i += PER_LEAF) {
      List<Element> some = revisions.subList(i, Math.min(i + PER_LEAF, revisions.size()));
      for (int free = 0; free < freeBetween; free++) {
        bolt.garbage();
      }
      leaves.add(Element.child(some.get(0).key(), bolt.leaf(some.toArray(Element[]::new))));
    }
    if (!leaves.isEmpty()) {
      key = Element.bucket("key", bolt.branch(leaves.toArray(Element[]::new)));
    }
    long root =
        bolt.leaf(
            Element.inline("alarm", alarms.toArray(Element[]::new)),
            Element.inline("cluster", Element.entry("clusterVersion", "3.5.0".getBytes(UTF_8))),
            key,
            Element.inline("members", BoltBytes.entries(members)),
            Element.inline("members_removed", BoltBytes.entries(removed)),
            Element.inline("meta", meta.toArray(Element[]::new)));
    return bolt.finish(root, BoltWriter.NO_FREELIST);
  }

  public static byte[] number(long value) {
    return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
  }

  public static byte[] revision(long main, String mark) {
    return ByteBuffer.allocate(17 + mark.length())
        .putLong(main)
        .put((byte) '_')
        .putLong(0)
        .put(mark.getBytes(ISO_8859_1))
        .array();
  }
}
