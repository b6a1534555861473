package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.master.KubeadmTraces;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The takeover of a host on which kubeadm has been at work. Its kubelet stops, so that its old Node
 * can go, and a record on the host lets the join reset it. The record stays until the remedy's end:
 * a resumed run must choose the same join.
 *
 * @param traces those on this host
 * @param peer those on a working master
 * @param inPlace whether the host has the address of a master that the change replaces or adds
 * @param ownNames the names that the master's Node can have
 * @param reportsHere tells whether the kubelet of a Node reports to this cluster
 */
public record KubeadmTakeover(
    Master master,
    RemoteHost host,
    KubeadmTraces traces,
    KubeadmTraces peer,
    boolean inPlace,
    KubeletLogin kubelet,
    List<String> ownNames,
    Predicate<String> reportsHere) {
  private static final String BEGIN = HostScripts.load(KubeadmTakeover.class, "take-over.sh");

  /**
   * {@return why the host may be in use for something else} Another cluster's etcd data is for
   * {@code HistoryCheck} to judge.
   */
  public Optional<Refusal> refusal() {
    return kubelet.refusal(master, ownNames).or(this::refuseByFiles);
  }

  private Optional<Refusal> refuseByFiles() {
    boolean foreign = traces.isForeignTo(peer);
    boolean meant =
        traces.hasControlPlane()
            ? inPlace || !foreign || traces.hasData()
            : inPlace && !foreign && isOwnNode();
    return !traces.isNode() || meant
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.MEMBER_ALREADY_THERE,
                "%s cannot become a master, because it is a %s of %s."
                    .formatted(
                        master,
                        traces.hasControlPlane() ? "master" : "worker",
                        foreign ? "another cluster" : "this cluster, or of a copy of it"),
                "Check that this is the right host. If so, drain its Node, run 'kubeadm reset' there, and plan again."));
  }

  /**
   * A stopped kubelet leaves its pods running. A copy of this cluster has its authority, and can
   * have its names.
   */
  private boolean isOwnNode() {
    return kubelet
        .node()
        .map(name -> kubelet.isOneOf(ownNames) && (!kubelet.runs() || reportsHere.test(name)))
        .orElse(true);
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
    Optional<Refusal> refusal = refusal();
    refusal.ifPresentOrElse(plan::refuse, () -> plan.change(change));
    if (traces.hasLeftovers() && refusal.isEmpty()) {
      plan.warn(
          "%s joins anew, after 'kubeadm reset' has ended all pods there. Its old data, manifests and keys are kept below /var/lib/cluster-recovery. It gets the manifests of a master that works."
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
