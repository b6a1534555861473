package io.clusterrecovery.temporal.internal;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.clusterrecovery.temporal.Approval;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a worker does outside Temporal. Its names are stored by Temporal, so they never change. */
@ActivityInterface
public interface RecoveryActivities {

  /**
   * A plan for a person.
   *
   * @param begun whether the cluster's journal has an unfinished run whose approval still counts
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Planned(boolean begun, String text, String fingerprint, List<String> vouched) {}

  @ActivityMethod(name = "identify")
  String identify(String cluster);

  @ActivityMethod(name = "plan")
  Planned plan(String cluster);

  /**
   * Recovers the cluster, or goes on where an earlier attempt has ended.
   *
   * @param approval null for a run that has begun
   * @return the report in words
   */
  @ActivityMethod(name = "recover")
  String recover(String cluster, @Nullable Approval approval);
}
