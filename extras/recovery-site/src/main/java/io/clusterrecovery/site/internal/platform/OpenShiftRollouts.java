package io.clusterrecovery.site.internal.platform;

import static io.clusterrecovery.k8s.ControlPlaneOperator.API_SERVER;
import static io.clusterrecovery.k8s.ControlPlaneOperator.CONTROLLER_MANAGER;
import static io.clusterrecovery.k8s.ControlPlaneOperator.ETCD;
import static io.clusterrecovery.k8s.ControlPlaneOperator.SCHEDULER;

import io.clusterrecovery.Master;
import io.clusterrecovery.MemberList;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdStore;
import io.clusterrecovery.k8s.ByRelease;
import io.clusterrecovery.k8s.OperatorGrowth;
import io.clusterrecovery.k8s.OperatorRedeployer;
import io.clusterrecovery.k8s.QuorumGuard;
import io.clusterrecovery.k8s.StableCluster;
import io.clusterrecovery.site.WaitLimit;
import io.clusterrecovery.site.internal.cluster.WaitLimits;
import io.clusterrecovery.site.internal.recovery.RetryingStep;
import io.clusterrecovery.site.internal.recovery.StepPair;
import io.kubernetes.client.openapi.ApiClient;
import java.util.List;

/**
 * The rollouts of OpenShift's operators after a restore, as the documentation of each release has
 * it.
 *
 * @param reason for forced rollouts; the same again forces nothing
 */
public record OpenShiftRollouts(
    ApiClient client, EtcdCluster etcd, String reason, WaitLimits limits) {
  /** Since 4.18, rollouts are forced only if nothing moves. */
  public static final int BY_THEMSELVES = 18;

  /** {@return a step after which each of these masters has a vote in etcd, after a restore} */
  public RecoveryStep<List<MemberList.Entry>> growth(List<Master> masters) {
    return guarded(
        ByRelease.on(
            client,
            BY_THEMSELVES,
            new StepPair<>(etcdRedeployer(), wait(masters)),
            etcdRedeployer().ifStalled(wait(masters))));
  }

  /**
   * {@return the same for a cluster that was not restored: forced rollouts only if nothing moves}
   */
  RecoveryStep<List<MemberList.Entry>> growthByItself(List<Master> masters) {
    return guarded(etcdRedeployer().ifStalled(wait(masters)));
  }

  private <R> RecoveryStep<R> guarded(RecoveryStep<R> step) {
    return RetryingStep.of(QuorumGuard.on(client).build().during(RetryingStep.of(step)));
  }

  private RecoveryStep<List<MemberList.Entry>> wait(List<Master> masters) {
    return RetryingStep.of(
        limits
            .set(
                WaitLimit.OPERATORS,
                OperatorGrowth.on(client, EtcdStore.of(etcd)),
                OperatorGrowth.Builder::limit)
            .masters(masters)
            .build());
  }

  private OperatorRedeployer.Builder redeployer() {
    return limits
        .set(WaitLimit.OPERATORS, OperatorRedeployer.on(client), OperatorRedeployer.Builder::limit)
        .reason(reason);
  }

  private OperatorRedeployer etcdRedeployer() {
    return redeployer().only(ETCD).build();
  }

  /** {@return a step after which the rest of the control plane knows etcd's members} */
  public RecoveryStep<String> ofAllOthers() {
    return RetryingStep.of(
        ByRelease.on(
            client,
            BY_THEMSELVES,
            redeployer()
                .only(API_SERVER, CONTROLLER_MANAGER, SCHEDULER)
                .build()
                .map(Object::toString),
            redeployer()
                .build()
                .ifStalled(
                    RetryingStep.of(
                        limits
                            .set(
                                WaitLimit.OPERATORS,
                                StableCluster.on(client),
                                StableCluster.Builder::limit)
                            .only(ETCD, API_SERVER, CONTROLLER_MANAGER, SCHEDULER)
                            .build()))
                .map(Object::toString)));
  }
}
