package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.ClusterStore;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.plan.Composition;
import io.clusterrecovery.internal.shared.plan.Filling;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.SettingList;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.ServerTime;
import io.clusterrecovery.k8s.internal.cleaning.CleanRun;
import io.clusterrecovery.k8s.internal.cleaning.CleanSettings;
import io.clusterrecovery.k8s.internal.cleaning.ClusterCheck;
import io.clusterrecovery.k8s.internal.cleaning.ClusterChecks;
import io.clusterrecovery.k8s.internal.cleaning.Diagnosis;
import io.clusterrecovery.k8s.internal.csr.ExpectedNode;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leftovers of a restore in a cluster, and fixes the ones that can be fixed safely.
 *
 * <ol>
 *   <li>{@code blocking-webhooks}: suspends admission webhooks with {@code failurePolicy: Fail}
 *       whose service is not running, if they would block changes of a recovery. A later run
 *       restores them when the service is running again.
 *   <li>{@code stale-nodes}: deletes Node objects of lost hosts from before the restore.
 *   <li>{@code dead-leaders}, {@code leader-locks}: frees leases that lost hosts hold, and the
 *       locks that older versions kept in ConfigMaps and Endpoints.
 *   <li>{@code api-server-leases}: deletes the leases of lost API servers in etcd. These leases
 *       keep lost API servers in the service {@code kubernetes}. Needs {@link Builder#store}.
 *   <li>{@code store-alarms}, {@code watch-caches}: reports alarms of etcd, and an API server that
 *       has seen newer data than the restored etcd contains. Both need {@link Builder#store}.
 *   <li>{@code signer-pod}: deletes the pod {@code etcd-signer} of OpenShift 4.1.
 *   <li>{@code api-endpoints}, {@code cluster-operators}: reports lost hosts in the service {@code
 *       kubernetes}, and OpenShift operators that are degraded or not available.
 * </ol>
 *
 * <p>Each write applies only to the version of the object that was checked. If the object has
 * changed in the meantime, it is checked again. At the end, all checks run again. Objects that a
 * host still renews, although it was declared lost, are reported and never changed.
 *
 * <p>The client needs the permissions in {@code docs/permissions/cluster-cleaner-role.yaml}.
 * Immutable and thread-safe; safe to run again at any time.
 */
public final class ClusterCleaner implements RecoveryStep<CleanReport> {
  private static final String OPERATION = "check and clean the cluster";

  private final KubeApi api;
  private final Function<RunContext, Prepared<CleanReport>> preparation;

  private ClusterCleaner(KubeApi api, Function<RunContext, Prepared<CleanReport>> preparation) {
    this.api = api;
    this.preparation = preparation;
  }

  /**
   * {@return a builder of a cleaner of a cluster}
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
   * Makes the changes of the plan, and returns when they are done.
   *
   * @return the result of every check, before and after
   * @throws RecoveryException if the API cannot be used, if somebody else changed one of the
   *     objects, or if a problem cannot be fixed; changes that were already made stay
   */
  public CleanReport clean() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public Prepared<CleanReport> prepare(RunContext run) {
    return preparation.apply(run);
  }

  private static Prepared<CleanReport> prepare(
      KubeApi api, CleanSettings settings, List<ClusterCheck<?>> checks, RunContext run) {
    ApiCalls calls = new ApiCalls(api, run);
    ServerTime time = calls.askTime();
    ClusterChecks clusterChecks =
        new ClusterChecks(api, settings.ahead(time.ahead(run.clock())), checks);
    Map<ClusterCheck<?>, Diagnosis> seen = calls.read("check the cluster", clusterChecks::all);
    Plan.Builder plan = Plan.of(OPERATION, api.address());
    seen.forEach((check, diagnosis) -> {
      // What is well or not goes up and down by itself; what is to be done is in the changes.
      plan.note(check.name() + " " + diagnosis.verdict());
      diagnosis.facts().forEach(fact -> plan.note(check.name() + ": " + fact));
      diagnosis.remedies().forEach(remedy -> plan.change(remedy.change()));
    });
    return new Prepared<>(
        FinishedWork.allow(plan.build()),
        own -> new CleanRun(api, clusterChecks, own.at("Kubernetes")).clean(seen).recordedIn(own));
  }

  @Override
  public String toString() {
    return OPERATION + " at " + api.address();
  }

  /** Collects the settings of a cleaner. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final Map<String, List<String>> lost = new LinkedHashMap<>();
    private final List<String> stopped = new ArrayList<>();
    private final SetOnce<Instant> restoredAt = new SetOnce<>("restoredAt");
    private final SetOnce<String> survivor = new SetOnce<>("survivor");
    private final SetOnce<ClusterStore> store = new SetOnce<>("store");
    private List<ClusterCheck<?>> checks = ClusterChecks.checks(Set.of());
    private @Nullable Filling<Builder> filling;

    static {
      Filling.accessBy(Builder.class, (builder, filling) -> builder.filling = filling);
    }

    private Builder(ApiClient client) {
      this.client = client;
    }

    /**
     * Sets the time at which the restore was verified; required. Older objects come from the
     * snapshot. Use this machine's clock; the difference to the API server's clock is taken into
     * account.
     */
    public Builder restoredAt(Instant time) {
      restoredAt.set(time);
      return this;
    }

    /**
     * Declares a host lost. Call this once for each host.
     *
     * @param node the name of its node
     * @param addresses its addresses, except those that another host uses now
     * @throws IllegalStateException if it was already declared lost
     */
    public Builder lost(String node, String... addresses) {
      String name = ExpectedNode.of(requireNonNull(node, "node"), List.of()).name();
      if (lost.putIfAbsent(name, List.of(addresses)) != null) {
        throw new IllegalStateException(name + " was declared lost already");
      }
      return this;
    }

    /**
     * Names the node of the restored master. Then {@code dead-leaders} and {@code leader-locks}
     * also free the locks that Kubernetes' own controllers held there before the restore, which has
     * ended these processes. Without that, the new ones wait up to 15 seconds, and OpenShift's
     * scheduler 137.
     */
    public Builder survivor(String node) {
      survivor.set(ExpectedNode.of(requireNonNull(node, "node"), List.of()).name());
      return this;
    }

    /**
     * Names the node of another master whose controller manager and scheduler you have stopped for
     * the restore. {@code dead-leaders} then frees their old leases too. Call this once for each.
     */
    public Builder stopped(String node) {
      stopped.add(ExpectedNode.of(requireNonNull(node, "node"), List.of()).name());
      return this;
    }

    /**
     * Makes only some of the checks.
     *
     * @param names their names, as this class lists them
     * @throws IllegalArgumentException if there is no check of a name
     */
    public Builder only(String... names) {
      checks = ClusterChecks.checks(Set.of(names));
      return this;
    }

    /**
     * Sets the store behind the API. Without it, some checks are not made, and the report says so.
     */
    public Builder store(ClusterStore store) {
      this.store.set(store);
      return this;
    }

    /**
     * {@return the cleaner}
     *
     * @throws IllegalStateException if {@link #restoredAt} is missing
     */
    public ClusterCleaner build() {
      KubeApi api = KubeApi.of(client);
      Builder own = copy();
      Filling<Builder> defaults = filling;
      if (defaults == null) {
        CleanSettings settings =
            new CleanSettings(
                restoredAt.required(), lost, survivor.optional(), stopped, store.optional());
        return new ClusterCleaner(api, run -> prepare(api, settings, own.checks, run));
      }
      return new ClusterCleaner(
          api,
          run -> {
            Composition.declare(run, own::describe);
            return defaults.prepare(
                run, OPERATION, whole -> own.copy().fillFrom(whole).buildTimed());
          });
    }

    private ClusterCleaner buildTimed() {
      if (!restoredAt.isSet()) {
        throw Refusals.refused(
            Code.STEP_REFUSED,
            "The cleaner needs the time of the restore, and the survivor has none of the last day on record.",
            "If etcd has lost quorum, restore first. Otherwise give the time with %s."
                .formatted(Setting.RESTORED_AT));
      }
      return build();
    }

    private SettingList describe() {
      return new SettingList()
          .addAll("checks", checks.stream().map(ClusterCheck::name).toList())
          .addAll("also lost", lost.entrySet())
          .addAll("stopped", stopped)
          .addIfSet("restoredAt", restoredAt.optional())
          .addIfSet("survivor", survivor.optional());
    }

    private Builder copy() {
      Builder copy = new Builder(client).fillFrom(this);
      copy.checks = checks;
      return copy;
    }

    private Builder fillFrom(Builder other) {
      other.lost.forEach(lost::putIfAbsent);
      stopped.addAll(other.stopped);
      restoredAt.fillFrom(other.restoredAt);
      survivor.fillFrom(other.survivor);
      store.fillFrom(other.store);
      return this;
    }

    @Override
    public String toString() {
      return "ClusterCleaner at " + client.getBasePath() + ", not built yet";
    }
  }
}
