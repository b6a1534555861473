package io.clusterrecovery.etcd.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.internal.shared.Refusals;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Maintenance;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.cluster.Member;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.maintenance.AlarmType;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An endpoint reached by jetcd. */
public final class JetcdClient implements EtcdClient {
  /** As an end of a range it means: to the last one. */
  private static final ByteSequence FIRST_KEY = ByteSequence.from(new byte[] {0});

  private final EndpointRoute way;
  private final URI endpoint;
  private final Client client;
  private final MainChannel channel;
  private final @Nullable PasswordLogin login;
  private final Duration limit;

  private JetcdClient(
      EndpointRoute way,
      Client client,
      MainChannel channel,
      @Nullable PasswordLogin login,
      Duration limit) {
    this.way = way;
    this.endpoint = way.endpoint();
    this.client = client;
    this.channel = channel;
    this.login = login;
    this.limit = limit;
  }

  public static EtcdClient connect(
      EndpointRoute way, @Nullable EtcdTls tls, @Nullable PasswordLogin login, Duration limit) {
    ClientBuilder builder =
        Client.builder()
            .target(way.target())
            .authority(way.authority())
            .connectTimeout(limit)
            // etcd answers pings on an idle connection with "too_many_pings" (PermitWithoutStream
            // in server/embed/etcd.go).
            .keepaliveWithoutCalls(false)
            .retryMaxAttempts(0)
            // Nothing is retried here; all the same it has to be longer than a pause between
            // retries.
            .retryMaxDuration(limit.plusSeconds(1))
            .waitForReady(false);
    if (tls != null) {
      builder.sslContext(sslContext(way.endpoint(), tls));
    }
    MainChannel channel = new MainChannel(way.endpoint());
    // The first interceptor runs last, so a call has its token by then.
    builder.interceptor(channel);
    if (login != null) {
      builder.interceptor(login);
    }
    return new JetcdClient(way, builder.build(), channel, login, limit);
  }

  static SslContext sslContext(URI endpoint, EtcdTls tls) {
    try {
      return tls.context();
    } catch (IOException | IllegalArgumentException e) {
      throw new EtcdCallException(
          EtcdCallException.Kind.ACCESS_DENIED,
          endpoint,
          "reading the certificates " + tls,
          FailureText.of(e),
          e);
    }
  }

  @Override
  public URI endpoint() {
    return endpoint;
  }

  @Override
  public EtcdClient withLimit(Duration least) {
    return least.compareTo(limit) > 0 ? new JetcdClient(way, client, channel, login, least) : this;
  }

  @Override
  public EndpointStatus status() {
    StatusResponse answer =
        call("status", () -> maintenanceOnMainChannel().statusMember(way.target()));
    return new EndpointStatus(
        Long.toHexString(answer.getHeader().getClusterId()),
        Long.toHexString(answer.getHeader().getMemberId()),
        Long.toHexString(answer.getLeader()),
        answer.getRaftIndex(),
        answer.getHeader().getRevision(),
        answer.getVersion(),
        role(answer.isLearner()),
        answer.getDbSize());
  }

  @Override
  public List<EtcdMember> members() {
    List<Member> listed =
        call("member list", () -> client.getClusterClient().listMember()).getMembers();
    // The proxy lists proxies, without ids (server/proxy/grpcproxy/cluster.go).
    if (listed.stream().anyMatch(member -> member.getId() == 0)) {
      throw Refusals.refused(
          Code.ETCD_CONFIG_UNSUPPORTED,
          "The endpoint %s is etcd's gRPC proxy, which hides the members of the cluster."
              .formatted(endpoint),
          "Give the client URL of a member.");
    }
    return listed.stream().map(JetcdClient::member).toList();
  }

  @Override
  public void linearizableRead() {
    call("linearizable read", () -> client.getKVClient().get(bytes("io.clusterrecovery/read")));
  }

  @Override
  public void writeTest(String key) {
    ByteSequence name = bytes(key);
    call("write test: put", () -> client.getKVClient().put(name, bytes("written")));
    String read =
        call("write test: get", () -> client.getKVClient().get(name)).getKvs().stream()
            .map(kv -> kv.getValue().toString(UTF_8))
            .findFirst()
            .orElse("nothing");
    call("write test: delete", () -> client.getKVClient().delete(name));
    if (!read.equals("written")) {
      throw new EtcdCallException(
          EtcdCallException.Kind.REFUSED,
          endpoint,
          "write test",
          "the value read back was " + read,
          null);
    }
  }

  @Override
  public SentSnapshot snapshot(Duration stalled) {
    return loggedIn(
        () -> {
          SnapshotDownload download = new SnapshotDownload(endpoint, stalled);
          client.getMaintenanceClient().snapshot(download);
          try {
            return download.begun();
          } catch (EtcdCallException e) {
            way.requireAllowed();
            throw e;
          }
        });
  }

  @Override
  public Set<String> writtenSince(long revision) {
    linearizableRead();
    long now = status().revision();
    if (now <= revision) {
      return Set.of();
    }
    Set<String> keys = new ConcurrentSkipListSet<>();
    CompletableFuture<Set<String>> all = new CompletableFuture<>();
    WatchOption everything =
        WatchOption.builder().withRevision(revision + 1).withRange(FIRST_KEY).build();
    Watch.Listener listener =
        Watch.listener(
            response -> {
              response.getEvents().forEach(e -> keys.add(e.getKeyValue().getKey().toString(UTF_8)));
              if (response.getEvents().stream().anyMatch(e -> modified(e) >= now)) {
                all.complete(keys);
              }
            },
            all::completeExceptionally);
    Watch.Watcher watcher = client.getWatchClient().watch(FIRST_KEY, everything, listener);
    try {
      return call("watch for changes until revision " + now, () -> all);
    } finally {
      watcher.close();
    }
  }

  @Override
  public long keysAt(long revision) {
    GetOption count =
        GetOption.builder().withRange(FIRST_KEY).withCountOnly(true).withRevision(revision).build();
    return call("count of keys", () -> client.getKVClient().get(FIRST_KEY, count)).getCount();
  }

  @Override
  public List<String> alarms() {
    return call("alarm list", () -> client.getMaintenanceClient().listAlarms()).getAlarms().stream()
        .map(a -> a.getAlarmType() + " of member " + Long.toHexString(a.getMemberId()))
        .toList();
  }

  /** jetcd disarms no other alarm, whatever alarm it is given. */
  @Override
  public void disarmNoSpace() {
    call("alarm list", () -> client.getMaintenanceClient().listAlarms()).getAlarms().stream()
        .filter(alarm -> alarm.getAlarmType() == AlarmType.NOSPACE)
        .forEach(
            alarm -> call("alarm disarm", () -> client.getMaintenanceClient().alarmDisarm(alarm)));
  }

  @Override
  public void disarm(String memberId) {
    call("alarm list", () -> client.getMaintenanceClient().listAlarms()).getAlarms().stream()
        .filter(alarm -> Long.toHexString(alarm.getMemberId()).equals(memberId))
        .forEach(
            alarm -> call("alarm disarm", () -> client.getMaintenanceClient().alarmDisarm(alarm)));
  }

  @Override
  public Optional<byte[]> value(String key) {
    GetOption own = GetOption.builder().withSerializable(true).build();
    return call("read", () -> client.getKVClient().get(bytes(key), own)).getKvs().stream()
        .map(kv -> kv.getValue().getBytes())
        .findFirst();
  }

  @Override
  public Optional<String> findKey(String suffix) {
    // Pages are small, because etcd 3.5 loads the values too (mvcc/kvstore_txn.go).
    GetOption page =
        GetOption.builder()
            .withRange(bytes("\0"))
            .withLimit(1000)
            .withKeysOnly(true)
            .withSerializable(true)
            .build();
    ByteSequence next = bytes("\0");
    while (true) {
      ByteSequence from = next;
      GetResponse answer = call("list of keys", () -> client.getKVClient().get(from, page));
      List<KeyValue> keys = answer.getKvs();
      Optional<String> found =
          keys.stream()
              .map(kv -> kv.getKey().toString(UTF_8))
              .filter(key -> key.endsWith(suffix))
              .findFirst();
      if (found.isPresent() || !answer.isMore()) {
        return found;
      }
      next = keys.get(keys.size() - 1).getKey().concat(bytes("\0"));
    }
  }

  @Override
  public KeyHash hash(long revision) {
    var answer = call("hash", () -> maintenanceOnMainChannel().hashKV(way.target(), revision));
    return new KeyHash(answer.getCompacted(), answer.getHash());
  }

  @Override
  public Map<String, Long> keysBelow(String prefix) {
    // etcd takes no empty key (ErrGRPCEmptyKey).
    ByteSequence from = prefix.isEmpty() ? FIRST_KEY : bytes(prefix);
    GetOption.Builder names = GetOption.builder().withKeysOnly(true);
    GetOption below =
        (prefix.isEmpty() ? names.withRange(FIRST_KEY) : names.isPrefix(true)).build();
    return call("list of keys", () -> client.getKVClient().get(from, below)).getKvs().stream()
        .collect(
            Collectors.toMap(
                kv -> kv.getKey().toString(UTF_8), KeyValue::getModRevision, Math::max));
  }

  @Override
  public boolean deleteUnchanged(String key, long revision) {
    Cmp unchanged = new Cmp(bytes(key), Cmp.Op.EQUAL, CmpTarget.modRevision(revision));
    Op delete = Op.delete(bytes(key), DeleteOption.DEFAULT);
    return call("delete", () -> client.getKVClient().txn().If(unchanged).Then(delete).commit())
        .isSucceeded();
  }

  private static long modified(WatchEvent event) {
    return event.getKeyValue().getModRevision();
  }

  @Override
  public String add(URI peerUrl, EtcdMember.Role role) {
    boolean learner = role == EtcdMember.Role.LEARNER;
    long id =
        call("member add", () -> client.getClusterClient().addMember(List.of(peerUrl), learner))
            .getMember()
            .getId();
    return Long.toHexString(id);
  }

  @Override
  public void promote(String memberId) {
    long id = Long.parseUnsignedLong(memberId, 16);
    call("member promote", () -> client.getClusterClient().promoteMember(id));
  }

  @Override
  public void remove(String memberId) {
    long id = Long.parseUnsignedLong(memberId, 16);
    call("member remove", () -> client.getClusterClient().removeMember(id));
  }

  @Override
  public void close() {
    client.close();
    way.close();
  }

  private <T> T call(String name, Supplier<CompletableFuture<T>> call) {
    try {
      return loggedIn(() -> EtcdAnswers.await(way, name, limit, call));
    } catch (EtcdCallException e) {
      if (e.kind() == EtcdCallException.Kind.NO_ANSWER) {
        channel.doubt();
      }
      throw e;
    }
  }

  private Maintenance maintenanceOnMainChannel() {
    channel.capture(client.getMaintenanceClient()::listAlarms);
    return client.getMaintenanceClient();
  }

  private <T> T loggedIn(Supplier<T> call) {
    return login == null ? call.get() : login.call(way, limit, call);
  }

  private static EtcdMember member(Member member) {
    return new EtcdMember(
        Long.toHexString(member.getId()),
        member.getName(),
        member.getPeerURIs(),
        member.getClientURIs(),
        role(member.isLearner()));
  }

  private static EtcdMember.Role role(boolean learner) {
    return learner ? EtcdMember.Role.LEARNER : EtcdMember.Role.VOTER;
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }
}
