package io.clusterrecovery.k8s.internal.csr;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The state of the kubelet on a host. */
sealed interface KubeletObservation {

  /**
   * {@return whether the request's key is on the disk of its node's host} Then its certificate is
   * of use to that host alone, whoever has posted the request.
   */
  static boolean hasKeyOf(CertificateRequest request, Map<String, KubeletObservation> looks) {
    return looks.get(request.node()) instanceof Running kubelet && kubelet.has(request.keyDigest());
  }

  /** It can't be said yet. */
  record Unknown(String why) implements KubeletObservation {}

  /**
   * One kubelet runs there.
   *
   * @param started the earliest time at which it can have been started, by the API server's clock
   * @param keys the digests of the public keys to the private ones on its disk, by file name
   * @param asksForServing whether it asks for its serving certificate, if that can be seen
   * @param lacksCertificate whether it can be given its first client certificate
   * @param expired whether its client certificate has expired, and can be replaced
   */
  record Running(
      Instant started,
      Map<String, String> keys,
      Optional<Boolean> asksForServing,
      boolean lacksCertificate,
      boolean expired)
      implements KubeletObservation {
    private static final String FOR_ITS_REQUEST = "kubelet-client.key.tmp";
    private static final String MADE_FOR_IT = "kubelet-client-recovery.key";
    private static final String IN_USE = "kubelet-client-current.pem";

    public Running {
      keys = Map.copyOf(keys);
    }

    /** {@return whether the private key to that public one is on its disk} */
    boolean has(String keyDigest) {
      return keys.containsValue(keyDigest);
    }

    /**
     * {@return the key that it keeps for its client request, where it keeps one on disk} Only
     * kubelets that do not rotate their certificates do.
     */
    Optional<String> requestKey() {
      return Optional.ofNullable(keys.get(FOR_ITS_REQUEST));
    }

    /** {@return whether the SDK has made that key there, and its certificate is not there yet} */
    boolean awaitsCertificateFor(String keyDigest) {
      return keyDigest.equals(keys.get(MADE_FOR_IT));
    }

    /** {@return whether its client certificate is the one for that key} */
    boolean uses(String keyDigest) {
      return keyDigest.equals(keys.get(IN_USE));
    }
  }
}
