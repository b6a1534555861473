package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.etcd.EtcdBackup;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.OpenShift4;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.internal.shared.plan.Goal;
import io.clusterrecovery.k8s.ByRelease;
import io.clusterrecovery.k8s.OvnRenewal;
import io.clusterrecovery.site.internal.platform.KubeletReturn;
import io.clusterrecovery.site.internal.platform.OpenShiftRollouts;
import io.clusterrecovery.site.internal.recovery.RestoredNodes;
import io.clusterrecovery.site.internal.recovery.RetryingStep;
import io.clusterrecovery.site.internal.recovery.SkippedStep;
import io.clusterrecovery.site.internal.recovery.StepPair;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Masters of OpenShift 4.12 and later, whose operators let etcd grow. Immutable and thread-safe.
 *
 * <ol>
 *   <li>After the restore, waits until the survivor's kubelet reports. A master whose certificates
 *       are younger than the backup gets new ones first.
 *   <li>Deletes the nodes of lost masters, and lets OVN-Kubernetes start afresh on the masters. Not
 *       after {@code quorum-restore.sh}, whose procedure has no such step.
 *   <li>When the new masters are nodes, turns the quorum guard off, waits until etcd's operator has
 *       made voters of them, and turns the guard on. Before 4.18, forces a rollout of etcd first.
 *   <li>Before 4.18, forces rollouts of the API server, the controller manager and the scheduler.
 *       From 4.18 on, waits until the operators of the control plane are stable, and forces a
 *       rollout only of one that is stuck.
 *   <li>After the fresh backup, renews OVN-Kubernetes on the workers.
 * </ol>
 *
 * <p>Let the Machine API make new masters with {@link RecoverySiteBuilder#replacingMachines}, or
 * give hosts that you have made yourself.
 */
public final class OpenShift4Platform implements SitePlatform {
  private static final String OVN = "renew OVN-Kubernetes";
  private static final String OVN_ON_WORKERS = "renew OVN-Kubernetes on the workers";
  private static final String GROWTH = "grow etcd by its operator";

  private final RestoreMethod restore;
  private final Consumer<OvnRenewal.Builder> ovn;

  private final boolean workers;

  private OpenShift4Platform(
      RestoreMethod restore, Consumer<OvnRenewal.Builder> ovn, boolean workers) {
    this.workers = workers;
    this.restore = restore;
    this.ovn = ovn;
  }

  /** {@return a platform that restores etcd by the scripts of the release} */
  public static OpenShift4Platform scripts() {
    return restoring(OpenShift4.scripts());
  }

  /**
   * {@return a platform that restores etcd in that way}
   *
   * @param restore such as {@code OpenShift4.scripts()} with more settings
   */
  public static OpenShift4Platform restoring(RestoreMethod restore) {
    return new OpenShift4Platform(requireNonNull(restore, "restore"), renewal -> {}, true);
  }

  /**
   * {@return this platform, with more settings for OVN-Kubernetes} The hosts of masters that are
   * left and the names of lost nodes are given already.
   *
   * @param settings gives further hosts, or leaves actions out
   */
  public OpenShift4Platform ovn(Consumer<OvnRenewal.Builder> settings) {
    return new OpenShift4Platform(restore, ovn.andThen(settings), workers);
  }

  /** {@return this platform, leaving OVN-Kubernetes on the workers to you} */
  public OpenShift4Platform withoutOvnOnWorkers() {
    return new OpenShift4Platform(restore, ovn, false);
  }

  @Override
  public EtcdBackup completeSnapshot(EtcdBackup snapshot, RecoverySite site) {
    return snapshot.withOpenShiftFilesFrom(site.host(site.survivor()));
  }

  @Override
  public RestoreMethod restoreMethod(RecoverySite site) {
    return restore;
  }

  /** A new API server works when its operator knows the new members of etcd. */
  @Override
  public RecoveryOrder order() {
    return RecoveryOrder.GROWTH_BEFORE_BALANCER;
  }

  @Override
  public void addRenewal(LostMastersRecoveryBuilder<RestoreResult> recovery, RecoverySite site) {
    List<String> lost = site.lost().stream().map(Master::name).toList();
    OvnRenewal.Builder builder =
        OvnRenewal.on(site.kubernetes())
            .host(site.survivor().name(), site.host(site.survivor()))
            .lost(lost.toArray(String[]::new));
    site.remaining().forEach(master -> builder.host(master.name(), site.host(master)));
    ovn.accept(builder);
    OvnRenewal renewal = builder.build();
    recovery
        .forgetting(found -> forgetting(site, lost, found.restored()))
        .describe(
            RecoveryPart.FORGETTING.title(),
            KubeletReturn.INTENT
                + "; then delete the nodes of %sany former masters"
                    .formatted(lost.isEmpty() ? "" : String.join(", ", lost) + " and of "))
        .optionallyAfter(RecoveryPart.FORGETTING, OVN, found -> ifNeeded(renewal.onMasters(), site))
        .describe(
            OVN,
            "delete OVN's databases on the masters and restart its pods, if the release needs that");
    if (workers) {
      recovery
          .optionallyAfter(
              RecoveryPart.BACKUP, OVN_ON_WORKERS, found -> ifNeeded(renewal.onWorkers(), site))
          .needs(OVN_ON_WORKERS, RecoveryPart.BALANCER)
          .describe(OVN_ON_WORKERS, "restart OVN's pod on each worker that is up");
    }
  }

  private static RecoveryStep<?> forgetting(
      RecoverySite site, List<String> lost, RestoreResult restored) {
    Instant at = restored.verifiedAt();
    return new RestoredNodes(site.unwrap(), site.unwrap().settings(), restored)
        .addTo(
            new StepPair<>(
                new KubeletReturn(site.unwrap(), at), new LostNodes(site.kubernetes(), lost, at)));
  }

  /**
   * The procedure for {@code quorum-restore.sh} leaves OVN alone:
   * modules/dr-restoring-etcd-quorum-ha.adoc of openshift/openshift-docs.
   */
  private static RecoveryStep<Boolean> ifNeeded(OvnRenewal renewal, RecoverySite site) {
    RecoveryStep<Boolean> always = renewal.map(changes -> true);
    return RetryingStep.of(
        site.restorer().isFromOwnData()
            ? ByRelease.on(
                site.kubernetes(),
                OpenShiftRollouts.BY_THEMSELVES,
                always,
                new SkippedStep(
                    renewal.operation(), "quorum-restore.sh has kept the survivor's data"))
            : always);
  }

  @Override
  public void addGrowth(LostMastersRecoveryBuilder<RestoreResult> recovery, RecoverySite site) {
    recovery
        .after(
            RecoveryPart.GROWTH,
            GROWTH,
            found ->
                Goal.NEW_VOTERS.statedBy(
                    growth(site, found.masters(), found.restored().verifiedAt())))
        .operators(found -> rollouts(site, found.restored().verifiedAt()).ofAllOthers())
        .describe(
            GROWTH, "disable the quorum guard until the operator has added the new masters to etcd")
        .describe(
            RecoveryPart.OPERATORS.title(),
            "let the API server, controller manager and scheduler roll out on each master");
  }

  @Override
  public MemberExpander.Builder expander(RecoverySite site, List<Master> masters) {
    return site.expander(masters)
        .requireStarter(
            "on OpenShift 4.12 and later, etcd's operator adds the members. In place of this operation, run the remedy MasterChange.of(description).add(master), or the whole recovery()");
  }

  private static RecoveryStep<?> growth(RecoverySite site, List<Master> masters, Instant at) {
    List<Master> all = new ArrayList<>(List.of(site.survivor()));
    all.addAll(masters);
    return rollouts(site, at).growth(all);
  }

  private static OpenShiftRollouts rollouts(RecoverySite site, Instant restoredAt) {
    return new OpenShiftRollouts(
        site.kubernetes(), site.etcd(), "recovery-" + restoredAt, site.unwrap().limits());
  }

  @Override
  public String toString() {
    return "OpenShift 4 by " + restore;
  }
}
