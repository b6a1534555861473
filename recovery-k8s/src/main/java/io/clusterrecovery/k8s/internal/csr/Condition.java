package io.clusterrecovery.k8s.internal.csr;

import io.clusterrecovery.k8s.internal.api.PrintableText;
import java.time.Instant;

/**
 * A decision about a request.
 *
 * @param time when, by the API server's clock, which writes it down to the second
 */
record Condition(String type, String reason, String message, Instant time) {
  static final String APPROVED = "Approved";
  static final String DENIED = "Denied";
  static final String FAILED = "Failed";

  /** {@return this with its words cut to what is shown} */
  Condition abridged() {
    return new Condition(type, reason, PrintableText.text(message), time);
  }
}
