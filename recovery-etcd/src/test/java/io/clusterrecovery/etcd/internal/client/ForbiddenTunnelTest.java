package io.clusterrecovery.etcd.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.FakeHost;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The real client of etcd, through a host that forbids one tunnel. Nothing listens anywhere. */
class ForbiddenTunnelTest {
  private final FakeHost host = FakeHost.named("one").forbidsTunnel("192.0.2.2", 2379);

  @AfterEach
  void closeHost() {
    host.close();
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.1, ETCD_UNREACHABLE", "192.0.2.2, TUNNEL_REFUSED"})
  void listedBy_noAnswer_tellsSilentFromForbidden(String address, Code code) {
    assertThatThrownBy(() -> EtcdMember.listedBy(etcdAt(address)))
        .isInstanceOfSatisfying(RefusedException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @Test
  void snapshot_forbidden_isRefused() {
    EtcdEndpoints etcd = EtcdEndpoints.of(etcdAt("192.0.2.2"));
    try (EtcdClient client = etcd.connect(etcd.first())) {
      assertThatThrownBy(() -> client.snapshot(Duration.ofSeconds(30)))
          .hasMessageContaining("TUNNEL_REFUSED");
    }
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.2, 1", "192.0.2.3, 0", "two.test, 0"})
  void probeTunnels_etcdIsDown_refusesOnlyTheForbiddenMember(String address, int refusals) {
    assertThat(expander(etcdAt("192.0.2.1"), address).probeTunnels()).hasSize(refusals);
  }

  @Test
  void plan_onlyTheNewMemberIsForbidden_isRefused() {
    EtcdEndpoints living = EtcdEndpoints.of(new FakeEtcd(new FakeClock()).cluster());
    EtcdCluster tunnelled =
        new EtcdEndpoints(
                living.urls(),
                living.connector(),
                living.user(),
                living.tunnels(),
                Optional.of(host),
                Optional.empty())
            .asCluster(List.of(new RecordingHost("host-one")));

    assertThat(expander(tunnelled, "192.0.2.2").plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.TUNNEL_REFUSED);
  }

  @Test
  void open_peerConnection_tellsSilentFromForbidden() {
    assertThat(
            PeerConnection.open(host, URI.create("https://192.0.2.2:2379"), any -> true)
                .forbidden())
        .isPresent();
    assertThat(
            PeerConnection.open(host, URI.create("https://192.0.2.2:2380"), any -> true)
                .forbidden())
        .isEmpty();
  }

  private EtcdCluster etcdAt(String address) {
    return EtcdCluster.at(address).through(host).build();
  }

  private static MemberExpander expander(EtcdCluster etcd, String address) {
    return MemberExpander.on(etcd)
        .add("two", URI.create("http://" + address + ":2380"), new RecordingHost("two"))
        .starter((member, run, plan) -> cluster -> {})
        .build();
  }
}
