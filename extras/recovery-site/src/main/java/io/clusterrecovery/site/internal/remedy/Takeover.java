package io.clusterrecovery.site.internal.remedy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.HostCommands;
import io.clusterrecovery.internal.shared.HostScripts;
import io.clusterrecovery.internal.shared.KubeadmTraces;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The takeover of a host on which kubeadm has been at work. Its kubelet stops, so that its old Node
 * can go, and a record on the host lets the join reset it. The record stays until the remedy's end:
 * a resumed run must choose the same join.
 *
 * @param traces those on this host
 * @param peer those on a working master
 * @param inPlace whether the host has the address of a master that the change replaces or adds
 */
public record Takeover(
    Master master, RemoteHost host, KubeadmTraces traces, KubeadmTraces peer, boolean inPlace) {
  private static final String BEGIN = HostScripts.load(Takeover.class, "take-over.sh");

  /**
   * {@return why the host may be in use for something else} Another cluster's etcd data is for
   * {@code HistoryCheck} to judge.
   */
  public Optional<Refusal> refusal() {
    boolean foreign = traces.isForeignTo(peer);
    boolean meant =
        traces.hasControlPlane() ? inPlace || !foreign || traces.hasData() : inPlace && !foreign;
    return !traces.isNode() || meant
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.MEMBER_ALREADY_THERE,
                "%s cannot become a master, because it is a %s of %s cluster."
                    .formatted(
                        master,
                        traces.hasControlPlane() ? "master" : "worker",
                        foreign ? "another" : "this"),
                "Check that this is the right host. If so, drain its Node, run 'kubeadm reset' there, and plan again."));
  }

  /** {@return the action} Adds its change or its refusal to the plan. */
  public Consumer<RunContext> addTo(Plan.Builder plan) {
    Change change =
        Change.of(
            "take-over@" + host.name(),
            "stop the kubelet, for a new join",
            host.name(),
            "may run",
            "stopped");
    refusal().ifPresentOrElse(plan::refuse, () -> plan.change(change));
    if (traces.hasLeftovers() && refusal().isEmpty()) {
      plan.warn(
          "%s joins anew, after 'kubeadm reset' has ended all pods there. Its old data, manifests and keys are kept below /var/lib/cluster-recovery; edits of its manifests do not come back."
              .formatted(master.name()));
    }
    return run ->
        run.change(
            change,
            () -> {
              HostCommands.runScript(
                  host,
                  "stopping the kubelet",
                  BEGIN,
                  KubeadmTraces.TAKEOVER,
                  run.runId().toString());
            });
  }

  /** Deletes the record, if the host has one. */
  public static void end(RemoteHost host) {
    HostCommands.runChecked(
        host, "ending the takeover", Command.of("rm", "-f", "--", KubeadmTraces.TAKEOVER).asRoot());
  }
}
