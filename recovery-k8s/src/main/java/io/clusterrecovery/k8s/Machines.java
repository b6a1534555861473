package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiResource;
import io.clusterrecovery.k8s.internal.api.KnownObjects;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.api.ObjectFeed;
import io.clusterrecovery.k8s.internal.api.WatchedObjects;
import io.clusterrecovery.k8s.internal.api.WatchingWait;
import io.clusterrecovery.k8s.internal.machines.MachineMasters;
import io.clusterrecovery.k8s.internal.machines.SuccessorMachines;
import io.clusterrecovery.k8s.internal.openshift.MachineDocuments;
import io.clusterrecovery.k8s.internal.openshift.MachineSettings;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Waits for the new Machines of an OpenShift control plane, and returns the node and the address of
 * each; changes nothing.
 *
 * <ol>
 *   <li>If the cluster has no Machines ({@code machine.openshift.io/v1beta1}), the result says so,
 *       and nothing else happens.
 *   <li>Waits for the requested number of Machines with the master role that were created after a
 *       given time. Each must have an InternalIP and the name of its node, which {@link
 *       CsrApprover} needs. If requested, each node must be registered too.
 * </ol>
 *
 * <p>One watch observes the Machines. The client needs the permissions in {@code
 * docs/permissions/openshift-role.yaml}. Immutable and thread-safe; safe to run again at any time.
 */
public final class Machines implements RecoveryStep<OnCluster<List<Machine>>> {
  private static final String OPERATION = "await new Machines";

  private final KubeApi api;
  private final MachineSettings settings;

  private Machines(KubeApi api, MachineSettings settings) {
    this.api = api;
    this.settings = settings;
  }

  /**
   * {@return a builder of a wait for the new Machines of a cluster}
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
   * Waits until the new Machines exist.
   *
   * @return the new Machines by name, or that the cluster has no Machines
   * @throws RecoveryException if the limit is reached or the API refuses the client; nothing was
   *     changed
   */
  public OnCluster<List<Machine>> await() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public Prepared<OnCluster<List<Machine>>> prepare(RunContext run) {
    ApiCalls calls = new ApiCalls(api, run);
    boolean known = calls.read("ask for the API of Machines", () -> ApiResource.MACHINES.isOn(api));
    Plan plan =
        Plan.of(OPERATION, api.address())
            .fact(ApiResource.MACHINES.toString(), known ? "there" : "not on this cluster")
            .note("waits for: " + settings.shown())
            .build();
    if (!known) {
      return new Prepared<>(plan, own -> new OnCluster.Absent<>(ApiResource.MACHINES.toString()));
    }
    return new Prepared<>(
        plan, own -> new OnCluster.There<>(newMachines(own.at("the Machine API"))));
  }

  /**
   * {@return the same wait, with each Machine as a master for {@link CsrApprover}} The master has
   * all addresses and names of its Machine. If the Machine has several names, the kubelet's
   * certificate request tells which one is the node's. The master's first address is that of the
   * node only once the node is {@linkplain Builder#registered registered}.
   *
   * <p>The client also needs the permissions in {@code docs/permissions/csr-approver-role.yaml}.
   */
  public RecoveryStep<List<Master>> asMasters() {
    return new MachineMasters(api, settings);
  }

  /**
   * {@return the master, also at the other addresses and names of its Machine} That is the one
   * Machine of the control plane that has the master's address. If there is no such Machine, or the
   * API does not tell, the master is returned as it is.
   */
  public static Master withAddresses(ApiClient client, Master master) {
    return MachineMasters.withAddresses(KubeApi.of(client), master);
  }

  /**
   * {@return a wait until each master Machine besides those of the working masters has a host whose
   * kubelet has reported} It finds these hosts at any time after a restore, and also if an old
   * Machine has got a new host, as up to OpenShift 4.2. The client also needs the permissions in
   * {@code docs/permissions/csr-approver-role.yaml}.
   */
  public static RecoveryStep<List<Master>> besides(
      ApiClient client, List<Master> working, Duration limit) {
    return new SuccessorMachines(
        KubeApi.of(client), List.copyOf(working), Limits.positive("limit", limit));
  }

  private List<Machine> newMachines(RunContext run) {
    Instant after = new ApiCalls(api, run).earliestOnServer(settings.createdAfter());
    KnownObjects<Machine> known = new KnownObjects<>(MachineDocuments::ofControlPlane);
    String path = ApiResource.MACHINES.path();
    try (ObjectFeed feed = new WatchedObjects(api, run.clock(), path, known)) {
      return new WatchingWait(run, feed)
          .await(settings.shown(), settings.limit(), () -> settings.judge(known.all(), after));
    }
  }

  @Override
  public String toString() {
    return settings.shown() + " at " + api.address();
  }

  /** Collects the settings of the wait. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final SetOnce<Instant> createdAfter = new SetOnce<>("createdAfter");
    private final SetOnce<Integer> count = new SetOnce<>("count");
    private final SetOnce<Duration> limit = new SetOnce<>("limit");
    private boolean registered;

    private Builder(ApiClient client) {
      this.client = client;
    }

    /**
     * Sets the time after which a Machine counts as new, such as the time at which the restore was
     * verified; required. Use this machine's clock; the difference to the API server's clock is
     * taken into account.
     */
    public Builder createdAfter(Instant time) {
      createdAfter.set(time);
      return this;
    }

    /** Sets how many new Machines there must be at least, 1 or more; required. */
    public Builder count(int atLeast) {
      if (atLeast < 1) {
        throw new IllegalArgumentException("count must be 1 or more, was " + atLeast);
      }
      count.set(atLeast);
      return this;
    }

    /**
     * Waits until the node of each Machine is registered. This needs approved certificate requests.
     */
    public Builder registered() {
      registered = true;
      return this;
    }

    /** Sets how long to wait, more than zero; 20 min by default. */
    public Builder limit(Duration limit) {
      this.limit.set(Limits.positive("limit", limit));
      return this;
    }

    /**
     * {@return the wait}
     *
     * @throws IllegalStateException if {@link #createdAfter} or {@link #count} is missing
     */
    public Machines build() {
      return new Machines(
          KubeApi.of(client),
          new MachineSettings(
              createdAfter.required(),
              count.required(),
              registered,
              limit.or(MachineSettings.LIMIT)));
    }

    @Override
    public String toString() {
      return "Machines at " + client.getBasePath() + ", not built yet";
    }
  }
}
