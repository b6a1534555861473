package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.openshift.StabilityRun;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Waits until all operators of OpenShift are stable, as {@code oc adm wait-for-stable-cluster}
 * does; changes nothing.
 *
 * <p>An operator is stable if it is available, and neither progressing nor degraded. All of them
 * must be so for a while. If some are not, and nothing has changed for a longer while, the wait
 * ends early; {@link OperatorRedeployer#ifStalled} can help then.
 *
 * <p>The client needs the permissions in {@code docs/permissions/openshift4-role.yaml}. Immutable
 * and thread-safe; safe to run again at any time.
 */
public final class StableCluster implements RecoveryStep<OnCluster<List<String>>> {
  private static final String OPERATION = "await a stable cluster";
  private static final Duration STABLE_FOR = Duration.ofMinutes(5);
  private static final Duration LIMIT = Duration.ofHours(1);
  private static final Duration STALL_LIMIT = Duration.ofMinutes(15);

  private final KubeApi api;
  private final StabilityRun.Settings settings;

  private StableCluster(KubeApi api, StabilityRun.Settings settings) {
    this.api = api;
    this.settings = settings;
  }

  /**
   * {@return a builder of a wait for the operators of a cluster}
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
   * Waits until the operators are stable.
   *
   * @return the names of the operators, or that the cluster has none
   * @throws RecoveryException if the limit is reached, or if nothing moves
   */
  public OnCluster<List<String>> await() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public Prepared<OnCluster<List<String>>> prepare(RunContext run) {
    ApiCalls calls = new ApiCalls(api, run);
    Plan.Builder plan = Plan.of(OPERATION, api.address());
    if (!calls.read(
        "ask for the API of operators", () -> ApiResource.CLUSTER_OPERATORS.isOn(api))) {
      plan.fact(ApiResource.CLUSTER_OPERATORS.toString(), "not on this cluster");
      return new Prepared<>(
          plan.build(), own -> new OnCluster.Absent<>(ApiResource.CLUSTER_OPERATORS.toString()));
    }
    boolean stable =
        calls.read("read the operators", () -> StabilityRun.describe(api, settings, plan));
    if (!stable) {
      plan.change(StabilityRun.CHANGE);
    }
    return new Prepared<>(
        FinishedWork.allow(plan.build(), List.of()),
        own -> new OnCluster.There<>(await(stable, own.at("OpenShift's operators"))));
  }

  private List<String> await(boolean stable, RunContext run) {
    StabilityRun wait = new StabilityRun(api, settings, run);
    if (stable) {
      return wait.await();
    }
    List<List<String>> found = new ArrayList<>();
    run.change(StabilityRun.CHANGE, () -> found.add(wait.await()));
    return found.get(0);
  }

  @Override
  public String toString() {
    return OPERATION + " at " + api.address();
  }

  /** Collects the settings of the wait. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final SetOnce<Duration> stableFor = new SetOnce<>("stableFor");
    private final SetOnce<Duration> limit = new SetOnce<>("limit");
    private final SetOnce<Duration> stallLimit = new SetOnce<>("stallLimit");

    private final SetOnce<Set<String>> only = new SetOnce<>("only");

    private Builder(ApiClient client) {
      this.client = client;
    }

    /**
     * Waits only for these operators of the control plane; for all of the cluster by default. The
     * plan warns of the others that are not stable.
     */
    public Builder only(ControlPlaneOperator first, ControlPlaneOperator... more) {
      only.set(
          EnumSet.of(first, more).stream()
              .map(ControlPlaneOperator::clusterOperator)
              .collect(Collectors.toSet()));
      return this;
    }

    /** Sets how long the operators must be stable without a break; 5 min by default. */
    public Builder stableFor(Duration time) {
      stableFor.set(Limits.notNegative("stableFor", time));
      return this;
    }

    /** Sets how long the whole wait may take, more than zero; 1 h by default. */
    public Builder limit(Duration limit) {
      this.limit.set(Limits.positive("limit", limit));
      return this;
    }

    /**
     * Sets how long nothing may change while operators are not stable, more than zero; 15 min by
     * default.
     */
    public Builder stallLimit(Duration limit) {
      stallLimit.set(Limits.positive("stallLimit", limit));
      return this;
    }

    /** {@return the wait} */
    public StableCluster build() {
      Optional<Set<String>> names = only.optional();
      return new StableCluster(
          KubeApi.of(client),
          new StabilityRun.Settings(
              stableFor.or(STABLE_FOR),
              limit.or(LIMIT),
              stallLimit.or(STALL_LIMIT),
              name -> names.map(awaited -> awaited.contains(name)).orElse(true)));
    }

    @Override
    public String toString() {
      return "StableCluster at " + client.getBasePath() + ", not built yet";
    }
  }
}
