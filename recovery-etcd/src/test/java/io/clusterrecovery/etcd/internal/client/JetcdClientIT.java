package io.clusterrecovery.etcd.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.ApiServerLease;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdProcess;
import io.clusterrecovery.etcd.EtcdStore;
import io.clusterrecovery.etcd.internal.client.EtcdCallException.Kind;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** jetcd against a real etcd, and against other servers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JetcdClientIT {
  private static final Duration LIMIT = Duration.ofSeconds(1);
  private static final Duration SLACK = Duration.ofSeconds(2);

  private EtcdProcess etcd;

  @BeforeAll
  void start(@TempDir Path folder) throws Exception {
    etcd = EtcdProcess.start(folder);
  }

  @AfterAll
  void stop() throws Exception {
    etcd.close();
  }

  @Test
  void calls_toARealEtcd_answer() throws Exception {
    try (EtcdClient client = connect(etcd.endpoint())) {
      client.linearizableRead();
      client.writeTest("io.clusterrecovery/test");
      assertThat(client.status().version()).isEqualTo("3.7.4");
      assertThat(client.status().seesLeader()).isTrue();
      EtcdMember own = client.members().get(0);
      assertThat(own.name()).isEqualTo("m0");
      assertThat(own.id()).isEqualTo(client.status().memberId());
    }
    assertThat(etcd.etcdctl("get", "--prefix", "", "--keys-only")).isBlank();
  }

  @Test
  void client_ofAClusterFromJetcdsBuilder_logsInAtTheFirstEndpointThatAnswers(@TempDir Path folder)
      throws Exception {
    try (EtcdProcess own = EtcdProcess.start(folder)) {
      own.etcdctl("put", "key", "value");
      own.etcdctl("user", "add", "root:test");
      own.etcdctl("user", "grant-role", "root", "root");
      own.etcdctl("auth", "enable");
      URI closed = URI.create("http://127.0.0.1:" + EtcdProcess.freePort());
      ClientBuilder jetcd =
          Client.builder()
              .endpoints(closed, own.endpoint())
              .user(ByteSequence.from("root", UTF_8))
              .password(ByteSequence.from("test", UTF_8));

      try (Client client = EtcdCluster.from(jetcd).build().client()) {
        assertThat(client.getKVClient().get(ByteSequence.from("key", UTF_8)).join().getKvs())
            .extracting(found -> found.getValue().toString(UTF_8))
            .containsExactly("value");
      }
      assertThatThrownBy(EtcdCluster.at(closed).build()::client)
          .hasFieldOrPropertyWithValue("code", Code.ETCD_UNREACHABLE);
    }
  }

  @Test
  void client_answerAboveGrpcsUsualLimit_isRead() {
    try (Client client = EtcdCluster.at(etcd.endpoint()).build().client()) {
      for (int i = 0; i < 5; i++) {
        client
            .getKVClient()
            .put(ByteSequence.from("/large/" + i, UTF_8), ByteSequence.from(new byte[1_000_000]))
            .join();
      }
      GetOption all = GetOption.builder().isPrefix(true).build();

      assertThat(client.getKVClient().get(ByteSequence.from("/large/", UTF_8), all).join().getKvs())
          .hasSize(5);
    }
  }

  @Test
  void store_ofARealEtcd_showsWhatTheApiDoesNot() throws Exception {
    EtcdStore store = EtcdStore.of(EtcdCluster.at(etcd.endpoint()).build());
    etcd.etcdctl("put", "/registry/masterleases/10.0.0.11", "old");
    etcd.etcdctl("put", "/kubernetes.io/masterleases/10.0.0.12", "old");
    etcd.etcdctl("put", "/registry/masterleasesother", "not one");
    assertThat(store.apiServers())
        .extracting(ApiServerLease::address)
        .containsExactly("10.0.0.11", "10.0.0.12");
    assertThat(store.alarms()).isEmpty();
    try (EtcdClient client = connect(etcd.endpoint())) {
      assertThat(client.keysBelow("")).hasSize(3);
    }
    ApiServerLease first = store.apiServers().get(0);
    assertThat(store.revision()).isGreaterThan(first.version());
    etcd.etcdctl("put", first.key(), "renewed");
    assertThat(store.forget(first)).isFalse();
    assertThat(store.apiServers()).hasSize(2).doesNotContain(first);
    store.apiServers().forEach(lease -> assertThat(store.forget(lease)).isTrue());
    assertThat(store.apiServers()).isEmpty();
    etcd.etcdctl("del", "/registry/masterleasesother");
  }

  @Test
  void findKey_behindSeveralPages_findsIt() throws Exception {
    try (Client writer = Client.builder().endpoints(etcd.endpoint()).build();
        EtcdClient client = connect(etcd.endpoint())) {
      for (int batch = 0; batch < 25; batch++) {
        Op[] puts =
            IntStream.range(batch * 100, batch * 100 + 100)
                .mapToObj(i -> ByteSequence.from("/paged/%04d".formatted(i), UTF_8))
                .map(key -> Op.put(key, key, PutOption.DEFAULT))
                .toArray(Op[]::new);
        writer.getKVClient().txn().Then(puts).commit().get();
      }

      for (String last : List.of("/0999", "/1000", "/2499")) {
        assertThat(client.findKey(last)).contains("/paged" + last);
      }
      assertThat(client.findKey("/2500")).isEmpty();
    } finally {
      etcd.etcdctl("del", "--prefix", "/paged/");
    }
  }

  @Test
  void alarms_corruptAndNoSpace_areNamedAndDisarmedApart(@TempDir Path folder) throws Exception {
    try (EtcdProcess own = EtcdProcess.start(folder);
        EtcdClient client = connect(own.endpoint()).withLimit(Duration.ofSeconds(20));
        EtcdChannel channel = new EtcdChannel(EndpointRoute.direct(own.endpoint()), null, LIMIT)) {
      for (int type : List.of(AlarmType.NOSPACE_VALUE, JetcdClient.CORRUPT)) {
        var raise =
            AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.ACTIVATE)
                .setMemberID(0xab)
                .setAlarmValue(type);
        MaintenanceGrpc.newBlockingStub(channel.get()).alarm(raise.build());
      }

      assertThat(client.alarms())
          .containsExactlyInAnyOrder("NOSPACE of member ab", "CORRUPT of member ab");
      assertThat(own.etcdctl("alarm", "list")).contains("CORRUPT");
      client.disarmNoSpace();
      client.disarm("cd");
      assertThat(client.alarms()).containsExactly("CORRUPT of member ab");
      client.disarm("ab");
      assertThat(client.alarms()).isEmpty();
    }
  }

  @Test
  void writtenSince_compactedRevision_isRefused() throws Exception {
    try (EtcdClient client = connect(etcd.endpoint())) {
      client.writeTest("compacted");
      etcd.etcdctl("compact", Long.toString(client.status().revision()));

      EtcdCallException failure = failure(() -> client.writtenSince(1));

      assertThat(failure.kind()).isEqualTo(Kind.REFUSED);
      assertThat(failure).hasMessageContaining("has been compacted");
    }
  }

  @Test
  void status_afterACallWithoutAnswer_connectsAgain() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        EtcdClient client = connect(URI.create("http://127.0.0.1:" + silent.getLocalPort()))) {
      silent.setSoTimeout(10_000);
      assertThat(failure(client::members).kind()).isEqualTo(Kind.NO_ANSWER);
      assertThat(failure(client::status).kind()).isEqualTo(Kind.NO_ANSWER);

      try (var first = silent.accept();
          var second = silent.accept()) {
        assertThat(second.getPort()).isNotEqualTo(first.getPort());
      }
    }
  }

  @Test
  void store_nobodyThere_isRefusedWithItsEndpoint() {
    URI nobody = URI.create("http://127.0.0.1:" + EtcdProcess.freePort());
    EtcdStore store = EtcdStore.of(EtcdCluster.at(nobody).build());
    RefusedException refused = catchThrowableOfType(RefusedException.class, store::alarms);
    assertThat(refused.code()).isEqualTo(Code.ETCD_UNREACHABLE);
    assertThat(refused).hasMessageContaining(nobody.toString());
  }

  @Test
  void members_throughTheGrpcProxy_isRefusedAsThat(@TempDir Path folder) throws Exception {
    try (EtcdProcess proxy = etcd.startProxy(folder);
        EtcdClient client = connect(proxy.endpoint())) {
      RefusedException refused = catchThrowableOfType(RefusedException.class, client::members);

      assertThat(refused.code()).isEqualTo(Code.ETCD_CONFIG_UNSUPPORTED);
      assertThat(refused).hasMessageContaining("gRPC proxy");
    }
  }

  @Test
  void learner_addedTwice_isRefusedAndRemovedById() {
    URI peer = URI.create("http://127.0.0.1:1");
    try (EtcdClient client = connect(etcd.endpoint())) {
      String id = client.add(peer, EtcdMember.Role.LEARNER);

      assertThat(client.members())
          .filteredOn(m -> !m.votes())
          .extracting(EtcdMember::id)
          .containsExactly(id);
      assertThat(failure(() -> client.add(peer, EtcdMember.Role.LEARNER)).kind())
          .isEqualTo(Kind.REFUSED);
      EtcdCallException early = failure(() -> client.promote(id));
      assertThat(early.kind()).isEqualTo(Kind.REFUSED);
      assertThat(early.says("in sync with leader")).isTrue();
      client.remove(id);
      assertThat(client.members()).hasSize(1);
    }
  }

  @Test
  void everyCall_nothingListens_failsAtOnce() {
    everyCallFails(URI.create("http://127.0.0.1:" + EtcdProcess.freePort()), Duration.ZERO);
  }

  @Test
  void everyCall_toWhatNeverAnswers_endsAtItsLimit() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      everyCallFails(URI.create("http://127.0.0.1:" + silent.getLocalPort()), LIMIT);
    }
  }

  @Test
  void close_afterCalls_leavesNoThreads() throws Exception {
    for (int i = 0; i < 5; i++) {
      try (EtcdClient client = connect(etcd.endpoint())) {
        client.status();
        client.linearizableRead();
      }
    }
    long end = System.nanoTime() + Duration.ofSeconds(10).toNanos();
    List<String> left = threadsOfGrpc();
    while (!left.isEmpty() && System.nanoTime() < end) {
      Thread.onSpinWait();
      left = threadsOfGrpc();
    }
    assertThat(left).isEmpty();
  }

  private static void everyCallFails(URI endpoint, Duration limit) {
    List<Consumer<EtcdClient>> calls =
        List.of(
            EtcdClient::status,
            EtcdClient::members,
            EtcdClient::linearizableRead,
            c -> c.writeTest("k"),
            c -> c.promote("1"));
    for (Consumer<EtcdClient> call : calls) {
      long start = System.nanoTime();
      try (EtcdClient client = connect(endpoint)) {
        EtcdCallException failure = failure(() -> call.accept(client));
        assertThat(failure.kind()).as(failure.toString()).isEqualTo(Kind.NO_ANSWER);
      }
      assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(limit.plus(SLACK));
    }
  }

  private static List<String> threadsOfGrpc() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("grpc-"))
        .toList();
  }

  private static EtcdCallException failure(Runnable call) {
    EtcdCallException failure = catchThrowableOfType(EtcdCallException.class, call::run);
    assertThat(failure).isNotNull();
    return failure;
  }

  private static EtcdClient connect(URI endpoint) {
    return JetcdClient.connect(EndpointRoute.direct(endpoint), null, null, LIMIT);
  }

  @Test
  void calls_withAUser_workWhileAuthenticationIsSwitchedOnAndOff(@TempDir Path folder)
      throws Exception {
    try (EtcdProcess own = EtcdProcess.start(folder);
        EtcdClient client =
            EtcdEndpoints.of(EtcdCluster.at(own.endpoint()).user("root", Secret.of("test")).build())
                .connect(own.endpoint())) {
      client.writeTest("before");
      own.etcdctl("user", "add", "root:test");
      own.etcdctl("user", "grant-role", "root", "root");
      own.etcdctl("auth", "enable");
      client.writeTest("with-token");
      assertThat(client.hash(client.status().revision())).isEqualTo(client.hash(0));
      own.etcdctl("--user=root:test", "auth", "disable");
      own.etcdctl("auth", "enable");

      assertThat(client.writtenSince(1)).containsExactly("before", "with-token");
    }
  }
}
