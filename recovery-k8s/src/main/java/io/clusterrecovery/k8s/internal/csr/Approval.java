package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.RunId;
import io.clusterrecovery.k8s.internal.api.PrintableText;

/** The mark that tells this run's approvals from others. */
public record Approval(RunId run) {
  static final String REASON = "ControlPlaneRecovery";
  public static final String BY_THIS_RUN = "approved by this run";
  public static final String BY_AN_EARLIER_RUN = "approved by an earlier run";

  String message(CertificateRequest request) {
    return "%s request of the expected node %s; every rule holds; run %s"
        .formatted(request.kind(), request.node(), run.value());
  }

  boolean ours(Condition approved) {
    return approved.reason().equals(REASON) && approved.message().endsWith(" run " + run.value());
  }

  String words(Condition approved) {
    if (ours(approved)) {
      return BY_THIS_RUN;
    }
    String who = PrintableText.text(approved.reason() + ": " + approved.message());
    return approved.reason().equals(REASON)
        ? BY_AN_EARLIER_RUN
        : "approved by somebody else (" + who + ")";
  }
}
