package io.clusterrecovery.etcd;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.internal.host.EtcdProcesses;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.PresenceDecision;
import io.clusterrecovery.etcd.internal.host.SystemdUnit;
import io.clusterrecovery.etcd.internal.host.UnitName;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.etcd.internal.platform.StandardMethod;
import io.clusterrecovery.etcd.internal.platform.systemd.SystemdCaches;
import io.clusterrecovery.etcd.internal.platform.systemd.SystemdMethod;
import io.clusterrecovery.etcd.internal.platform.systemd.SystemdRuntime;
import io.clusterrecovery.etcd.internal.platform.systemd.SystemdService;
import io.clusterrecovery.etcd.internal.setup.EtcdUnit;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * etcd run by systemd, as kubespray, packages of distributions and many hand-made clusters have it.
 * The SDK reads etcd's flags, {@code ETCD_…} variables or configuration file from the unit.
 * Immutable and thread-safe.
 *
 * <p>A restore works in this order, so that the old data stays in place until the restored data is
 * ready:
 *
 * <ol>
 *   <li>copies the tool given with {@link #tools}, if any, and the snapshot to {@code
 *       /var/lib/cluster-recovery/RUN}, digests compared;
 *   <li>restores it aside, with a fresh token and, where the tool can, with revisions raised a
 *       billion above any that was seen, and marked compacted, so that no watch goes on with an
 *       older cache; removes the tool again;
 *   <li>proves again that quorum is lost, and fences the other hosts that it was given;
 *   <li>stops etcd, moves the data directory aside, moves the restored one in;
 *   <li>starts etcd; restarts what {@link #restarting} names once etcd is verified; where the tool
 *       cannot raise revisions, also whatever else caches etcd's content on the host: API server,
 *       controllers, scheduler, kubelet and proxy, by their processes, in units of any name and in
 *       pods. Then it proves that none of these processes is older than the restored etcd.
 * </ol>
 *
 * <p>If the survivor shows the old cluster's id, the restored data gets it, with the old members as
 * removed. The unit's program then tries that data once, without a network, before the gate.
 *
 * <p>From the survivor's own data, it makes the new data after etcd has stopped:
 *
 * <ol>
 *   <li>the unit's program, without a network, applies the whole log to a copy of the data;
 *   <li>the tool restores that copy as above, and the program tries the result.
 * </ol>
 *
 * <p>Without a tool, or with etcd's v2 API, the program starts on the copy with {@code
 * --force-new-cluster} instead, which does not raise the revisions. The unit never has this flag.
 *
 * <p>With {@code memberHost(…)}, a member counts as stopped when its unit is stopped, no process
 * has its data open, and nothing listens on its ports. A second etcd with its own data and ports,
 * such as kubespray's {@code etcd-events}, continues to run. When a fenced host joins again, the
 * SDK starts etcd, and then the units in {@code restarting(…)}.
 *
 * <p>The fence also covers a control plane of static pods, as with kubespray, if {@code
 * --etcd-servers} has one of this member's client URLs. Otherwise its API server would serve the
 * restored state during the hold. The manifests wait in {@code
 * /var/lib/cluster-recovery/RUN/manifests} until the member votes again, or until a rollback.
 */
public final class SystemdEtcd extends SupervisedEtcd implements RestoreMethod, MemberStarter {
  private final String unit;
  private final List<String> restarting;
  private final Optional<Path> tools;

  private SystemdEtcd(String unit, List<String> restarting, Optional<Path> tools) {
    this.unit = unit;
    this.restarting = restarting;
    this.tools = tools;
  }

  /**
   * {@return etcd that runs as the given unit}
   *
   * @param unit the unit's name, such as {@code etcd}
   */
  public static SystemdEtcd unit(String unit) {
    return new SystemdEtcd(UnitName.require(unit), List.of(), Optional.empty());
  }

  /**
   * {@return this, with units that are restarted after a restore} Name all units that cache etcd's
   * data: the API server first, then its controllers. If a Kubernetes program runs on the host in
   * another way, such as a static pod, the SDK restarts it there. A static API server and its
   * kubelet need no name.
   */
  public SystemdEtcd restarting(String... units) {
    List<String> named = List.of(units).stream().map(UnitName::require).toList();
    return new SystemdEtcd(unit, named, tools);
  }

  /**
   * {@return this, with an {@code etcdutl} that the SDK uploads to hosts without one} The SDK finds
   * out only on the host whether this program can raise revisions, so a plan assumes that it
   * cannot.
   *
   * @param etcdutl the program on this machine, for the operating system of the host; use the
   *     version of etcd
   */
  public SystemdEtcd tools(Path etcdutl) {
    return new SystemdEtcd(
        unit, restarting, Optional.of(Objects.requireNonNull(etcdutl, "etcdutl")));
  }

  @Override
  public Restoration prepare(Order order, RunContext run, Plan.Builder plan) {
    return method().prepare(order, run, plan);
  }

  @Override
  public Restoration prepareOwnData(OwnDataOrder order, RunContext run, Plan.Builder plan) {
    return method().prepareOwnData(order, run, plan);
  }

  @Override
  public boolean restoresOwnData() {
    return true;
  }

  @Override
  public Optional<String> dataDirectory(RemoteHost host) {
    return EtcdUnit.of(host, unit).dataDirectory();
  }

  /**
   * The member runs if its unit does, or if any other process has its log open. A unit that systemd
   * is about to start again counts as running.
   */
  @Override
  public EtcdPresence presence(RemoteHost host, EtcdMember member) {
    SystemdUnit seen = SystemdUnit.of(host, unit);
    if (!seen.exists()) {
      return RestoreMethod.super.presence(host, member);
    }
    return seen.running()
        ? EtcdPresence.runs("as unit " + unit)
        : new PresenceDecision(member, EtcdProcesses.at(host, dataDirectory(host))).presence();
  }

  @Override
  public Consumer<RunContext> prepareRestart(
      RemoteHost host, boolean revisionsRaised, RunContext run, Plan.Builder plan) {
    return prepareRestart(new Restart(host, revisionsRaised, false), run, plan);
  }

  @Override
  public Consumer<RunContext> prepareRestart(Restart order, RunContext run, Plan.Builder plan) {
    return new SystemdCaches(unit, restarting, order.host(), RunFolder.of(run.runId()))
        .prepareRestart(order, HostInventory.readPrograms(order.host()), plan);
  }

  @Override
  public boolean holdsControllers() {
    return true;
  }

  /**
   * Stops a control plane of static pods that uses this etcd, and moves its manifests aside. Stops
   * the units named by {@link #restarting} and then etcd's, and keeps each from starting by a
   * condition in a drop-in, which holds for units in {@code /etc} too, where {@code systemctl mask}
   * does not. A host that runs etcd without this unit is refused; without etcd and these units it
   * has nothing to stop.
   */
  @Override
  public Consumer<RunContext> prepareFence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return method().prepareFence(other, this, run, plan);
  }

  @Override
  public Consumer<RunContext> prepareUnfence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return method().prepareUnfence(other, run, plan);
  }

  @Override
  public Undo prepareUndo(RemoteHost host, RunId undone, RunContext run, Plan.Builder plan) {
    return method().prepareUndo(host, undone, plan);
  }

  @Override
  public Start prepareStart(JoiningMember member, RunContext run, Plan.Builder plan) {
    return method().prepareStart(member, run, plan);
  }

  @Override
  public List<Refusal> check(String name, RemoteHost host) {
    return method().check(name, host);
  }

  @Override
  public List<Refusal> checkNew(String name, RemoteHost host) {
    return method().checkNew(name, host);
  }

  @Override
  EtcdService service() {
    return new SystemdService(unit);
  }

  @Override
  Optional<InventoryMethod> byInventory() {
    return Optional.of(new SystemdMethod(unit, restarting, tools));
  }

  private StandardMethod method() {
    return new StandardMethod(
        (host, folder) -> SystemdRuntime.read(host, unit, restarting, folder), tools);
  }

  @Override
  public String toString() {
    return "systemd unit " + unit;
  }
}
