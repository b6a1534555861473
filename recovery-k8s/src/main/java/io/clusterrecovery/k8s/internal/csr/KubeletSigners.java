package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.CsrKind;
import java.util.Map;
import java.util.Set;

/**
 * The signers of kubelets' certificates, and what a request asks for where it names none.
 *
 * <p>Their names are those of {@code k8s.io/api/certificates/v1}.
 */
final class KubeletSigners {
  private static final Map<CsrKind, String> NAMES =
      Map.of(
          CsrKind.CLIENT, "kubernetes.io/kube-apiserver-client-kubelet",
          CsrKind.SERVING, "kubernetes.io/kubelet-serving");

  private KubeletSigners() {}

  /** {@return the name of the signer, "" for what kubelets do not ask for} */
  static String of(CsrKind kind) {
    return NAMES.getOrDefault(kind, "");
  }

  static CsrKind kindOf(String signer) {
    return NAMES.entrySet().stream()
        .filter(named -> named.getValue().equals(signer))
        .map(Map.Entry::getKey)
        .findAny()
        .orElse(CsrKind.OTHER);
  }

  /**
   * Without the name of a signer, usages, subject and names tell, as they later told Kubernetes.
   */
  static CsrKind kindOf(Set<String> usages, RequestContent content) {
    boolean node =
        content instanceof RequestContent.Pkcs10 p
            && p.organizations().contains("system:nodes")
            && p.commonNames().stream().anyMatch(cn -> !CertificateRequest.nodeOf(cn).isEmpty());
    if (!node) {
      return CsrKind.OTHER;
    }
    boolean serving = usages.contains("server auth");
    boolean client = usages.contains("client auth");
    if (serving && client) {
      return ((RequestContent.Pkcs10) content).names().isEmpty() ? CsrKind.CLIENT : CsrKind.SERVING;
    }
    return serving ? CsrKind.SERVING : client ? CsrKind.CLIENT : CsrKind.OTHER;
  }
}
