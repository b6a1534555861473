package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.KubeadmJoin;
import io.clusterrecovery.etcd.KubeadmStaticPods;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.MemberStarter.JoiningMember;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.platform.KubeadmGrowth;
import io.clusterrecovery.site.internal.platform.KubeadmJoinWait;
import io.clusterrecovery.site.internal.platform.KubeadmType;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SiteSettings;
import io.clusterrecovery.site.internal.remedy.MovedMasters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Masters that {@code kubeadm} has made. Immutable and thread-safe.
 *
 * <ol>
 *   <li>Lost nodes and their mirror pods are deleted, since kubeadm would ask the members of etcd
 *       that those pods name.
 *   <li>New masters join one by one: kubeadm starts etcd, the master's certificate requests are
 *       approved, and the end of {@code kubeadm join} is awaited.
 * </ol>
 */
public final class KubeadmPlatform implements SitePlatform {
  private static final String JOINED = "wait for kubeadm join";

  private final KubeadmStaticPods restore;
  private final Function<RecoverySite, KubeadmJoin> join;

  private KubeadmPlatform(KubeadmStaticPods restore, Function<RecoverySite, KubeadmJoin> join) {
    this.restore = restore;
    this.join = join;
  }

  /**
   * {@return a platform whose new masters join by such configurations}
   *
   * @param configuration gives the text of kubeadm's {@code JoinConfiguration}, as {@link
   *     KubeadmJoin#configuredBy} takes it
   */
  public static KubeadmPlatform joining(Function<JoiningMember, Secret> configuration) {
    KubeadmJoin join = KubeadmJoin.configuredBy(configuration);
    return new KubeadmPlatform(
        KubeadmStaticPods.ofHost(), site -> join.like(site.host(site.survivor())));
  }

  /**
   * {@return a platform whose new masters join by the help of the survivor, which makes the token
   * and uploads the certificates}
   *
   * @param more further settings for a new master, as {@link KubeadmJoin#invitedBy} takes them; may
   *     be called for several masters at once
   */
  public static KubeadmPlatform joiningBySurvivor(Function<JoiningMember, String> more) {
    requireNonNull(more, "more");
    return new KubeadmPlatform(
        KubeadmStaticPods.ofHost(),
        site -> KubeadmJoin.invitedBy(site.host(site.survivor()), more));
  }

  /**
   * {@return this platform, with an {@code etcdutl} for a survivor that has none}
   *
   * @param etcdutl the program on this machine, as {@link KubeadmStaticPods#tools} takes it
   */
  public KubeadmPlatform tools(Path etcdutl) {
    return new KubeadmPlatform(restore.tools(etcdutl), join);
  }

  @Override
  public RestoreMethod restoreMethod(RecoverySite site) {
    return restore;
  }

  @Override
  public Optional<MemberStarter> rejoining() {
    return Optional.of(restore);
  }

  @Override
  public Optional<MemberStarter> joining(RecoverySite site) {
    return Optional.of(join.apply(site));
  }

  @Override
  public List<Refusal> checkAdmission(RecoverySite site) {
    KubeadmJoin starter = join.apply(site);
    List<Refusal> refusals = new ArrayList<>(starter.checkMaster());
    Concurrently.map(newMembers(site), starter::checkPreflight).forEach(refusals::addAll);
    return refusals;
  }

  @Override
  public void describeNewMasters(RecoverySite site, Plan.Builder plan) {
    join.apply(site).describeSetUp(newMembers(site), plan);
  }

  private static List<JoiningMember> newMembers(RecoverySite site) {
    SiteSettings settings = site.unwrap().settings();
    return settings.masters().there().stream()
        .map(master ->
            new JoiningMember(
                settings.memberName(master),
                settings.peerUrl(master),
                site.host(master),
                MemberStarter.Stage.NEW,
                "",
                List.of()))
        .toList();
  }

  @Override
  public RecoveryOrder order() {
    return RecoveryOrder.ONE_BY_ONE;
  }

  @Override
  public void addGrowth(LostMastersRecoveryBuilder<RestoreResult> recovery, RecoverySite site) {
    Site inside = site.unwrap();
    List<String> lost = inside.lostNames();
    recovery
        .forgetting(found ->
            new LostNodes(
                site.kubernetes(),
                Stream.concat(lost.stream(), inside.parts().findOwnOldNodes().stream())
                    .distinct()
                    .toList(),
                found.restored().verifiedAt()))
        .growth(found -> SitePlatform.super.expander(site, found.masters()).build())
        .after(
            RecoveryPart.APPROVAL,
            JOINED,
            found -> KubeadmJoinWait.of(found.masters().get(0), inside))
        .describe(JOINED, "change nothing");
  }

  /** The whole recovery has steps of their own for the lost Nodes and for the end of each join. */
  @Override
  public MemberExpander.Builder expander(RecoverySite site, List<Master> masters) {
    return SitePlatform.super
        .expander(site, masters)
        .within(new KubeadmGrowth(site.unwrap(), masters)::around);
  }

  /** {@return the cluster's platform, which makes these moves} Only kubeadm's masters can move. */
  static SitePlatform withMoves(Cluster cluster, Master survivor, MovedMasters moved) {
    SiteSection settings = cluster.document().platformSettings();
    if (moved.isEmpty()) {
      return cluster.platform().onSite(settings, survivor);
    }
    KubeadmPlatform usual = KubeadmType.platformOf(settings);
    KubeadmStaticPods restore = usual.restore;
    for (Map.Entry<Master, String> one : moved.from().entrySet()) {
      Master now = one.getKey();
      restore =
          restore.moving(cluster.memberOf(cluster.host(now.name())), one.getValue(), now.address());
    }
    return new KubeadmPlatform(restore, usual.join);
  }

  @Override
  public String toString() {
    return restore.toString();
  }
}
