package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.ovn.OvnPlan;
import io.clusterrecovery.k8s.internal.ovn.OvnScope;
import io.clusterrecovery.k8s.internal.ovn.OvnSettings;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets OVN-Kubernetes start afresh after a restore (OpenShift 4.11 and later). Its own databases
 * are not in etcd's snapshot, so they may contradict the restored cluster, and pods get no network.
 *
 * <ol>
 *   <li>Until 4.13: waits up to 20 min until the network operator has dropped the masters whose
 *       Nodes are deleted; so delete those of lost masters first. Moves the databases on the
 *       masters aside, then restarts the pods {@code ovnkube-master}, then the pods {@code
 *       ovnkube-node} one by one.
 *   <li>From 4.14: restarts the pods {@code ovnkube-control-plane}. Then, node by node: moves the
 *       databases aside, restarts Open vSwitch, and restarts the pod {@code ovnkube-node}.
 * </ol>
 *
 * <p>The old databases stay on the host, below {@code /var/lib/cluster-recovery}. Pods of a node
 * have no network while it is renewed. A node whose kubelet does not report is skipped, and named
 * in the remaining tasks. If the cluster has another network, nothing happens.
 *
 * <p>The client needs the permissions in {@code docs/permissions/ovn-renewal-role.yaml} and {@code
 * docs/permissions/openshift4-role.yaml}. Immutable and thread-safe. A resumed run renews what is
 * left; a new run renews all again.
 *
 * <p>Before 4.14, a recovery first waits until the network operator has dropped the masters whose
 * nodes are deleted, as a rule for 5 to 10 minutes. Otherwise a new database may try to join a lost
 * master. A node that is down is skipped and named.
 */
public final class OvnRenewal implements RecoveryStep<List<Change>> {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final OvnPlan plan;

  private OvnRenewal(OvnPlan plan) {
    this.plan = plan;
  }

  /**
   * {@return a builder of a renewal for a cluster}
   *
   * @param client the client for the API; it is not changed or closed
   */
  public static Builder on(ApiClient client) {
    return new Builder(requireNonNull(client, "client"));
  }

  /**
   * {@return this renewal on the masters whose hosts were given} Operators that the control plane
   * needs run there.
   */
  public OvnRenewal onMasters() {
    return new OvnRenewal(plan.on(OvnScope.MASTERS));
  }

  /** {@return this renewal on the workers, for after {@link #onMasters()}} */
  public OvnRenewal onWorkers() {
    return new OvnRenewal(plan.on(OvnScope.WORKERS));
  }

  @Override
  public String operation() {
    return OvnPlan.OPERATION;
  }

  @Override
  public List<RemoteHost> hosts() {
    return List.copyOf(plan.settings().hosts().values());
  }

  /**
   * Renews OVN-Kubernetes, and returns when its new pods are ready.
   *
   * @return the changes that were made
   * @throws RecoveryException if the plan refuses, or if a pod does not get ready
   */
  public List<Change> renew() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public Prepared<List<Change>> prepare(RunContext run) {
    return plan.prepared(run);
  }

  @Override
  public String toString() {
    return OvnPlan.OPERATION + " at " + plan.api().address();
  }

  /** Collects the settings of a renewal. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final Map<String, RemoteHost> hosts = new LinkedHashMap<>();
    private final Set<OvnAction> without = EnumSet.noneOf(OvnAction.class);
    private final SetOnce<Set<String>> lost = new SetOnce<>("lost");
    private final SetOnce<Duration> limit = new SetOnce<>("limit");

    private Builder(ApiClient client) {
      this.client = client;
    }

    /**
     * Gives the host of a node, so that its databases can be renewed. Give the survivor first, then
     * other masters; from OpenShift 4.14 on the workers, too. The plan names the nodes whose hosts
     * are missing.
     *
     * @param node the name of its node
     * @param host stays open; the caller closes it
     * @throws IllegalStateException if the host of that node was already given
     */
    public Builder host(String node, RemoteHost host) {
      requireNonNull(host, "host");
      if (hosts.putIfAbsent(requireNonNull(node, "node"), host) != null) {
        throw new IllegalStateException("the host of " + node + " was given already");
      }
      return this;
    }

    /** Sets the names of lost nodes; nothing is done or awaited there. */
    public Builder lost(String... nodes) {
      lost.set(Set.of(nodes));
      return this;
    }

    /** Leaves an action out. */
    public Builder without(OvnAction action) {
      without.add(requireNonNull(action, "action"));
      return this;
    }

    /** Sets how long one node may take, more than zero; 10 min by default. */
    public Builder limit(Duration limit) {
      this.limit.set(Limits.positive("limit", limit));
      return this;
    }

    /** {@return the renewal} */
    public OvnRenewal build() {
      return new OvnRenewal(
          new OvnPlan(
              KubeApi.of(client),
              new OvnSettings(hosts, without, limit.or(LIMIT)),
              lost.or(Set.of()),
              OvnScope.ALL));
    }

    @Override
    public String toString() {
      return "OvnRenewal at " + client.getBasePath() + ", not built yet";
    }
  }
}
