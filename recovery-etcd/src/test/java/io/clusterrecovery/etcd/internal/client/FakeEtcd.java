package io.clusterrecovery.etcd.internal.client;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Clock;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.Clusters;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/** A cluster in memory that can lose an answer, and keeps what it was told to change. */
public final class FakeEtcd {
  static final URI ONE = URI.create("http://one.test:2379");

  public final Map<String, EtcdMember> members = Collections.synchronizedMap(new LinkedHashMap<>());
  public final List<String> events = Collections.synchronizedList(new ArrayList<>());
  byte[] snapshot = {};
  public boolean inSync = true;
  boolean readsAfterPromotion = true;
  boolean removes = true;

  /** Whether reads need more than half of the voters to have started. */
  public boolean quorumCounts;

  private final Map<URI, String> servedBy = Collections.synchronizedMap(new LinkedHashMap<>());
  private final Clock clock;
  private Optional<Duration> silenceAfterPromotion = Optional.empty();
  private Duration silentUntil = Duration.ZERO;

  /** The number of questions to a new host about its received bytes. */
  public final AtomicInteger looks = new AtomicInteger();

  /** The endpoint of each client that was made. */
  public final List<URI> connections = Collections.synchronizedList(new ArrayList<>());

  public final AtomicInteger open = new AtomicInteger();

  public String version = "3.5.0";

  public long revision = 1;

  /** Versions that differ from that one, by member id. */
  public final Map<String, String> versions = new HashMap<>();

  public final List<String> alarms = Collections.synchronizedList(new ArrayList<>());
  public long bytes = 1;
  public volatile boolean leaderless;

  /** Whether an election ends the next read. */
  public volatile boolean electing;

  public Runnable atEachCall = () -> {};
  private int added = 1;
  private boolean promoted;

  public FakeEtcd(Clock clock) {
    this.clock = clock;
    put(member("1", "one", EtcdMember.Role.VOTER));
    serve(ONE, "1");
  }

  /** The promotion is done, its answer lost, and nothing answered for that long. */
  FakeEtcd silentAfterPromotion(Duration time) {
    silenceAfterPromotion = Optional.of(time);
    return this;
  }

  /** Members that take no writes. */
  public final Set<String> hanging = new HashSet<>();

  private int writes;

  public void put(EtcdMember member) {
    members.put(member.id(), member);
  }

  public void serve(URI url, String id) {
    servedBy.put(url, id);
  }

  public EtcdCluster cluster() {
    return cluster(new RecordingHost("host-one"));
  }

  /** {@return the cluster, which has these hosts as if by {@code tlsFrom}} */
  public EtcdCluster cluster(RemoteHost... hosts) {
    return new EtcdEndpoints(List.of(ONE), FakeClient::new).asCluster(List.of(hosts));
  }

  /** {@return a cluster to which no connection can be made} */
  static EtcdCluster unreachable() {
    return Clusters.connectedBy(
        List.of(ONE),
        url -> {
          throw EtcdCallException.noAnswer(url, "connect", "no answer");
        });
  }

  public static EtcdMember member(String id, String name, EtcdMember.Role role) {
    List<URI> client = List.of(URI.create("http://" + name + ".test:2379"));
    return new EtcdMember(id, name, List.of(peer(name)), client, role);
  }

  public static URI peer(String name) {
    return URI.create("http://" + name + ".test:2380");
  }

  /** Its etcd has started. */
  public void started(String name) {
    String id = members.values().stream().filter(m -> !m.started()).findFirst().orElseThrow().id();
    put(member(id, name, requireNonNull(members.get(id)).role()));
    serve(URI.create("http://" + name + ".test:2379"), id);
  }

  /** Adds a voter, as a member's starter can. */
  public void addVoter(URI peerUrl) {
    events.add("added");
    String id = String.valueOf(++added);
    put(new EtcdMember(id, "", List.of(peerUrl), List.of(), EtcdMember.Role.VOTER));
  }

  /** The ids up to that one are taken. */
  public void continueAt(int last) {
    added = last;
  }

  /** Somebody else has promoted it. */
  public void votes(String name) {
    members.replaceAll(
        (id, m) -> m.name().equals(name) ? member(id, name, EtcdMember.Role.VOTER) : m);
  }

  /** Its host has died. */
  public void silence(String name) {
    servedBy.remove(URI.create("http://" + name + ".test:2379"));
  }

  private final class FakeClient implements EtcdClient {
    private final URI endpoint;

    FakeClient(URI endpoint) {
      this.endpoint = endpoint;
      connections.add(endpoint);
      open.incrementAndGet();
    }

    @Override
    public URI endpoint() {
      return endpoint;
    }

    @Override
    public EndpointStatus status() {
      answer("status");
      String id = String.valueOf(servedBy.get(endpoint));
      long index = hanging.isEmpty() || hanging.contains(id) ? 1 : 1 + writes;
      String own = versions.getOrDefault(id, version);
      String leader = leaderless ? "0" : "1";
      return new EndpointStatus(
          "c", id, leader, index, revision, own, EtcdMember.Role.VOTER, bytes);
    }

    @Override
    public List<EtcdMember> members() {
      atEachCall.run();
      answer("member list");
      return List.copyOf(members.values());
    }

    @Override
    public void linearizableRead() {
      answer("read");
      if (electing) {
        electing = false;
        throw EtcdCallException.refused(endpoint, "read", "etcdserver: leader changed");
      }
      List<EtcdMember> voters = members.values().stream().filter(EtcdMember::votes).toList();
      long up = voters.stream().filter(EtcdMember::started).count();
      if (quorumCounts && up < new Quorum(voters.size()).needed()) {
        throw lost("read");
      }
      if (leaderless || (promoted && !readsAfterPromotion)) {
        throw lost("read");
      }
    }

    @Override
    public void writeTest(String key) {
      answer("write");
      if (!alarms.isEmpty()) {
        throw EtcdCallException.refused(
            endpoint, "put", "etcdserver: mvcc: database space exceeded");
      }
      writes++;
    }

    @Override
    public SentSnapshot snapshot(Duration stalled) {
      answer("snapshot");
      return new SentSnapshot(new ByteArrayInputStream(snapshot), snapshot.length);
    }

    @Override
    public Set<String> writtenSince(long revision) {
      throw new AssertionError("not expected");
    }

    @Override
    public long keysAt(long revision) {
      throw new AssertionError("not expected");
    }

    @Override
    public List<String> alarms() {
      answer("alarm list");
      return List.copyOf(alarms);
    }

    @Override
    public void disarm(String memberId) {
      if (!alarms.isEmpty()) {
        throw new UnsupportedOperationException(
            "the model of the simulated histories has alarms by member");
      }
    }

    @Override
    public Optional<byte[]> value(String key) {
      return Optional.empty();
    }

    @Override
    public void forEachBelow(String prefix, BiConsumer<String, byte[]> visitor) {}

    @Override
    public Optional<String> findKey(String suffix) {
      return Optional.empty();
    }

    @Override
    public KeyHash hash(long revision) {
      throw new UnsupportedOperationException("this fake has no keys");
    }

    @Override
    public void compact(long revision) {
      throw new UnsupportedOperationException("only real etcd has a history");
    }

    @Override
    public void defragment() {
      throw new UnsupportedOperationException("only real etcd has pages");
    }

    @Override
    public void disarmNoSpace() {
      events.add("disarmed");
      alarms.removeIf(alarm -> alarm.startsWith("NOSPACE"));
    }

    @Override
    public Map<String, Long> keysBelow(String prefix) {
      throw new AssertionError("not expected");
    }

    @Override
    public Map<String, Long> ownKeysBelow(String prefix) {
      return Map.of();
    }

    @Override
    public boolean deleteUnchanged(String key, long revision) {
      throw new AssertionError("not expected");
    }

    @Override
    public String add(URI peerUrl, EtcdMember.Role role, URI... furtherUrls) {
      atEachCall.run();
      events.add("add");
      String id = String.valueOf(++added);
      put(new EtcdMember(id, "", List.of(peerUrl), List.of(), role));
      atEachCall.run();
      return id;
    }

    @Override
    public void update(String memberId, List<URI> peerUrls) {
      EtcdMember old = requireNonNull(members.get(memberId));
      put(new EtcdMember(memberId, old.name(), peerUrls, old.clientUrls(), old.role()));
    }

    @Override
    public void promote(String memberId) {
      atEachCall.run();
      answer("promote");
      if (!inSync) {
        throw new EtcdCallException(
            EtcdCallException.Kind.REFUSED, endpoint, "promote", "not in sync", null);
      }
      EtcdMember learner = requireNonNull(members.get(memberId));
      put(member(memberId, learner.name(), EtcdMember.Role.VOTER));
      promoted = true;
      events.add("promoted");
      if (silenceAfterPromotion.isPresent()) {
        silentUntil = clock.elapsed().plus(silenceAfterPromotion.get());
        throw lost("promote");
      }
      atEachCall.run();
    }

    @Override
    public void remove(String memberId) {
      answer("remove");
      events.add("removal asked");
      if (removes) {
        members.remove(memberId);
        servedBy.values().remove(memberId);
        events.add("removed");
        atEachCall.run();
      }
    }

    @Override
    public void close() {
      open.decrementAndGet();
    }

    private void answer(String call) {
      if (clock.elapsed().compareTo(silentUntil) < 0 || !servedBy.containsKey(endpoint)) {
        throw lost(call);
      }
    }

    private EtcdCallException lost(String call) {
      return new EtcdCallException(
          EtcdCallException.Kind.NO_ANSWER, endpoint, call, "no answer within 5000 ms", null);
    }
  }
}
