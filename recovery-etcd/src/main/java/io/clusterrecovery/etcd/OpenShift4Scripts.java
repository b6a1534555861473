package io.clusterrecovery.etcd;

import io.clusterrecovery.Plan;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.platform.RefusedRestoration;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Fence;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Files;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Restart;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Restorations;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Service;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Undo;
import io.clusterrecovery.etcd.internal.platform.staticpod.KubeletPod;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restores etcd with the scripts that OpenShift 4.12 and later put on each master. Immutable and
 * thread-safe.
 *
 * <p>The SDK reads the release from the host, also while the API is down. It uses these scripts:
 *
 * <table>
 * <caption>Scripts by what is restored</caption>
 * <tr><th>restored</th><th>4.12 to 4.17</th><th>4.18 and later</th></tr>
 * <tr><td>the survivor's own data</td>
 *     <td>{@code cluster-backup.sh --force}, then {@code cluster-restore.sh}</td>
 *     <td>{@code quorum-restore.sh}</td></tr>
 * <tr><td>a backup</td><td>{@code cluster-restore.sh}</td><td>{@code cluster-restore.sh}</td></tr>
 * </table>
 *
 * <p>The scripts check little and have no time limit. So the SDK checks first. It works in this
 * order:
 *
 * <ol>
 *   <li>pulls etcd's image if the host does not have it, and copies the backup to {@code
 *       /var/lib/cluster-recovery/RUN}, digests compared;
 *   <li>proves again that quorum is lost, and fences the other hosts that it was given;
 *   <li>moves the manifests of the control plane aside, stops the kubelet, and ends the containers.
 *       The scripts then have nothing to wait for;
 *   <li>moves or copies the old data aside, and moves away what the script would delete or stumble
 *       over;
 *   <li>runs the script as a detached command, and reports its output line by line;
 *   <li>starts the kubelet with etcd alone;
 *   <li>once etcd is verified, replaces the script's pod with the usual one, and verifies etcd
 *       again. The script's pod would throw out new members at its next start, or not start again;
 *   <li>moves the other manifests back, and waits for a container of each.
 * </ol>
 */
public final class OpenShift4Scripts extends SupervisedEtcd implements RestoreMethod {
  /** Each script's default limit, in minutes: {@value}. */
  public static final int DEFAULT_LIMIT_MINUTES = 15;

  private final Optional<Path> staticResources;
  private final Duration limit;

  private OpenShift4Scripts(Optional<Path> staticResources, Duration limit) {
    this.staticResources = staticResources;
    this.limit = limit;
  }

  static OpenShift4Scripts usual() {
    return new OpenShift4Scripts(Optional.empty(), Duration.ofMinutes(DEFAULT_LIMIT_MINUTES));
  }

  /**
   * {@return this, with the second file of the backup} By default, the SDK takes the file with the
   * same date that lies beside the snapshot.
   *
   * @param file a {@code static_kuberesources_DATE.tar.gz} by {@code cluster-backup.sh}
   * @throws IllegalStateException if one was given already
   */
  public OpenShift4Scripts staticResources(Path file) {
    return new OpenShift4Scripts(
        Optional.of(SetOnce.value("staticResources", staticResources.orElse(null), file)), limit);
  }

  /**
   * {@return this, with a time limit for each script} At the limit, the SDK stops waiting, but the
   * script continues. Run the restore again to continue waiting.
   *
   * @param limit more than zero; {@value #DEFAULT_LIMIT_MINUTES} minutes by default
   */
  public OpenShift4Scripts scriptLimit(Duration limit) {
    return new OpenShift4Scripts(staticResources, Limits.positive("scriptLimit", limit));
  }

  @Override
  EtcdService service() {
    return new OpenShift4Service();
  }

  @Override
  public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
    return new OpenShift4Restorations(run, plan)
        .fromBackup(order, staticResources, limit)
        .orElseGet(RefusedRestoration::new);
  }

  @Override
  public Restoration prepareOwnData(OwnDataOrder order, RunContext run, Plan.Builder plan) {
    return new OpenShift4Restorations(run, plan)
        .fromOwnData(order, limit)
        .orElseGet(RefusedRestoration::new);
  }

  @Override
  public boolean restoresOwnData() {
    return true;
  }

  /** The keys are in a revision of the API server's pod, on the host or in the backup. */
  @Override
  public boolean checksEncryptionKeys() {
    return true;
  }

  @Override
  public Optional<String> dataDirectory(RemoteHost host) {
    return Optional.of(OpenShift4Files.DATA);
  }

  /** The member may run as long as the kubelet has its manifest. */
  @Override
  public EtcdPresence presence(RemoteHost host, EtcdMember member) {
    return new KubeletPod(host, OpenShift4Files.ETCD_MANIFEST)
        .presence(member, dataDirectory(host));
  }

  /** All that uses etcd on this host was stopped before, and starts anew in any case. */
  @Override
  public Consumer<RunContext> prepareRestart(
      RemoteHost host, boolean revisionsRaised, RunContext run, Plan.Builder plan) {
    return OpenShift4Restart.prepare(host, run, plan);
  }

  /**
   * From 4.18 on, stops etcd alone, as {@code disable-etcd.sh} does. Before that, stops the whole
   * control plane, because revisions may go back. Both also hold after a reboot.
   */
  @Override
  public Consumer<RunContext> prepareFence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return OpenShift4Fence.prepare(other, this, run, plan);
  }

  /** Moves the manifests back from where a fence has moved them; the kubelet starts them. */
  @Override
  public Consumer<RunContext> prepareUnfence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return OpenShift4Fence.prepareLift(other, plan);
  }

  /**
   * Ends the script if it runs; stops kubelet and control plane; moves what was restored to a
   * numbered folder, and the old data, or its copy, back; then puts the manifests back, and starts
   * the kubelet if it ran before. Nothing is awaited, since without quorum neither etcd nor an API
   * server gets ready.
   */
  @Override
  public Undo prepareUndo(RemoteHost host, RunId undone, RunContext run, Plan.Builder plan) {
    return OpenShift4Undo.prepare(host, undone, plan);
  }

  @Override
  public String toString() {
    return "scripts of OpenShift 4";
  }
}
