package io.clusterrecovery.k8s.internal.csr;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.k8s.RuleVerdict.Result;
import io.clusterrecovery.k8s.internal.csr.KubeletObservation.Running;
import io.clusterrecovery.k8s.internal.csr.KubeletObservation.Unknown;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeletRuleTest {
  private static final String NODE = "master-3";
  private static final Instant POSTED = FakeClock.START;
  private static final CertificateRequest CLIENT = RequestFixture.client(NODE).request();

  @Test
  void living_noHostGiven_holds() {
    assertThat(result(CLIENT, Map.of())).isEqualTo(Result.HOLDS);
  }

  @Test
  void living_hostCannotTell_waits() {
    assertThat(result(CLIENT, Map.of(NODE, new Unknown("?")))).isEqualTo(Result.WAITS);
  }

  /** The kubelet was started so many milliseconds after the request was posted. */
  @ParameterizedTest
  @CsvSource({
    "-60000, ,                           ,        HOLDS",
    "999,    ,                           ,        HOLDS",
    "1000,   ,                           ,        BROKEN",
    "60000,  ,                           ,        BROKEN",
    "60000,  kubelet-client-current.pem, its own, HOLDS",
    "-1000,  kubelet-client.key.tmp,     its own, HOLDS",
    "60000,  kubelet-client.key.tmp,     its own, HOLDS",
    "-1000,  kubelet-client.key.tmp,     another, BROKEN",
    "60000,  kubelet-client.key.tmp,     another, BROKEN"
  })
  void living_clientRequest_goesByTheKeyOnDiskOrElseByTheKubeletsStart(
      long started, String file, String key, Result result) {
    Map<String, String> keys =
        file == null ? Map.of() : Map.of(file, key.replace("its own", CLIENT.keyDigest()));
    Running kubelet = new Running(POSTED.plusMillis(started), keys, Optional.empty(), false, false);

    assertThat(result(CLIENT, Map.of(NODE, kubelet))).isEqualTo(result);
  }

  @Test
  void living_servingRequest_doesNotNeedTheKeyOfTheClientRequest() {
    CertificateRequest serving = RequestFixture.serving(NODE, "10.0.1.13").request();
    Running kubelet =
        new Running(
            POSTED.minusSeconds(1),
            Map.of("kubelet-client.key.tmp", "another"),
            Optional.empty(),
            false,
            false);
    assertThat(result(serving, Map.of(NODE, kubelet))).isEqualTo(Result.HOLDS);
  }

  private static Result result(
      CertificateRequest request, Map<String, KubeletObservation> kubelets) {
    Evidence evidence =
        new Evidence(
            Map.of(), RequesterRule.bootstrapTokens(), POSTED, Set.of(), Map.of(), kubelets);
    return KubeletRule.living(request, evidence).result();
  }
}
