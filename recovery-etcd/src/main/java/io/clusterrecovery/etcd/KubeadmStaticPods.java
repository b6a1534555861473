package io.clusterrecovery.etcd;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.MemberStarter.Start;
import io.clusterrecovery.etcd.RestoreMethod.Order;
import io.clusterrecovery.etcd.RestoreMethod.OwnDataOrder;
import io.clusterrecovery.etcd.RestoreMethod.Restart;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.RestoreMethod.Undo;
import io.clusterrecovery.etcd.internal.host.HostInventory;
import io.clusterrecovery.etcd.internal.host.StaticPodFiles;
import io.clusterrecovery.etcd.internal.platform.InventoryMethod;
import io.clusterrecovery.etcd.internal.platform.StandardMethod;
import io.clusterrecovery.etcd.internal.platform.kubeadm.AddressChange;
import io.clusterrecovery.etcd.internal.platform.staticpod.KubeletPod;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodMethod;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodRules;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodRuntime;
import io.clusterrecovery.etcd.internal.platform.staticpod.StaticPodService;
import io.clusterrecovery.etcd.internal.status.EtcdService;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * etcd run by the kubelet from {@code etcd.yaml}, beside API server, controller manager and
 * scheduler, as kubeadm sets it up. Immutable and thread-safe.
 *
 * <p>The SDK reads the place of the manifests, etcd's flags, the data directory and the abilities
 * of the restore tool from the host. A restore works in this order, so that the old data stays in
 * place until the restored data is ready:
 *
 * <ol>
 *   <li>copies the snapshot, and {@code etcdutl} from {@link #tools} or else, if the host has none,
 *       from etcd's image, to {@code /var/lib/cluster-recovery/RUN}, digests compared;
 *   <li>restores it aside, with a fresh token and, where the tool can, with revisions raised a
 *       billion above any that was seen, and marked compacted, so that no watch goes on with an
 *       older cache; removes the tool again;
 *   <li>proves again that quorum is lost, and fences the other hosts that it was given;
 *   <li>moves the four manifests to {@code /var/lib/cluster-recovery/RUN/manifests}, so that not
 *       even a reboot starts them;
 *   <li>stops the kubelet and kills the containers of the four, until none of their processes is
 *       left; the kubelet would take until its next look at the manifests, and does not end pods at
 *       all if it has not reached an API server since it started;
 *   <li>moves the data directory's {@code member} aside, moves the restored one in;
 *   <li>writes {@code etcd.yaml} back, beside and by rename, starts the kubelet, and waits for a
 *       container of etcd;
 *   <li>once etcd is verified, moves the other manifests back likewise, and waits for a container
 *       of each.
 * </ol>
 *
 * <p>If the survivor shows the old cluster's id, the restored data gets it, with the old members as
 * removed. A copy of etcd's program from its image then tries that data once, without a network.
 *
 * <p>From the survivor's own data, it makes the new data after the pods have stopped: that program
 * applies the whole log to a copy of the data, the tool restores that copy as above, and the
 * program tries the result.
 *
 * <p>Where the program cannot run outside its pod, as with {@code noexec}, a copy of the data takes
 * the place of the old, and {@code etcd.yaml} has {@code --force-new-cluster} for one start. That
 * does not raise the revisions. The manifest is then put back as it was, byte by byte.
 *
 * <p>That also ends kube-proxy on the survivor, while the host's rules for Services stay in force.
 * This class is also a {@code MemberStarter}: it lets a fenced master join again with empty data,
 * its old node and certificates. To stop etcd by hand, move {@code etcd.yaml} out of the manifests'
 * folder, and put it back before you plan again.
 */
public final class KubeadmStaticPods extends SupervisedEtcd
    implements RestoreMethod, MemberStarter {
  private final Optional<Path> tools;

  private final List<AddressChange.Move> moves;

  private KubeadmStaticPods(Optional<Path> tools, List<AddressChange.Move> moves) {
    this.moves = moves;
    this.tools = tools;
  }

  /** {@return etcd as the manifests on the host describe it} */
  public static KubeadmStaticPods ofHost() {
    return new KubeadmStaticPods(Optional.empty(), List.of());
  }

  /**
   * {@return this, with an {@code etcdutl} that the SDK uploads to hosts without one}
   *
   * @param etcdutl the program on this machine, for the operating system of the host; use the
   *     version of etcd
   */
  public KubeadmStaticPods tools(Path etcdutl) {
    return new KubeadmStaticPods(Optional.of(Objects.requireNonNull(etcdutl, "etcdutl")), moves);
  }

  /**
   * {@return this, for a master whose IP address has changed} When a restore or a fence has stopped
   * its control plane, that host gets the new address in its manifests, kubeconfigs, kubelet
   * settings and certificates. A restore also needs {@link QuorumRestorerBuilder#acceptNewPeerUrl}.
   *
   * @throws IllegalArgumentException unless both are IP addresses of one family
   */
  public KubeadmStaticPods moving(String member, String oldAddress, String newAddress) {
    return new KubeadmStaticPods(
        tools,
        Stream.concat(
                moves.stream(), Stream.of(new AddressChange.Move(member, oldAddress, newAddress)))
            .toList());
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
  public boolean allowsClusterApi() {
    return true;
  }

  @Override
  public Optional<String> dataDirectory(RemoteHost host) {
    return StaticPodService.files(host).etcd().flatMap(StaticPodRules::dataDir);
  }

  /**
   * The member may run as long as the kubelet has its manifest: the kubelet waits up to five
   * minutes before it starts a container again that has failed.
   */
  @Override
  public EtcdPresence presence(RemoteHost host, EtcdMember member) {
    StaticPodFiles files = StaticPodService.files(host);
    return new KubeletPod(host, files.folder() + "/" + StaticPodFiles.ETCD)
        .presence(member, files.etcd().flatMap(StaticPodRules::dataDir));
  }

  /**
   * All of them, and the kubelet too, are started anew whether revisions were raised or not; where
   * they were not, so is what else caches etcd's content, and first.
   */
  @Override
  public Consumer<RunContext> prepareRestart(Restart order, RunContext run, Plan.Builder plan) {
    return byPods()
        .prepareRestart(
            order, HostInventory.read(order.host(), HostInventory.Part.PODS), run, plan);
  }

  @Override
  public Consumer<RunContext> prepareRestart(
      RemoteHost host, boolean revisionsRaised, RunContext run, Plan.Builder plan) {
    return prepareRestart(new Restart(host, revisionsRaised, false), run, plan);
  }

  @Override
  public boolean holdsControllers() {
    return true;
  }

  /**
   * Moves the manifests aside, stops the kubelet, kills the containers of the control plane, and
   * starts the kubelet again, which has other pods to care for. A host that runs etcd without its
   * manifest is refused; without etcd and these manifests it has nothing to stop.
   */
  @Override
  public Consumer<RunContext> prepareFence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return method().prepareFence(other, this, run, plan);
  }

  /** Moves the manifests back from where a fence has moved them; the kubelet starts them. */
  @Override
  public Consumer<RunContext> prepareUnfence(RemoteHost other, RunContext run, Plan.Builder plan) {
    return method().prepareUnfence(other, run, plan);
  }

  /**
   * Moves the manifests aside again, where they are not, and stops as for a restore; moves what was
   * restored, or forced, to a numbered folder, and the old data, or its copy, back; then moves the
   * manifests back, and starts the kubelet if it ran before. Nothing is awaited, since without
   * quorum neither etcd nor an API server gets ready.
   */
  @Override
  public Undo prepareUndo(RemoteHost host, RunId undone, RunContext run, Plan.Builder plan) {
    return method().prepareUndo(host, undone, plan);
  }

  /**
   * Lets etcd join again on a host that has been a master of this cluster, such as one that a
   * restore has fenced. Its old data is moved aside, and its manifest gets the flags for the join.
   * The other manifests go back when the member votes. For an empty host, use {@link KubeadmJoin}.
   */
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
    return new StaticPodService();
  }

  @Override
  Optional<InventoryMethod> byInventory() {
    return Optional.of(byPods());
  }

  private StandardMethod method() {
    return new StandardMethod(
        (host, folder) -> byPods().adapt(StaticPodRuntime.read(host, folder)), tools);
  }

  private StaticPodMethod byPods() {
    return new StaticPodMethod(
        tools,
        AddressChange.byMember(moves),
        moves.stream()
            .collect(
                Collectors.toMap(
                    AddressChange.Move::member, AddressChange.Move::to, (first, last) -> last)));
  }

  @Override
  public String toString() {
    return "static pods of kubeadm";
  }
}
