package io.clusterrecovery.etcd.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.clusterrecovery.Code;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.internal.client.EtcdClient.EndpointStatus;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.DefragmentRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MemberUpdateRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An endpoint, reached by jetcd's plain gRPC stubs. jetcd's {@code Client} needs Vert.x 5, and
 * fails in an application that has Vert.x 4, such as one of Quarkus 3.
 */
public final class JetcdClient implements EtcdClient {
  /** As an end of a range it means: to the last one. */
  private static final ByteString FIRST_KEY = bytes("\0");

  /** The number of that alarm in etcd's api/etcdserverpb/rpc.proto. jetcd's copy lacks it. */
  static final int CORRUPT = 2;

  private final EndpointRoute way;
  private final URI endpoint;
  private final EtcdChannel channel;
  private final @Nullable PasswordLogin login;
  private final Duration limit;

  private JetcdClient(
      EndpointRoute way, EtcdChannel channel, @Nullable PasswordLogin login, Duration limit) {
    this.way = way;
    this.endpoint = way.endpoint();
    this.channel = channel;
    this.login = login;
    this.limit = limit;
  }

  public static EtcdClient connect(
      EndpointRoute way, @Nullable EtcdTls tls, @Nullable PasswordLogin login, Duration limit) {
    return new JetcdClient(way, new EtcdChannel(way, tls, limit), login, limit);
  }

  EtcdChannel connection() {
    return channel;
  }

  Optional<PasswordLogin.User> user() {
    return Optional.ofNullable(login).map(PasswordLogin::user);
  }

  @Override
  public URI endpoint() {
    return endpoint;
  }

  @Override
  public EtcdClient withLimit(Duration least) {
    return least.compareTo(limit) > 0 ? new JetcdClient(way, channel, login, least) : this;
  }

  @Override
  public EndpointStatus status() {
    StatusResponse answer =
        call("status", () -> maintenance().status(StatusRequest.getDefaultInstance()));
    return new EndpointStatus(
        Long.toHexString(answer.getHeader().getClusterId()),
        Long.toHexString(answer.getHeader().getMemberId()),
        Long.toHexString(answer.getLeader()),
        answer.getRaftIndex(),
        answer.getHeader().getRevision(),
        answer.getVersion(),
        role(answer.getIsLearner()),
        answer.getDbSize());
  }

  @Override
  public List<EtcdMember> members() {
    List<Member> listed =
        call("member list", () -> cluster().memberList(MemberListRequest.getDefaultInstance()))
            .getMembersList();
    // The proxy lists proxies, without ids (server/proxy/grpcproxy/cluster.go).
    if (listed.stream().anyMatch(member -> member.getID() == 0)) {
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
    read("linearizable read", only("io.clusterrecovery/read"));
  }

  @Override
  public void writeTest(String key) {
    PutRequest put = PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes("written")).build();
    call("write test: put", () -> kv().put(put));
    String read =
        read("write test: get", only(key)).getKvsList().stream()
            .map(kv -> kv.getValue().toStringUtf8())
            .findFirst()
            .orElse("nothing");
    call("write test: delete", () -> kv().deleteRange(deletion(key)));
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
    return loggedIn(() -> {
      SnapshotDownload download = new SnapshotDownload(endpoint, stalled);
      MaintenanceGrpc.newStub(channel()).snapshot(SnapshotRequest.getDefaultInstance(), download);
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
    WatchCreateRequest everything = allKeysFrom(revision + 1).build();
    return call(
        "watch for changes until revision " + now,
        () -> WrittenKeys.watch(channel(), everything, now));
  }

  /** {@return a watch of all keys from that revision on} An earlier call must have logged in. */
  public ChangeWatch watch(long revision) {
    ChangeWatch watch = new ChangeWatch(endpoint);
    WatchGrpc.newStub(channel())
        .withMaxInboundMessageSize(Integer.MAX_VALUE)
        .watch(watch)
        .onNext(ChangeWatch.inFragments(allKeysFrom(revision)));
    return watch;
  }

  private static WatchCreateRequest.Builder allKeysFrom(long revision) {
    return WatchCreateRequest.newBuilder()
        .setKey(FIRST_KEY)
        .setRangeEnd(FIRST_KEY)
        .setStartRevision(revision);
  }

  /**
   * {@return the seconds for which a lease was granted} For one that has ended, etcd answers with 0
   * ({@code LeaseTimeToLive} in server/etcdserver/api/v3rpc/lease.go).
   */
  public long grantedSeconds(long lease) {
    LeaseTimeToLiveRequest request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
    return call("lease", () -> LeaseGrpc.newFutureStub(channel()).leaseTimeToLive(request))
        .getGrantedTTL();
  }

  @Override
  public long keysAt(long revision) {
    return read("count of keys", below("").setCountOnly(true).setRevision(revision)).getCount();
  }

  @Override
  public List<String> alarms() {
    return listAlarms().stream()
        .map(alarm -> kind(alarm) + " of member " + Long.toHexString(alarm.getMemberID()))
        .toList();
  }

  @Override
  public void disarmNoSpace() {
    listAlarms().stream()
        .filter(alarm -> alarm.getAlarm() == AlarmType.NOSPACE)
        .forEach(this::deactivate);
  }

  /**
   * For a revision that is compacted already, etcd also waits before it says so ({@code
   * updateCompactRev} in server/storage/mvcc/kvstore.go).
   */
  @Override
  public void compact(long revision) {
    CompactionRequest request =
        CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build();
    try {
      call("compaction", () -> kv().compact(request));
    } catch (EtcdCallException e) {
      if (!e.says(ChangeWatch.COMPACTED)) {
        throw e;
      }
    }
  }

  @Override
  public void defragment() {
    call("defragmentation", () -> maintenance().defragment(DefragmentRequest.getDefaultInstance()));
  }

  @Override
  public void disarm(String memberId) {
    listAlarms().stream()
        .filter(alarm -> Long.toHexString(alarm.getMemberID()).equals(memberId))
        .forEach(this::deactivate);
  }

  private static String kind(AlarmMember alarm) {
    return alarm.getAlarmValue() == CORRUPT ? "CORRUPT" : alarm.getAlarm().name();
  }

  private List<AlarmMember> listAlarms() {
    AlarmRequest all = AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.GET).build();
    return call("alarm list", () -> maintenance().alarm(all)).getAlarmsList();
  }

  private void deactivate(AlarmMember alarm) {
    AlarmRequest request =
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
            .setMemberID(alarm.getMemberID())
            .setAlarmValue(alarm.getAlarmValue())
            .build();
    call("alarm disarm", () -> maintenance().alarm(request));
  }

  @Override
  public Optional<byte[]> value(String key) {
    return read("read", only(key).setSerializable(true)).getKvsList().stream()
        .map(kv -> kv.getValue().toByteArray())
        .findFirst();
  }

  @Override
  public void forEachBelow(String prefix, BiConsumer<String, byte[]> visitor) {
    listOwn("list of objects", below(prefix).setLimit(250))
        .forEach(kv -> visitor.accept(kv.getKey().toStringUtf8(), kv.getValue().toByteArray()));
  }

  @Override
  public Optional<String> findKey(String suffix) {
    return listOwnKeys("")
        .map(kv -> kv.getKey().toStringUtf8())
        .filter(key -> key.endsWith(suffix))
        .findFirst();
  }

  /** Pages are small, because etcd 3.5 loads the values too (mvcc/kvstore_txn.go). */
  private Stream<KeyValue> listOwnKeys(String prefix) {
    return listOwn("list of keys", below(prefix).setLimit(1000).setKeysOnly(true));
  }

  /** Asks for each page when the stream needs it. */
  private Stream<KeyValue> listOwn(String name, RangeRequest.Builder page) {
    Supplier<RangeResponse> ask =
        () ->
            call(
                name,
                () ->
                    kv().withMaxInboundMessageSize(Integer.MAX_VALUE)
                        .range(page.setSerializable(true).build()));
    return Stream.iterate(
            Optional.of(ask.get()),
            Optional::isPresent,
            last ->
                last.filter(RangeResponse::getMore)
                    .map(answer -> {
                      page.setKey(answer.getKvsList().getLast().getKey().concat(FIRST_KEY));
                      return ask.get();
                    }))
        .flatMap(answer -> answer.orElseThrow().getKvsList().stream());
  }

  @Override
  public KeyHash hash(long revision) {
    HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
    var answer = call("hash", () -> maintenance().hashKV(request));
    return new KeyHash(answer.getCompactRevision(), answer.getHash());
  }

  @Override
  public Map<String, Long> keysBelow(String prefix) {
    return read("list of keys", below(prefix).setKeysOnly(true)).getKvsList().stream()
        .collect(
            Collectors.toMap(
                kv -> kv.getKey().toStringUtf8(), KeyValue::getModRevision, Math::max));
  }

  @Override
  public Map<String, Long> ownKeysBelow(String prefix) {
    return listOwnKeys(prefix)
        .collect(
            Collectors.toMap(
                kv -> kv.getKey().toStringUtf8(), KeyValue::getCreateRevision, Math::max));
  }

  @Override
  public boolean deleteUnchanged(String key, long revision) {
    Compare.Builder unchanged =
        Compare.newBuilder()
            .setKey(bytes(key))
            .setTarget(Compare.CompareTarget.MOD)
            .setResult(Compare.CompareResult.EQUAL)
            .setModRevision(revision);
    TxnRequest request =
        TxnRequest.newBuilder()
            .addCompare(unchanged)
            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(deletion(key)))
            .build();
    return call("delete", () -> kv().txn(request)).getSucceeded();
  }

  @Override
  public String add(URI peerUrl, EtcdMember.Role role, URI... furtherUrls) {
    MemberAddRequest request =
        MemberAddRequest.newBuilder()
            .addPeerURLs(peerUrl.toString())
            .addAllPeerURLs(Stream.of(furtherUrls).map(URI::toString).toList())
            .setIsLearner(role == EtcdMember.Role.LEARNER)
            .build();
    return Long.toHexString(
        call("member add", () -> cluster().memberAdd(request)).getMember().getID());
  }

  @Override
  public void update(String memberId, List<URI> peerUrls) {
    var request = MemberUpdateRequest.newBuilder().setID(Long.parseUnsignedLong(memberId, 16));
    peerUrls.forEach(url -> request.addPeerURLs(url.toString()));
    call("member update", () -> cluster().memberUpdate(request.build()));
  }

  @Override
  public void promote(String memberId) {
    var request = MemberPromoteRequest.newBuilder().setID(Long.parseUnsignedLong(memberId, 16));
    call("member promote", () -> cluster().memberPromote(request.build()));
  }

  @Override
  public void remove(String memberId) {
    var request = MemberRemoveRequest.newBuilder().setID(Long.parseUnsignedLong(memberId, 16));
    call("member remove", () -> cluster().memberRemove(request.build()));
  }

  @Override
  public void close() {
    channel.close();
    way.close();
  }

  private <T> T call(String name, Supplier<Future<T>> call) {
    try {
      return loggedIn(() -> EtcdAnswers.await(way, name, limit, call));
    } catch (EtcdCallException e) {
      if (e.kind() == EtcdCallException.Kind.NO_ANSWER) {
        // Only a new connection shows whether the member is silent.
        channel.renew();
      }
      throw e;
    }
  }

  private RangeResponse read(String name, RangeRequest.Builder range) {
    return call(name, () -> kv().range(range.build()));
  }

  private KVGrpc.KVFutureStub kv() {
    return KVGrpc.newFutureStub(channel());
  }

  private ClusterGrpc.ClusterFutureStub cluster() {
    return ClusterGrpc.newFutureStub(channel());
  }

  private MaintenanceGrpc.MaintenanceFutureStub maintenance() {
    return MaintenanceGrpc.newFutureStub(channel());
  }

  private Channel channel() {
    return login == null ? channel.get() : ClientInterceptors.intercept(channel.get(), login);
  }

  private <T> T loggedIn(Supplier<T> call) {
    return login == null ? call.get() : login.call(way, limit, call);
  }

  private static EtcdMember member(Member member) {
    return new EtcdMember(
        Long.toHexString(member.getID()),
        member.getName(),
        member.getPeerURLsList().stream().map(URI::create).toList(),
        member.getClientURLsList().stream().map(URI::create).toList(),
        role(member.getIsLearner()));
  }

  private static EtcdMember.Role role(boolean learner) {
    return learner ? EtcdMember.Role.LEARNER : EtcdMember.Role.VOTER;
  }

  private static RangeRequest.Builder only(String key) {
    return RangeRequest.newBuilder().setKey(bytes(key));
  }

  private static RangeRequest.Builder below(String prefix) {
    if (prefix.isEmpty()) {
      // etcd takes no empty key (ErrGRPCEmptyKey).
      return RangeRequest.newBuilder().setKey(FIRST_KEY).setRangeEnd(FIRST_KEY);
    }
    byte[] end = prefix.getBytes(UTF_8);
    end[end.length - 1]++; // UTF-8 has no byte 0xff.
    return only(prefix).setRangeEnd(ByteString.copyFrom(end));
  }

  private static DeleteRangeRequest deletion(String key) {
    return DeleteRangeRequest.newBuilder().setKey(bytes(key)).build();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
