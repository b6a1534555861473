package io.clusterrecovery.backup.internal.setup;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Code;
import io.clusterrecovery.backup.internal.collect.BackupPlatform;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.FirstMaster;
import java.util.Map;
import java.util.function.Function;

/** Chooses how a platform's first master is set up. */
public final class FirstMasters {
  private static final Map<BackupPlatform, Function<EmptyHosts, FirstMaster>> BY_PLATFORM =
      Map.of(
          BackupPlatform.KUBEADM,
          KubeadmFirstMaster::of,
          BackupPlatform.SYSTEMD,
          SystemdFirstMaster::of);

  private FirstMasters() {}

  /** {@return whether the cluster's platform can be recovered on empty hosts} */
  public static boolean supports(ClusterDescription cluster) {
    return BY_PLATFORM.containsKey(BackupPlatform.of(cluster));
  }

  /** {@return what sets up the first of the hosts} */
  public static FirstMaster of(EmptyHosts hosts) {
    String platform = hosts.cluster().platform().name();
    if (!supports(hosts.cluster())) {
      throw refused(
          Code.PLATFORM_UNSUPPORTED,
          "The SDK cannot recover the platform '%s' on empty hosts.".formatted(platform),
          "Bring one master back, such as from an image of its disk, and restore the backup on it.");
    }
    if (!hosts.contents().manifest().platform().equals(platform)) {
      throw refused(
          Code.BACKUP_UNFIT,
          "The backup is of the platform '%s', but the site's is '%s'."
              .formatted(hosts.contents().manifest().platform(), platform),
          "Correct 'platform' in the site file.");
    }
    return requireNonNull(BY_PLATFORM.get(BackupPlatform.named(platform))).apply(hosts);
  }
}
