package io.clusterrecovery.etcd.internal.platform.kubeadm;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Link;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Poll;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.etcd.internal.components.ComponentWatch;
import io.clusterrecovery.internal.shared.Setting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Waits for the end of {@code kubeadm join} on a host. */
public record KubeadmEnd(KubeadmJob job, Duration limit) implements RecoveryStep<CommandResult> {

  @Override
  public String operation() {
    return "wait for kubeadm join";
  }

  @Override
  public Prepared<CommandResult> prepare(RunContext run) {
    Plan.Builder plan = Plan.of(operation(), job.host().name());
    if (!job.exists()) {
      plan.refuse(
          Code.STEP_REFUSED,
          "kubeadm join for member %s was not started on %s."
              .formatted(job.member(), labelOf(job.host())),
          "Add the member %s first.".formatted(Setting.WITH_EXPANDER));
    }
    return new Prepared<>(
        plan.build(),
        acting ->
            ComponentWatch.of(List.of(job.host()), Link.Part.KUBELET)
                .onlyExplaining()
                .await(acting, waiting(), () -> look(acting)));
  }

  private Wait waiting() {
    return Wait.named("kubeadm join ended on " + labelOf(job.host()), limit);
  }

  private Poll<CommandResult> look(RunContext run) {
    Optional<CommandResult> ended = job.result();
    if (ended.filter(result -> result.out().contains(KubeadmJob.NOT_REVOKED)).isPresent()) {
      run.remains(KubeadmMaster.revokeByHand(job.member()));
    }
    return ended
        .map(result -> result.succeeded() ? Poll.done(result) : failed(result))
        .orElse(Poll.notYet("kubeadm still runs"));
  }

  private Poll<CommandResult> failed(CommandResult result) {
    return Poll.never(
        Code.COMMAND_FAILED,
        "kubeadm join on %s ended with %s.".formatted(labelOf(job.host()), result.summary()),
        "The new etcd member is a voter and stays in the cluster. Correct the cause in kubeadm's output. Then abandon this run, and let 'recover replace' join the host anew. Or finish the join by hand, and resume.");
  }
}
