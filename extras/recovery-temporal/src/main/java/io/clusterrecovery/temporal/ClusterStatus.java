package io.clusterrecovery.temporal;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.clusterrecovery.internal.stored.StoredTasks;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The progress of one cluster's recovery.
 *
 * @param cluster its name
 * @param identity its {@link ClusterSite#identity()}, or empty before it has begun
 * @param state what happens now
 * @param said the plan while it waits for approval, the progress while it is recovered, and what
 *     the recovery ended with
 * @param fingerprint the digest of the plan that was made, or empty
 * @param vouched what somebody has to confirm, because no witness has: hosts that are off
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ClusterStatus(
    String cluster,
    String identity,
    @JsonFormat(with = JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE) State state,
    String said,
    String fingerprint,
    List<String> vouched) {

  /** The state of a cluster's recovery. */
  public enum State {
    /** Its turn has not come. */
    WAITING,
    /** Its plan is being made. */
    PLANNING,
    /** A person has to approve its plan. */
    NEEDS_APPROVAL,
    /** It is being recovered. */
    RECOVERING,
    /** It is recovered. */
    DONE,
    /** It has stopped, and goes on from there when it is started again. */
    STOPPED,
    /** Another recovery of the same cluster is under way. */
    ELSEWHERE,
    /** A state that only a later release knows. */
    @JsonEnumDefaultValue
    UNKNOWN,
    /** A person has declined its plan. That counts as no failure. */
    DECLINED
  }

  /** Copies the list. */
  public ClusterStatus {
    vouched = List.copyOf(vouched);
  }

  /** {@return whether nothing more happens to it} */
  public boolean ended() {
    return state == State.DONE
        || state == State.STOPPED
        || state == State.ELSEWHERE
        || state == State.DECLINED;
  }

  /**
   * {@return the tasks that people must do} They are those of the plan that waits for approval, or
   * those that the recovery has ended with. {@link #said()} ends with them.
   */
  public List<String> remaining() {
    return StoredTasks.tasksIn(said);
  }

  /** {@return a status without a plan} */
  public static ClusterStatus of(String cluster, String identity, State state, String said) {
    return new ClusterStatus(cluster, identity, state, said, "", List.of());
  }

  ClusterStatus saying(String now) {
    return new ClusterStatus(cluster, identity, state, now, fingerprint, vouched);
  }

  /** {@return the status in a line, and below it what it says} */
  @Override
  public String toString() {
    String head =
        "%s: %s".formatted(cluster, state.name().toLowerCase(Locale.ROOT).replace('_', ' '));
    String more =
        vouched.stream().map(claim -> "\n  confirm: " + claim).collect(Collectors.joining());
    String plan = fingerprint.isEmpty() ? "" : "\n  plan " + fingerprint;
    return head + plan + more + (said.isEmpty() ? "" : "\n" + said.indent(2).stripTrailing());
  }
}
