package io.clusterrecovery.etcd.internal.components;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.host.LogLine;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerRejectionsTest {
  @ParameterizedTest
  @CsvSource({
    "5, peer, tls: 10.0.0.9 does not match any of DNSNames, true",
    "-5, peer, tls: 10.0.0.9 does not match any of DNSNames, false",
    "5, client, tls: bad certificate, false",
    "5, peer, EOF, false"
  })
  void newest_rejectedConnection_countsOnlyARecentOneOfAPeer(
      int second, String port, String error, boolean counts) {
    LogLine line =
        new LogLine(
            Instant.ofEpochSecond(second),
            "{\"msg\":\"rejected connection on %s endpoint\",\"error\":\"%s\"}"
                .formatted(port, error));

    assertThat(PeerRejections.newest(List.of(line), Instant.EPOCH).isPresent()).isEqualTo(counts);
  }
}
