package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.openshift.Operator;
import io.clusterrecovery.k8s.internal.openshift.RedeployRun;
import io.clusterrecovery.k8s.internal.openshift.StalledStep;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Makes OpenShift's operators redeploy the pods of the control plane on every host. This is needed
 * after a restore (OpenShift 4.4 and later).
 *
 * <ol>
 *   <li>Gives the operators of etcd, the API server, the controller manager and the scheduler a
 *       reason to redeploy ({@code forceRedeploymentReason}), one after the other. An operator that
 *       already has the same reason is not told again.
 *   <li>Waits for each operator before the next one starts: there is a new revision, every host
 *       runs it, and the operator reports that it has finished.
 * </ol>
 *
 * <p>If the cluster has no such operators, the result says so, and nothing else happens. If an API
 * server goes away in the meantime, the wait continues. The client needs the permissions in {@code
 * docs/permissions/operator-redeployer-role.yaml}. Immutable and thread-safe; safe to run again
 * with the same reason.
 */
public final class OperatorRedeployer implements RecoveryStep<OnCluster<List<Redeployed>>> {
  private static final String OPERATION = "redeploy the control plane's operators";
  private static final Duration LIMIT = Duration.ofMinutes(30);
  static final String GROUP = "operator.openshift.io";

  private final KubeApi api;
  private final String reason;
  private final Duration limit;
  private final List<ApiResource> operators;

  private OperatorRedeployer(
      KubeApi api, String reason, Duration limit, List<ApiResource> operators) {
    this.api = api;
    this.reason = reason;
    this.limit = limit;
    this.operators = operators;
  }

  /**
   * {@return a builder of a redeployer for a cluster}
   *
   * @param client the client for the API; it is not changed or closed
   */
  public static Builder on(ApiClient client) {
    return new Builder(requireNonNull(client, "client"));
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  /**
   * Redeploys all of them, and returns when the last one has finished.
   *
   * @return the revision that every host runs now, or that the cluster has no such operators
   * @throws RecoveryException if the API cannot be used, or if an operator has not finished at its
   *     limit; the operator continues, and a new run waits for it
   */
  public OnCluster<List<Redeployed>> redeploy() {
    return RunContext.standalone().carryOut(this);
  }

  /**
   * {@return a step that runs the given step, and redeploys only if nothing moves}
   *
   * <p>If the given step ends with {@link Code#OPERATOR_STALLED}, the operators redeploy their
   * pods, and the given step runs again. Of several operators, only those redeploy whose own
   * rollout has not ended; if there is none, the step fails. This is for steps that wait for
   * operators, such as {@link OperatorGrowth} and {@link StableCluster}. From OpenShift 4.18 on,
   * the operators do all by themselves as a rule.
   */
  public <R> RecoveryStep<R> ifStalled(RecoveryStep<R> step) {
    return new StalledStep<>(requireNonNull(step, "step"), this, this::ofStuck).asStep();
  }

  private Optional<OperatorRedeployer> ofStuck(RunContext run) {
    if (operators.size() == 1) {
      return Optional.of(this);
    }
    Map<ApiResource, Operator> there =
        new ApiCalls(api, run).read("read the control plane's operators", this::read);
    List<ApiResource> stuck =
        there.keySet().stream()
            .filter(kind -> requireNonNull(there.get(kind)).isRollingOut())
            .toList();
    return stuck.isEmpty()
        ? Optional.empty()
        : Optional.of(new OperatorRedeployer(api, reason, limit, stuck));
  }

  @Override
  public Prepared<OnCluster<List<Redeployed>>> prepare(RunContext run) {
    Map<ApiResource, Operator> there =
        new ApiCalls(api, run).read("read the control plane's operators", this::read);
    Plan.Builder plan = Plan.of(OPERATION, api.address());
    operators.forEach(kind -> {
      Operator operator = there.get(kind);
      plan.fact(kind.toString(), operator == null ? "not on this cluster" : operator.reason());
      if (operator != null && !operator.reason().equals(reason)) {
        plan.change(RedeployRun.change(kind, operator, reason));
      }
    });
    return there.isEmpty()
        ? new Prepared<>(plan.build(), own -> new OnCluster.Absent<>("operators." + GROUP))
        : new Prepared<>(
            plan.build(),
            own ->
                new OnCluster.There<>(
                    new RedeployRun(api, reason, limit, own.at("OpenShift's operators"))
                        .all(there)));
  }

  private Map<ApiResource, Operator> read() {
    Map<ApiResource, Operator> there = new LinkedHashMap<>();
    for (ApiResource kind : operators) {
      kind.find(api, "cluster").ifPresent(found -> there.put(kind, Operator.read(found)));
    }
    return there;
  }

  @Override
  public String toString() {
    return OPERATION + " at " + api.address();
  }

  /** Collects the settings of a redeployer. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final SetOnce<String> reason = new SetOnce<>("reason");
    private final SetOnce<Duration> limit = new SetOnce<>("limit");
    private final SetOnce<Set<ControlPlaneOperator>> only = new SetOnce<>("only");

    private Builder(ApiClient client) {
      this.client = client;
    }

    /**
     * Sets the reason for the operators; required. Use a new reason for each recovery, such as
     * {@code recovery-2024-05-01T10:00Z}: the same reason again changes nothing.
     */
    public Builder reason(String reason) {
      if (requireNonNull(reason, "reason").isBlank()) {
        throw new IllegalArgumentException("the reason must not be blank");
      }
      this.reason.set(reason);
      return this;
    }

    /** Sets how long each operator may take, more than zero; 30 min by default. */
    public Builder limit(Duration limit) {
      this.limit.set(Limits.positive("limit", limit));
      return this;
    }

    /** Sets which operators redeploy; all by default. The order stays the same. */
    public Builder only(ControlPlaneOperator first, ControlPlaneOperator... more) {
      only.set(EnumSet.of(first, more));
      return this;
    }

    /**
     * {@return the redeployer}
     *
     * @throws IllegalStateException if {@link #reason} is missing
     */
    public OperatorRedeployer build() {
      return new OperatorRedeployer(
          KubeApi.of(client),
          reason.required(),
          limit.or(LIMIT),
          only.or(EnumSet.allOf(ControlPlaneOperator.class)).stream()
              .map(ControlPlaneOperator::resource)
              .toList());
    }

    @Override
    public String toString() {
      return "OperatorRedeployer at " + client.getBasePath() + ", not built yet";
    }
  }
}
