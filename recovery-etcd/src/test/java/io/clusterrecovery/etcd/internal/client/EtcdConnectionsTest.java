package io.clusterrecovery.etcd.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.testkit.FakeClock;
import java.net.URI;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class EtcdConnectionsTest {
  private static final URI ONE = FakeEtcd.ONE;
  private final EtcdCallException silence = EtcdCallException.noAnswer(ONE, "call", "no answer");

  private final FakeEtcd etcd = new FakeEtcd(new FakeClock());
  private final EtcdConnections connections = new EtcdConnections(EtcdEndpoints.of(etcd.cluster()));
  private final EtcdClient old = connections.call(ONE, client -> client);

  @Test
  void read_oldConnectionIsBroken_aNewOneAnswers() {
    assertThat(connections.read(ONE, failingOnOld(silence))).isNotSameAs(old);
    assertThat(etcd.open).hasValue(1);
  }

  @Test
  void read_memberIsSilent_failsAfterOneNewConnection() {
    etcd.silence("one");

    assertThatThrownBy(() -> connections.read(ONE, EtcdClient::status))
        .isInstanceOf(EtcdCallException.class);
    assertThat(etcd.connections).hasSize(2);
    assertThat(etcd.open).hasValue(0);
  }

  @Test
  void call_answerIsLost_isNotRepeated() {
    assertThatThrownBy(() -> connections.call(ONE, failingOnOld(silence))).isSameAs(silence);
    assertThat(etcd.open).hasValue(0);
  }

  @Test
  void call_etcdRefuses_keepsTheConnection() {
    EtcdCallException refusal =
        EtcdCallException.refused(ONE, "member add", "etcdserver: unhealthy cluster");

    assertThatThrownBy(() -> connections.call(ONE, failingOnOld(refusal))).isSameAs(refusal);
    assertThat(connections.call(ONE, Function.identity())).isSameAs(old);
  }

  @Test
  void close_whileOneIsInUse_leavesNoneOpenAfterItsCall() {
    connections.call(
        ONE,
        client -> {
          assertThat(connections.call(ONE, Function.identity())).isNotSameAs(client);
          connections.close();
          assertThat(etcd.open).hasValue(1);
          return client.status();
        });

    assertThat(etcd.open).hasValue(0);
  }

  private Function<EtcdClient, EtcdClient> failingOnOld(EtcdCallException failure) {
    return client -> {
      if (client.equals(old)) {
        throw failure;
      }
      return client;
    };
  }
}
