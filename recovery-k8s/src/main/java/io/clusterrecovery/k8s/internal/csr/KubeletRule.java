package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrKind;
import io.clusterrecovery.k8s.internal.csr.KubeletObservation.Running;
import io.clusterrecovery.k8s.internal.csr.KubeletObservation.Unknown;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The rule that a request is of the kubelet that runs on the host now.
 *
 * <p>A key on the host's disk proves that. Most kubelets keep the key of their first request in
 * memory: after a restart they ask again with another one, and the earlier request stays for ever.
 * What was posted before the running one was started is of no use to anybody but whoever else has
 * that key.
 */
final class KubeletRule {
  /** Times of creation come to the second, cut off. */
  private static final Duration SECOND = Duration.ofSeconds(1);

  private KubeletRule() {}

  static Finding living(CertificateRequest request, Evidence evidence) {
    @Nullable KubeletObservation look = evidence.kubelets().get(request.node());
    if (look == null || request.kind() == CsrKind.OTHER) {
      return Finding.holds("not checked, because no host was given for this node");
    }
    if (look instanceof Unknown unknown) {
      return Finding.waits(unknown.why());
    }
    return living(request, (Running) look);
  }

  private static Finding living(CertificateRequest request, Running kubelet) {
    if (kubelet.has(request.keyDigest())) {
      return Finding.holds("its key is on the host's disk");
    }
    if (request.kind() == CsrKind.CLIENT && kubelet.requestKey().isPresent()) {
      return Finding.broken(
          "its key is not the key that the kubelet on the host has stored for its request");
    }
    String times =
        "it was created at %s, and the kubelet on the host was started at %s"
            .formatted(request.created(), kubelet.started().truncatedTo(ChronoUnit.SECONDS));
    return Finding.that(request.created().plus(SECOND).isAfter(kubelet.started()), times);
  }
}
