package io.clusterrecovery.k8s.internal.csr;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.k8s.RuleVerdict;
import io.clusterrecovery.k8s.internal.nodes.NodeState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadmissionRulesTest {
  private static final CertificateRequest REQUEST = RequestFixture.client("w1").request();

  /**
   * No lease: the Node was deleted. The second column names the host's file with the request's key.
   */
  @ParameterizedTest
  @CsvSource({
    "STALE, no host, HOLDS, HOLDS",
    ", no host, BROKEN, HOLDS",
    "FRESH, no host, BROKEN, HOLDS",
    "MISSING, no host, BROKEN, HOLDS",
    "LOOKS_STALE, no host, WAITS, HOLDS",
    "LOOKS_STALE, kubelet-client.key.tmp, HOLDS, HOLDS",
    "LOOKS_STALE, kubelet-client-current.pem, WAITS, BROKEN",
    "STALE, no answer, HOLDS, WAITS"
  })
  void verdicts_pendingClientRequest_byLeaseAndHost(
      ExistingNode.@Nullable Lease now,
      String host,
      RuleVerdict.Result lease,
      RuleVerdict.Result key) {
    Optional<KubeletObservation> kubelet =
        switch (host) {
          case "no host" -> Optional.empty();
          case "no answer" -> Optional.of(new KubeletObservation.Unknown(host));
          default ->
              Optional.of(
                  new KubeletObservation.Running(
                      Instant.EPOCH,
                      Map.of(host, REQUEST.keyDigest()),
                      Optional.empty(),
                      false,
                      true));
        };
    ReadmissionRules rules =
        new ReadmissionRules(
            node(ExistingNode.Lease.STALE),
            Map.of(),
            Optional.ofNullable(now).map(ReadmissionRulesTest::node),
            kubelet);

    assertThat(rules.verdicts(REQUEST))
        .extracting(RuleVerdict::result)
        .containsExactly(lease, key, RuleVerdict.Result.HOLDS);
  }

  private static ExistingNode node(ExistingNode.Lease lease) {
    NodeState state =
        new NodeState("w1", false, "Unknown", "", Optional.empty(), "", List.of(), "");
    return new ExistingNode(state, List.of(), false, Optional.empty(), lease);
  }
}
