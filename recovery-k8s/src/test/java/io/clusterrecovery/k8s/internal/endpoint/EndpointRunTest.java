package io.clusterrecovery.k8s.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Link;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointRunTest {
  @ParameterizedTest
  @CsvSource({
    "TIME_OUT, UNKNOWN, not answered in time, load",
    "CERTIFICATE, NOT_READY, the reason, certificate",
    "UNREADY_SERVER, NOT_READY, the reason, not ready",
    "OTHER, NOT_READY, the reason, passes none"
  })
  void judge_failedTry_keepsItsReason(
      EndpointProbe.Failure kind, Link.State state, String evidence, String cure) {
    Link link =
        EndpointRun.judge(
            "m0", "api:6443", new EndpointProbe.Answer(true, "from m0: the reason", kind));

    assertThat(link.state()).isEqualTo(state);
    assertThat(link.toString()).contains(evidence);
    assertThat(link.cure().orElseThrow()).contains(cure);
  }
}
