package io.clusterrecovery.site.internal.platform;

import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.NodeRemover;
import io.clusterrecovery.site.internal.recovery.Site;
import java.util.List;

/** Adds the work before and after {@code kubeadm join} to a growth that runs by itself. */
public record KubeadmGrowth(Site site, List<Master> masters) {
  public static final String APPROVAL_COMES_LATER =
      "With kubeadm, a new master makes its requests only while it joins, and Kubernetes usually approves them. If these masters have not joined yet, run the expander first.";

  public RecoveryStep<Membership> around(RecoveryStep<Membership> growth) {
    return new ForwardingStep<>(growth, run -> prepare(growth.prepare(run), run));
  }

  private Prepared<Membership> prepare(Prepared<Membership> growth, RunContext run) {
    if (!growth.plan().refusals().isEmpty()) {
      return growth;
    }
    Prepared<List<String>> nodes =
        NodeRemover.of(site.kubernetes(), findLostNodes(), run.clock().now()).prepare(run);
    return new Prepared<>(
        Plan.of(growth.plan().operation(), growth.plan().target())
            .addAll(nodes.plan())
            .addAll(growth.plan())
            .build(),
        acting -> {
          var _ = nodes.act().apply(acting);
          Membership members = growth.act().apply(acting);
          masters.forEach(master -> awaitJoin(master, acting));
          return members;
        });
  }

  /** A new master that has joined already may have a lost one's name. */
  private List<String> findLostNodes() {
    List<String> members = EtcdMember.listedBy(site.etcd()).stream().map(EtcdMember::name).toList();
    return site.lostNodes().stream()
        .map(Master::name)
        .filter(name -> !members.contains(name))
        .toList();
  }

  /** Without its kubelet's certificate, kubeadm does not end. */
  private void awaitJoin(Master master, RunContext run) {
    if (ControlPlane.findRegistration(site.kubernetes(), master.name()).isPresent()) {
      run.carryOut(KubeadmJoinWait.of(master, site));
    } else {
      run.line(
          "%s has no Node yet. Run the approver now: kubeadm waits for the kubelet's certificate."
              .formatted(master.name()));
    }
  }
}
