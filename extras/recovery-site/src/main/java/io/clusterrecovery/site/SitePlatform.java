package io.clusterrecovery.site;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.LostMastersRecoveryBuilder;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryOrder;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.EtcdBackup;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.site.internal.platform.PlainPlatform;
import java.util.List;
import java.util.Optional;

/**
 * The way in which a site's masters run etcd, with the further steps of their recovery: {@link
 * KubeadmPlatform}, {@link OpenShift4Platform}, {@link OpenShift41Platform}, one {@linkplain #of of
 * two parts}, or a caller's own.
 */
public interface SitePlatform {

  /**
   * {@return a platform whose new members of etcd only have to be started}
   *
   * @param restore how quorum is restored on the survivor
   * @param starter how etcd is started on a new master
   */
  static SitePlatform of(RestoreMethod restore, MemberStarter starter) {
    return new PlainPlatform(
        requireNonNull(restore, "restore"), requireNonNull(starter, "starter"));
  }

  /**
   * {@return a platform that restores and starts etcd by one value, such as {@code
   * SystemdEtcd.unit("etcd")}}
   *
   * @param etcd how etcd is run on every master
   * @param <E> is both
   */
  static <E extends RestoreMethod & MemberStarter> SitePlatform of(E etcd) {
    return of(etcd, etcd);
  }

  /** {@return how quorum is restored on the survivor of that site} */
  RestoreMethod restoreMethod(RecoverySite site);

  /**
   * Adds the steps by which etcd grows, and others that this platform needs. Called while the
   * recovery is put together: a setting that is missing has to be noticed here, before anything is
   * changed.
   *
   * @param recovery has the parts that every platform needs
   */
  void addGrowth(LostMastersRecoveryBuilder<RestoreResult> recovery, RecoverySite site);

  /**
   * Adds steps that this platform needs after a restore, with or without new masters; none by
   * default. Called before {@link #addGrowth}.
   *
   * @param recovery has the parts that every platform needs
   */
  default void addRenewal(LostMastersRecoveryBuilder<RestoreResult> recovery, RecoverySite site) {}

  /**
   * {@return how etcd joins again on a host that is set up for it, such as one that a restore has
   * fenced; by default it cannot} Remedies other than a restore need this.
   */
  default Optional<MemberStarter> rejoining() {
    return Optional.empty();
  }

  /** {@return whether fenced hosts join again in the restore's own run; by default, if they can} */
  default boolean rejoinsAfterRestore() {
    return rejoining().isPresent();
  }

  /**
   * {@return how etcd is started on a new master, for a check of the host; by default not known}
   */
  default Optional<MemberStarter> joining(RecoverySite site) {
    return Optional.empty();
  }

  /**
   * {@return a builder of etcd's growth by these masters, with all that it needs to run by itself}
   * By default, that is the starter of {@link #joining}.
   */
  default MemberExpander.Builder expander(RecoverySite site, List<Master> masters) {
    MemberExpander.Builder expander = site.expander(masters);
    joining(site).ifPresent(expander::starter);
    return expander;
  }

  /**
   * {@return what keeps the survivor from admitting any new master; by default nothing} Asked
   * before the restore, so it must not need the API. Changes nothing.
   */
  default List<Refusal> checkAdmission(RecoverySite site) {
    return List.of();
  }

  /**
   * Adds to the first plan what new masters get from the survivor; by default nothing. Asked before
   * the restore, so it must not need the API. Changes nothing.
   */
  default void describeNewMasters(RecoverySite site, Plan.Builder plan) {}

  /**
   * {@return in which order new masters take part; {@link RecoveryOrder#GROWTH_LAST} by default}
   */
  default RecoveryOrder order() {
    return RecoveryOrder.GROWTH_LAST;
  }

  /**
   * {@return whether the keys of new masters' first certificates are made on their hosts, as with
   * {@link RecoverySiteBuilder#keysOnHosts}; false by default}
   */
  default boolean keysOnHosts() {
    return false;
  }

  /** {@return the name of etcd's member on the master of that name; the same by default} */
  default String memberName(String master) {
    return master;
  }

  /**
   * {@return the step that saves a snapshot after a recovery, with the further files that a restore
   * of this platform needs; by default none}
   */
  default EtcdBackup completeSnapshot(EtcdBackup snapshot, RecoverySite site) {
    return snapshot;
  }
}
