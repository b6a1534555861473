package io.clusterrecovery.k8s.internal.csr;

import com.google.gson.JsonObject;
import io.clusterrecovery.internal.shared.net.IpAddresses;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.nodes.LeaderLock;
import io.clusterrecovery.k8s.internal.nodes.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A Node whose kubelet has reported lately, which it can do only with a client certificate.
 * Kubernetes deletes issued requests after an hour, so this may be the only sign of them.
 *
 * @param created by the API server's clock
 * @param reported when its kubelet has reported last
 * @param readySince when it has become Ready, if it is
 * @param addresses its InternalIPs
 * @param settled whether it is so old that its kubelet has asked for a serving certificate, if it
 *     ever does
 */
record LivingNode(
    Instant created,
    Instant reported,
    Optional<Instant> readySince,
    List<String> addresses,
    boolean settled) {
  /** A kubelet renews its lease every 10 s. */
  static final Duration SILENCE = Duration.ofMinutes(1);

  /** A kubelet asks within seconds after it has registered. */
  private static final Duration SETTLING = Duration.ofMinutes(2);

  /**
   * {@return the node, if it lives}
   *
   * @param now by the API server's clock
   */
  static Optional<LivingNode> read(KubeApi api, JsonObject node, Instant now) {
    NodeState state = NodeState.of(node);
    Instant created = JsonDocument.created(node);
    Optional<Instant> renewed =
        ApiFailure.ifAllowed(() -> LeaderLock.renewedByNode(api, state.name()))
            .flatMap(time -> time);
    Optional<Instant> readySince =
        state.isReady()
            ? JsonDocument.time(JsonDocument.condition(node, "Ready"), "lastTransitionTime")
            : Optional.empty();
    return renewed
        .or(state::heartbeat)
        .filter(reported -> reported.isAfter(now.minus(SILENCE)))
        .map(reported ->
            new LivingNode(
                created,
                reported,
                readySince,
                state.internalIps(),
                created.isBefore(now.minus(SETTLING))));
  }

  /**
   * {@return whether this is the expected node, and not a Node that a restore has brought back}
   *
   * @param since the start of the recovery
   */
  boolean is(ExpectedNode expected, Instant since) {
    return !created.isBefore(since) && reportsFrom(expected, since);
  }

  /** {@return whether the kubelet has reported from the expected address after that time} */
  boolean reportsFrom(ExpectedNode expected, Instant time) {
    return reported.isAfter(time)
        && addresses.stream()
            .flatMap(address -> IpAddresses.parse(address).stream())
            .anyMatch(expected::hasAddress);
  }

  /**
   * {@return whether a kubelet that started at that time has asked for a serving certificate, if it
   * ever does}
   */
  boolean hasSettledSince(Instant start) {
    return start.plus(SETTLING).isBefore(reported);
  }
}
