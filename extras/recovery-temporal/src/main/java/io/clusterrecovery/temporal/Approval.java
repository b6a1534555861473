package io.clusterrecovery.temporal;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * A person's consent to one plan.
 *
 * @param fingerprint the digest of the plan that the person has read
 * @param by who approves it, for the report and the journal
 * @param confirmed all that the plan has as {@linkplain ClusterStatus#vouched() vouched}, word for
 *     word
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Approval(String fingerprint, String by, List<String> confirmed) {

  /** Copies the list. */
  public Approval {
    requireNonNull(fingerprint, "fingerprint");
    requireNonNull(by, "by");
    confirmed = List.copyOf(confirmed);
  }
}
