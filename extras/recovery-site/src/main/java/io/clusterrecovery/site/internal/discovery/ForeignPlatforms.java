package io.clusterrecovery.site.internal.discovery;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.site.PlatformType;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Distributions whose etcd the SDK does not restore, and their own procedures. */
public final class ForeignPlatforms {
  private static final String SCRIPT =
      HostScripts.load(ForeignPlatforms.class, "foreign-platform.sh");

  private static final Map<String, String> PROCEDURES =
      Map.of(
          "k3s",
          "'k3s server --cluster-reset', with --cluster-reset-restore-path for a snapshot: docs.k3s.io/datastore/backup-restore",
          "k3s without embedded etcd",
          "the restore of its SQLite or external database: docs.k3s.io/datastore/backup-restore",
          "RKE2",
          "'rke2 server --cluster-reset', with --cluster-reset-restore-path for a snapshot: docs.rke2.io/datastore/backup_restore",
          "RKE",
          "'rke etcd snapshot-restore': rke.docs.rancher.com/etcd-snapshots",
          "kOps",
          "'etcd-manager-ctl restore-backup': kops.sigs.k8s.io/operations/etcd_backup_restore_encryption",
          "k0s",
          "'k0s restore': docs.k0sproject.io/stable/backup",
          "MicroK8s",
          "the recovery of its dqlite: microk8s.io/docs/restore-quorum");

  private ForeignPlatforms() {}

  public static boolean runsOn(RemoteHost host) {
    return !nameOn(host).isEmpty();
  }

  private static String nameOn(RemoteHost host) {
    return runScript(host, "finding out its platform", SCRIPT).text();
  }

  /** {@return why a host on which no known platform was found cannot be described} */
  public static RuntimeException failure(RemoteHost host, List<PlatformType> known) {
    String name = nameOn(host);
    String procedure = PROCEDURES.get(name);
    return procedure == null
        ? new IllegalArgumentException(
            "%s is no master of a known platform (%s). Name a host with etcd or an API server, or give a snapshot for an empty host with kubeadm"
                .formatted(
                    labelOf(host),
                    known.stream()
                        .map(PlatformType::name)
                        .distinct()
                        .collect(Collectors.joining(", "))))
        : refused(
            Code.PLATFORM_UNSUPPORTED,
            "%s runs %s, which the SDK can neither diagnose nor restore."
                .formatted(labelOf(host), name),
            "Use its own procedure, %s.".formatted(procedure));
  }
}
