package io.clusterrecovery.etcd.internal.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.internal.host.EtcdLog;
import io.clusterrecovery.etcd.internal.host.ListeningPorts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TakenPortTest {
  @ParameterizedTest
  @CsvSource({
    "STOPPED, 2379, true",
    "STOPPED, 2380, true",
    "FENCED, 2381, true",
    "STOPPED, 2382, true",
    "STOPPED, 443, false",
    "STARTED, 2379, false",
    "STARTED, 2381, true"
  })
  void ofStart_table(ServiceState.Supervision supervision, int port, boolean refused) {
    Map<String, String> settings =
        Map.of(
            "listen-client-urls",
            "unix://socket:0,https://10.0.0.1:2379",
            "listen-peer-urls",
            "https://10.0.0.1:2380",
            "listen-metrics-urls",
            "http://127.0.0.1:2381",
            "listen-client-http-urls",
            "https://10.0.0.1:2382",
            "advertise-client-urls",
            "https://10.0.0.1:443");
    ServiceState state =
        new ServiceState(supervision, "", 0, EtcdLog.EMPTY, ServiceState.Controls.NONE, List.of());

    assertThat(
            TakenPort.ofStart("a", settings, new ListeningPorts(Set.of(port), Map.of()), state)
                .isPresent())
        .isEqualTo(refused);
  }

  @Test
  void refusal_searchWasKilled_doesNotCallThePortsFree() {
    RemoteHost host = mock(RemoteHost.class);
    when(host.run(any())).thenReturn(new CommandResult(137, "", "", Duration.ZERO));
    ServiceState stopped =
        new ServiceState(
            ServiceState.Supervision.STOPPED,
            "",
            0,
            EtcdLog.EMPTY,
            ServiceState.Controls.NONE,
            List.of());

    assertThat(TakenPort.refusal(host, mock(EtcdService.class), () -> stopped))
        .map(Refusal::code)
        .hasValue(Code.COMMAND_FAILED);
  }
}
