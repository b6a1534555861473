package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.testkit.memory.internal.etcd.ModelWorld.Ends;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A client of an etcd of the model, which waits for five seconds as the SDK's own does. */
final class ModelClient implements EtcdClient {
  static final String VERSION = "3.5.35";

  private static final Duration LIMIT = Duration.ofSeconds(5);

  private final ModelWorld world;
  private final URI endpoint;

  /** The host whose tunnel it uses. */
  private final Optional<Machine> through;

  ModelClient(ModelWorld world, URI endpoint) {
    this(world, endpoint, Optional.empty());
  }

  ModelClient(ModelWorld world, URI endpoint, Optional<Machine> through) {
    this.through = through;
    this.world = world;
    this.endpoint = endpoint;
  }

  @Override
  public URI endpoint() {
    return endpoint;
  }

  @Override
  public EndpointStatus status() {
    return call(
        "status",
        at -> {
          Data data = at.data();
          boolean votes = data.agreed().member(data.member()).map(EtcdMember::votes).orElse(true);
          boolean deceives =
              world.lacks(Rule.SIGNS_OF_LIFE)
                  || (world.lacks(Rule.LAST_QUESTION) && world.backSinceTheLook);
          boolean blind = deceives && data.life() == 1;
          return new EndpointStatus(
              data.cluster(),
              data.member(),
              at.leader == null || blind ? "0" : at.leader().data().member(),
              blind ? 1 : data.index(),
              data.agreed().revision(),
              version(at),
              votes ? EtcdMember.Role.VOTER : EtcdMember.Role.LEARNER,
              1L << 20);
        });
  }

  private String version(Machine at) {
    if (world.lacks(Rule.LEARNERS)) {
      return "3.3.10";
    }
    return at.flaw == Flaw.VERSION ? "3.8.0" : VERSION;
  }

  @Override
  public List<EtcdMember> members() {
    return call(
        "member list",
        at -> {
          Agreed known = at.data().agreed();
          // See isRPCSupportedForLearner in etcd's server/etcdserver/api/v3rpc/util.go.
          if (known.member(at.data().member()).filter(own -> !own.votes()).isPresent()) {
            throw EtcdCallException.refused(
                endpoint, "member list", "etcdserver: rpc not supported for learner");
          }
          return known.members();
        });
  }

  @Override
  public void linearizableRead() {
    agreed("read");
  }

  private Agreed agreed(String call) {
    return asked(
        call,
        at -> world.etcd().reads(at) ? Optional.of(at.leader().data().agreed()) : Optional.empty());
  }

  @Override
  public void writeTest(String key) {
    put(key);
    change("delete", at -> Optional.empty(), now -> now.delete(key));
  }

  void put(String key) {
    change("put", at -> againstWriting(), now -> now.put(key));
  }

  /** The member that is over its quota applies the write, and raises the alarm for all. */
  private Optional<String> againstWriting() {
    if (!world.alarmed.isEmpty()) {
      return Optional.of("etcdserver: mvcc: database space exceeded");
    }
    world.machines().stream()
        .filter(m -> m.flaw == Flaw.QUOTA && world.etcd().reads(m))
        .forEach(m -> world.alarmed.add(m.data().member()));
    return Optional.empty();
  }

  @Override
  public SentSnapshot snapshot(Duration stalled) {
    byte[] bytes = call("snapshot", at -> SnapshotFile.of(at.data().agreed(), world));
    return new SentSnapshot(new ByteArrayInputStream(bytes), bytes.length);
  }

  @Override
  public Set<String> writtenSince(long revision) {
    return agreed("watch").keys().entrySet().stream()
        .filter(key -> key.getValue() > revision)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  @Override
  public long keysAt(long revision) {
    return agreed("count").keys().size();
  }

  @Override
  public List<String> alarms() {
    agreed("alarm list");
    return call(
        "alarms", at -> world.alarmed.stream().map(id -> "NOSPACE of member " + id).toList());
  }

  @Override
  public void disarm(String memberId) {
    agreed("alarm disarm");
    call("alarms", at -> world.alarmed.remove(memberId));
  }

  @Override
  public Optional<byte[]> value(String key) {
    return call(
        "own read",
        at ->
            Optional.ofNullable(at.data().agreed().keys().get(key))
                .map(any -> Agreed.valueOf(key).getBytes(UTF_8)));
  }

  @Override
  public void forEachBelow(String prefix, BiConsumer<String, byte[]> visitor) {
    ownKeysBelow(prefix)
        .keySet()
        .forEach(key -> visitor.accept(key, Agreed.valueOf(key).getBytes(UTF_8)));
  }

  @Override
  public Optional<String> findKey(String suffix) {
    throw new UnsupportedOperationException("no recovery searches the keys");
  }

  @Override
  public KeyHash hash(long revision) {
    return call(
        "hash",
        at ->
            new KeyHash(
                0,
                at.data().agreed().keys().entrySet().stream()
                    .filter(key -> key.getValue() <= revision)
                    .toList()
                    .hashCode()));
  }

  /** The model keeps no history. */
  @Override
  public void compact(long revision) {
    agreed("compaction");
  }

  @Override
  public void defragment() {
    call("defragmentation", at -> true);
  }

  @Override
  public void disarmNoSpace() {
    agreed("alarm disarm");
    call("alarms", at -> world.alarmed.removeIf(any -> true));
  }

  @Override
  public Map<String, Long> keysBelow(String prefix) {
    return agreed("list of keys").keys().entrySet().stream()
        .filter(key -> key.getKey().startsWith(prefix))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  @Override
  public Map<String, Long> ownKeysBelow(String prefix) {
    return call(
        "own read",
        at ->
            at.data().agreed().keys().entrySet().stream()
                .filter(key -> key.getKey().startsWith(prefix))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  @Override
  public boolean deleteUnchanged(String key, long revision) {
    throw new UnsupportedOperationException("no recovery of etcd deletes keys");
  }

  @Override
  public String add(URI peerUrl, EtcdMember.Role role, URI... furtherUrls) {
    String id = world.etcd().newId();
    change(
        "member add",
        at -> new Reconfiguration(world.etcd(), at).againstAdding(peerUrl, role),
        now -> now.add(id, peerUrl, role));
    return id;
  }

  @Override
  public void update(String memberId, List<URI> peerUrls) {
    change("member update", at -> Optional.empty(), now -> now.update(memberId, peerUrls));
  }

  @Override
  public void promote(String memberId) {
    change(
        "member promote",
        at -> new Reconfiguration(world.etcd(), at).againstPromoting(memberId),
        now -> now.promote(memberId));
  }

  @Override
  public void remove(String memberId) {
    change(
        "member remove",
        at -> new Reconfiguration(world.etcd(), at).againstRemoving(memberId),
        now -> now.remove(memberId));
  }

  private void change(
      String call, Function<Machine, Optional<String>> against, UnaryOperator<Agreed> change) {
    asked(
        call,
        at -> {
          if (!world.etcd().reads(at)) {
            return Optional.empty();
          }
          Optional<String> why = against.apply(at);
          if (why.isPresent()) {
            throw EtcdCallException.refused(endpoint, call, why.get());
          }
          return world.etcd().commit(at, change) ? Optional.of(true) : Optional.empty();
        });
  }

  private <T> T call(String call, Function<Machine, T> act) {
    return asked(call, at -> Optional.of(act.apply(at)));
  }

  private <T> T asked(String call, Function<Machine, Optional<T>> act) {
    RuntimeException timeout =
        EtcdCallException.noAnswer(endpoint, call, "no answer within 5000 ms");
    Machine machine = world.at(MasterIdentity.hostOf(endpoint)).orElseThrow(() -> timeout);
    return world.call(
        machine,
        "etcd " + call,
        new Ends(LIMIT, timeout, timeout),
        at -> {
          if (through.filter(host -> !world.connected(host, at)).isPresent()) {
            throw timeout;
          }
          boolean unseen = !MasterIdentity.hostOf(endpoint).startsWith("a.") || call.equals("read");
          if (!at.serves || (unseen && at.data().life() == 1 && world.lacks(Rule.SIGNS_OF_LIFE))) {
            throw EtcdCallException.noAnswer(endpoint, call, "connection refused");
          }
          return act.apply(at);
        });
  }

  @Override
  public void close() {}
}
