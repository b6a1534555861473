package io.clusterrecovery.etcd.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.health.EtcdLog;
import io.clusterrecovery.etcd.internal.health.ServiceState;
import io.clusterrecovery.etcd.internal.host.HostAnswers;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostCausesTest {
  @ParameterizedTest
  @CsvSource({
    "free=65535, has 63 MiB free",
    "no_inodes=yes, has no free inodes",
    "read_only=yes, is read-only"
  })
  void disk_thatTakesNoNewLog_isACause(String printed, String evidence) {
    assertThat(on(printed).disk().orElseThrow().evidence()).contains(evidence);
  }

  @ParameterizedTest
  @ValueSource(strings = {"free=65536", "free=", "free=-"})
  void disk_withRoomOrUnknown_isNone(String printed) {
    assertThat(on(printed).disk()).isEmpty();
  }

  @Test
  void takenPort_etcdItself_doesNotCount() {
    assertThat(on("listener=2379 7 etcd").takenPort()).isEmpty();
    assertThat(
            on("listener=2379 7 etcd\nlistener=2380 8 nginx").takenPort().orElseThrow().commands())
        .containsExactly(new HostCommand("a", List.of("kill", "8")));
  }

  @Test
  void slowDisk_fewerThanFiveWritesInFiveMinutes_isNone() {
    EtcdLog log =
        EtcdLog.parse(
            IntStream.range(0, 5)
                .mapToObj(i -> (1000 + 10 * i) + ".0 a etcd[7]: {\"msg\":\"slow fdatasync\"}")
                .toList());
    ServiceState service =
        new ServiceState(
            ServiceState.Supervision.STARTED, "", 0, log, ServiceState.Controls.NONE, List.of());

    assertThat(
            new HostCauses("a", new HostAnswers("now=1299"), service).slowDisk().map(Cause::kind))
        .hasValue(Cause.Kind.SLOW_DISK);
    assertThat(new HostCauses("a", new HostAnswers("now=1301"), service).slowDisk()).isEmpty();
  }

  private static HostCauses on(String printed) {
    return new HostCauses("a", new HostAnswers("mount=/\n" + printed), ServiceState.UNKNOWN);
  }
}
