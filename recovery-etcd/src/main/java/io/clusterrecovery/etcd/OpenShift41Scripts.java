package io.clusterrecovery.etcd;

import io.clusterrecovery.ClusterProxy;
import io.clusterrecovery.ClusterProxySource;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.internal.platform.openshift41.MemberPodStart;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Fence;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41HostScripts;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Proxy;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Restore;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Service;
import io.clusterrecovery.etcd.internal.platform.openshift41.OpenShift41Undo;
import io.clusterrecovery.etcd.internal.platform.openshift41.ScriptSettings;
import io.clusterrecovery.etcd.internal.platform.staticpod.KubeletPod;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restores etcd with {@code /usr/local/bin/etcd-snapshot-restore.sh}, as the documentation of
 * OpenShift 4.2 describes (section 3.2), on 4.1 to 4.3. As a {@link MemberStarter}, it lets a
 * master join again that has etcd's certificates. Immutable and thread-safe.
 *
 * <p>The script checks little, and most of that only after it has deleted the old data. So the SDK
 * checks first. It works in this order:
 *
 * <ol>
 *   <li>refuses if a program that the script needs is missing, if the host's DNS name does not
 *       resolve to the host's own address, or if {@code /home/core} has too little space;
 *   <li>finds the proxy: the given one, else the cluster's, else the kubelet's; connections to
 *       masters and to etcd do not use it;
 *   <li>puts back manifests that an earlier, unfinished run of the script moved away, and moves the
 *       script's folder {@code /home/core/assets} to {@code /var/lib/cluster-recovery/RUN}.
 *       Otherwise the script would start all manifests in that folder, and would not copy the data
 *       again;
 *   <li>copies the snapshot to {@code /var/lib/cluster-recovery/RUN}, digests compared;
 *   <li>proves again that quorum is lost;
 *   <li>runs the script as a detached command in {@code /home/core}, with the member's name and URL
 *       from the host, and reports its output line by line. <b>All containers on the host stop</b>,
 *       including workloads. If the kubelet does not stop etcd's pod within a minute, stops the
 *       kubelet and the pod. That happens when the kubelet has not reached an API server since it
 *       started;
 *   <li>checks that the manifests are the same as before and that the kubelet runs, and compares
 *       the snapshot's compacted revision, if the restore tool prints it;
 *   <li>moves the script's copy of the old data and the rest of its folder to {@code
 *       /var/lib/cluster-recovery/RUN}.
 * </ol>
 *
 * <p>At the time limit, the SDK stops waiting, but the script continues. Run the restore again to
 * continue waiting, or roll back: that stops the script first.
 */
public final class OpenShift41Scripts extends SupervisedEtcd
    implements RestoreMethod, MemberStarter {
  /** The script's default limit, in minutes: {@value}. */
  public static final int DEFAULT_LIMIT_MINUTES = 15;

  private final ScriptSettings script;

  private OpenShift41Scripts(ScriptSettings script) {
    this.script = script;
  }

  static OpenShift41Scripts usual() {
    return new OpenShift41Scripts(ScriptSettings.within(Duration.ofMinutes(DEFAULT_LIMIT_MINUTES)));
  }

  /**
   * {@return this, with a proxy for the script} The SDK then does not look for a proxy itself. It
   * adds the masters and etcd's names to the proxy's exceptions.
   *
   * @throws IllegalStateException if one was given already
   */
  public OpenShift41Scripts proxy(ClusterProxy proxy) {
    return new OpenShift41Scripts(script.withProxy(proxy));
  }

  /**
   * {@return this, with the cluster's own proxy for the script} If the cluster does not answer, for
   * example without quorum, or has no proxy, the SDK takes the proxy from the kubelet's unit on the
   * host. That is also the default.
   *
   * @throws IllegalStateException if one was given already
   */
  public OpenShift41Scripts proxyFrom(ClusterProxySource source) {
    return new OpenShift41Scripts(script.withProxyFrom(source));
  }

  /**
   * {@return this, with a time limit for the script}
   *
   * @param limit more than zero; {@value #DEFAULT_LIMIT_MINUTES} minutes by default
   */
  public OpenShift41Scripts scriptLimit(Duration limit) {
    return new OpenShift41Scripts(script.withLimit(limit));
  }

  @Override
  public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
    return OpenShift41Restore.prepare(
        order,
        facts -> script.proxyOf(order.host(), OpenShift41Proxy.direct(facts)),
        script.limit(),
        run,
        plan);
  }

  /** The script stops and starts every container of the host. */
  @Override
  public Duration usualTime() {
    return Duration.ofMinutes(2);
  }

  /** Where the script has removed the data and failed, its copy of it is what there is. */
  @Override
  public Optional<String> dataDirectory(RemoteHost host) {
    return Optional.of(OpenShift41HostScripts.whereDataIs(host));
  }

  /** The member may run as long as the kubelet has its manifest. */
  @Override
  public EtcdPresence presence(RemoteHost host, EtcdMember member) {
    return new KubeletPod(host, "/etc/kubernetes/manifests/etcd-member.yaml")
        .presence(member, dataDirectory(host));
  }

  /** Moves the control plane's manifests aside, and stops its pods. */
  @Override
  public Consumer<RunContext> prepareFence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return OpenShift41Fence.prepare(other, run, plan);
  }

  @Override
  public Consumer<RunContext> prepareUnfence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return OpenShift41Fence.prepareLift(other, plan);
  }

  @Override
  public Start prepareStart(JoiningMember member, RunContext run, Plan.Builder plan) {
    return MemberPodStart.prepareRejoin(member, run, plan);
  }

  @Override
  EtcdService service() {
    return new OpenShift41Service();
  }

  /** The script has started everything anew. */
  @Override
  public Consumer<RunContext> prepareRestart(
      RemoteHost host, boolean revisionsRaised, RunContext run, Plan.Builder plan) {
    return nothing -> {};
  }

  /**
   * Ends the script if it runs; stops the kubelet and all containers; moves what was restored to a
   * numbered folder, and the script's copy of the old data back; puts the manifests back, and
   * starts the kubelet if it ran before. Nothing is awaited, since without quorum neither etcd nor
   * an API server gets ready.
   */
  @Override
  public Undo prepareUndo(RemoteHost host, RunId undone, RunContext run, Plan.Builder plan) {
    return OpenShift41Undo.prepare(host, undone, plan);
  }

  @Override
  public String toString() {
    return "scripts of OpenShift 4.1";
  }
}
