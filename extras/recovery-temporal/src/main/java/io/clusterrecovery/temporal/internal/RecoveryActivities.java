package io.clusterrecovery.temporal.internal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.clusterrecovery.temporal.Approval;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A worker's activities outside Temporal. Its names are stored by Temporal, so they never change.
 * Options are null if an earlier release has asked.
 */
@ActivityInterface
public interface RecoveryActivities {

  /**
   * A plan for a person.
   *
   * @param begun whether the cluster's journal has an unfinished run whose approval still counts
   * @param details null from a worker of an earlier release
   * @param json null from such a worker, or if it is too long
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Planned(
      boolean begun,
      String text,
      String fingerprint,
      List<String> vouched,
      @Nullable String details,
      @Nullable String json) {}

  @ActivityMethod(name = "identify")
  String identify(String cluster, @Nullable List<String> options);

  @ActivityMethod(name = "plan")
  Planned plan(String cluster, @Nullable List<String> options);

  /**
   * Recovers the cluster, or goes on where an earlier attempt has ended.
   *
   * @param approval null for a run that has begun
   * @return the report in words
   */
  @ActivityMethod(name = "recover")
  String recover(String cluster, @Nullable Approval approval, @Nullable List<String> options);
}
