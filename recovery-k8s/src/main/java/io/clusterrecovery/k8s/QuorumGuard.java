package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.openshift.GuardedStep;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;

/**
 * Turns the quorum guard of etcd's operator off while a step needs it (OpenShift 4.4 and later).
 *
 * <p>With the guard on, the operator issues no certificates for new masters and rolls nothing out
 * as long as etcd cannot lose a member, which is so after each restore. With the guard off, the
 * operator may restart a member without which there is no quorum. So the guard is off only while
 * the step runs.
 *
 * <p>The guard is the override {@code useUnsupportedUnsafeNonHANonProductionUnstableEtcd} in {@code
 * etcds.operator.openshift.io/cluster}; other overrides are kept. The client needs the permissions
 * in {@code docs/permissions/openshift4-role.yaml}. Immutable and thread-safe.
 */
public final class QuorumGuard {
  private static final Duration API_LIMIT = Duration.ofMinutes(10);

  private final KubeApi api;
  private final Duration apiLimit;

  private QuorumGuard(KubeApi api, Duration apiLimit) {
    this.api = api;
    this.apiLimit = apiLimit;
  }

  /**
   * {@return a builder of access to the guard of a cluster}
   *
   * @param client the client for the API; it is not changed or closed
   */
  public static Builder on(ApiClient client) {
    return new Builder(requireNonNull(client, "client"));
  }

  /**
   * {@return a step that runs the given step while the guard is off}
   *
   * <ol>
   *   <li>Turns the guard off, unless the given step has nothing to change.
   *   <li>Runs the given step.
   *   <li>Turns the guard on, also after a failure or an interrupt. If that fails, the message
   *       contains the command that does it.
   * </ol>
   *
   * <p>If this program dies meanwhile, run or resume the step: it finds out that the guard was left
   * off, and turns it on at its end, even if the given step refuses. A guard that somebody else has
   * turned off stays off, and the plan says so. If the cluster has no operator of etcd, only the
   * given step runs.
   */
  public <R> RecoveryStep<R> during(RecoveryStep<R> step) {
    return new GuardedStep<>(api, apiLimit, requireNonNull(step, "step"));
  }

  @Override
  public String toString() {
    return "quorum guard of etcd's operator at " + api.address();
  }

  /** Collects the settings. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final SetOnce<Duration> apiLimit = new SetOnce<>("apiLimit");

    private Builder(ApiClient client) {
      this.client = client;
    }

    /**
     * Sets how long to wait for an API that does not answer when the guard is turned off or on,
     * more than zero; 10 min by default. API servers restart while the guard is off.
     */
    public Builder apiLimit(Duration limit) {
      apiLimit.set(Limits.positive("apiLimit", limit));
      return this;
    }

    /** {@return access to the guard} */
    public QuorumGuard build() {
      return new QuorumGuard(KubeApi.of(client), apiLimit.or(API_LIMIT));
    }

    @Override
    public String toString() {
      return "QuorumGuard at " + client.getBasePath() + ", not built yet";
    }
  }
}
