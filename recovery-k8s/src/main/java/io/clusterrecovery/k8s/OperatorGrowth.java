package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Master;
import io.clusterrecovery.MemberList;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.openshift.GrowthPlan;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.List;

/**
 * Waits until etcd's operator has added the new masters to etcd (OpenShift 4.4 and later).
 *
 * <p>The operator adds each master that runs etcd's pod, and promotes it when it is in sync. This
 * step watches etcd's member list until every master has a vote. Meanwhile it shows why the
 * operator waits, in the operator's own words. It ends early if the operator is not in charge, or
 * if nothing has changed for a while. It refuses if the other masters have Machines and a new one
 * has none: the operator would ignore that master.
 *
 * <p>From one to three members the operator needs the quorum guard to be off: use {@link
 * QuorumGuard#during}. The client needs the permissions in {@code
 * docs/permissions/openshift4-role.yaml}. Immutable and thread-safe; safe to run again at any time.
 *
 * <p>From 4.18 on, and in a change of masters, a recovery first tries one forced rollout of each
 * operator that is stuck. It does not wait for other operators, such as {@code ingress}, nor for a
 * {@code kube-controller-manager} that only cannot query the monitoring: those become tasks. A
 * quorum guard that somebody else has turned off stays off.
 */
public final class OperatorGrowth implements RecoveryStep<List<MemberList.Entry>> {
  private static final Duration LIMIT = Duration.ofHours(1);
  private static final Duration STALL_LIMIT = Duration.ofMinutes(15);

  private final KubeApi api;
  private final GrowthPlan growth;

  private OperatorGrowth(KubeApi api, GrowthPlan growth) {
    this.api = api;
    this.growth = growth;
  }

  /**
   * {@return a builder of a wait for the growth of a cluster's etcd}
   *
   * @param client the client for the API; it is not changed or closed
   * @param members etcd's own member list, such as {@code EtcdStore.of(etcd)}
   */
  public static Builder on(ApiClient client, MemberList members) {
    return new Builder(requireNonNull(client, "client"), requireNonNull(members, "members"));
  }

  @Override
  public String operation() {
    return GrowthPlan.OPERATION;
  }

  /**
   * Waits until each master has a vote in etcd.
   *
   * @return the members of etcd at the end
   * @throws RecoveryException if the limit is reached, or if the operator does not go on
   */
  public List<MemberList.Entry> await() {
    return RunContext.standalone().carryOut(this);
  }

  @Override
  public Prepared<List<MemberList.Entry>> prepare(RunContext run) {
    return growth.prepared(run);
  }

  @Override
  public String toString() {
    return GrowthPlan.OPERATION + " at " + api.address();
  }

  /** Collects the settings of the wait. Not thread-safe. */
  public static final class Builder {
    private final ApiClient client;
    private final MemberList members;
    private final SetOnce<List<Master>> masters = new SetOnce<>("masters");
    private final SetOnce<Duration> limit = new SetOnce<>("limit");
    private final SetOnce<Duration> stallLimit = new SetOnce<>("stallLimit");

    private Builder(ApiClient client, MemberList members) {
      this.client = client;
      this.members = members;
    }

    /**
     * Sets all masters that shall have a vote, old and new ones; required. Members are found by
     * their addresses.
     */
    public Builder masters(List<Master> masters) {
      if (masters.isEmpty()) {
        throw new IllegalArgumentException("masters(…) needs at least one master");
      }
      this.masters.set(List.copyOf(masters));
      return this;
    }

    /** Sets how long the whole growth may take, more than zero; 1 h by default. */
    public Builder limit(Duration limit) {
      this.limit.set(Limits.positive("limit", limit));
      return this;
    }

    /**
     * Sets how long the operator may show no progress at all, more than zero; 15 min by default.
     * Members, revisions and reasons count as progress.
     */
    public Builder stallLimit(Duration limit) {
      stallLimit.set(Limits.positive("stallLimit", limit));
      return this;
    }

    /**
     * {@return the wait}
     *
     * @throws IllegalStateException if {@link #masters} is missing
     */
    public OperatorGrowth build() {
      KubeApi api = KubeApi.of(client);
      return new OperatorGrowth(
          api,
          new GrowthPlan(
              api, members, masters.required(), limit.or(LIMIT), stallLimit.or(STALL_LIMIT)));
    }

    @Override
    public String toString() {
      return "OperatorGrowth at " + client.getBasePath() + ", not built yet";
    }
  }
}
