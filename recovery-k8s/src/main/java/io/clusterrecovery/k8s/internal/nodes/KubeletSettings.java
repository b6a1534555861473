package io.clusterrecovery.k8s.internal.nodes;

import com.google.gson.JsonObject;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.JsonDocument;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Asks kubelets for their configuration, through the API server. */
public record KubeletSettings(KubeApi api) {

  /** A restored snapshot remembers leases of dead kubelets; living ones renew every 10 seconds. */
  private static final Duration ALIVE = Duration.ofMinutes(1);

  private static final int MOST_ASKED = 3;

  /**
   * Without its certificate, a kubelet that has asked for one ends each TLS handshake like that.
   */
  private static final String NO_CERTIFICATE_YET = "tls: internal error";

  /**
   * {@return the setting of a kubelet that is alive, if this client may ask and one answers}
   *
   * @param now by the API server's clock
   */
  public Optional<KubeletSetting> ofOneAlive(Instant now) {
    try {
      return alive(now).stream().map(this::of).flatMap(Optional::stream).findFirst();
    } catch (ApiFailure e) {
      // Many clients may not ask; then other signs have to do.
      return Optional.empty();
    }
  }

  private List<String> alive(Instant now) {
    Reply leases = api.get(LeaderLock.NODE_LEASES, "limit", "500");
    return JsonDocument.objects(leases.body(), "items").stream()
        .filter(lease -> renewed(lease).isAfter(now.minus(ALIVE)))
        .sorted(Comparator.comparing(KubeletSettings::renewed).reversed())
        .limit(MOST_ASKED)
        .map(lease -> JsonDocument.name(lease))
        .toList();
  }

  private static Instant renewed(JsonObject lease) {
    return LeaderLock.ofLease(lease).renewed().orElse(Instant.EPOCH);
  }

  private Optional<KubeletSetting> of(String node) {
    try {
      Reply reply = api.get("/api/v1/nodes/" + node + "/proxy/configz");
      String asks = JsonDocument.text(reply.body(), "kubeletconfig", "serverTLSBootstrap");
      return Optional.of(new KubeletSetting(node, asks.equals("true")));
    } catch (ApiFailure e) {
      return e.said().contains(NO_CERTIFICATE_YET)
          ? Optional.of(new KubeletSetting(node, true))
          : Optional.empty();
    }
  }
}
