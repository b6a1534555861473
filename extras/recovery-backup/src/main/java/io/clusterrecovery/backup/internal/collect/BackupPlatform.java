package io.clusterrecovery.backup.internal.collect;

import io.clusterrecovery.site.ClusterDescription;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The differences between the platforms' backups. A manifest has only its platform's name, so they
 * are looked up by that.
 */
public enum BackupPlatform {
  KUBEADM,
  SYSTEMD,
  OPENSHIFT4,
  OPENSHIFT41,
  /** A caller's own platform. */
  OTHER;

  /** {@return the platform that a site file or a manifest names} */
  public static BackupPlatform named(String name) {
    return Stream.of(values())
        .filter(one -> one.name().toLowerCase(Locale.ROOT).equals(name))
        .findFirst()
        .orElse(OTHER);
  }

  /** {@return the platform of a cluster} */
  public static BackupPlatform of(ClusterDescription cluster) {
    return named(cluster.platform().name());
  }

  /** {@return whether the SDK collects the masters' keys and manifests} */
  public boolean collectsFiles() {
    return this != OPENSHIFT4 && this != OPENSHIFT41;
  }

  /**
   * {@return whether the platform's own script saves the snapshot, and a second file with keys and
   * manifests}
   */
  public boolean hasBackupScript() {
    return this == OPENSHIFT4;
  }

  /** {@return whether a new master is set up from a {@link KubeadmConfiguration}} */
  public boolean needsClusterConfiguration() {
    return this == KUBEADM;
  }

  /**
   * {@return whether the installer sets that unit up on a new master, so that a backup can lack it}
   */
  boolean installs(String unit) {
    return this == KUBEADM && unit.equals("kubelet");
  }

  /** {@return the gaps that each backup of this platform has} */
  public List<String> gaps() {
    return this == OPENSHIFT41
        ? List.of(
            "On OpenShift 4.1 the backup holds only the snapshot. A restore needs a master that is left.")
        : List.of();
  }
}
