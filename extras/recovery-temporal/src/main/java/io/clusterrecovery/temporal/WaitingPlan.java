package io.clusterrecovery.temporal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;

/**
 * A plan that waits for approval, whole.
 *
 * @param fingerprint the digest that an {@link Approval} names
 * @param vouched the claims that an approval must confirm
 * @param details everything that the plan has found, for people
 * @param json the plan for {@link io.clusterrecovery.RunbookPlan#fromJson}; empty if a worker of an
 *     earlier release has made it, or if it has over 500,000 letters
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record WaitingPlan(String fingerprint, List<String> vouched, String details, String json) {

  /** Copies the list. */
  public WaitingPlan {
    vouched = List.copyOf(vouched);
  }

  @Override
  public String toString() {
    return details;
  }
}
