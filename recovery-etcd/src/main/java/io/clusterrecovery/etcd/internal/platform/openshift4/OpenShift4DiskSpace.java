package io.clusterrecovery.etcd.internal.platform.openshift4;

import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.internal.host.HostFacts;
import io.clusterrecovery.etcd.internal.platform.RestorePrerequisites;
import java.util.ArrayList;
import java.util.List;

/**
 * The room that a restore takes on a master: a pure function of sizes. The scripts look at none.
 *
 * @param host its name
 * @param facts what is free and what the old data takes
 */
record OpenShift4DiskSpace(String host, HostFacts facts) {

  /**
   * {@return what is too small for a restore from a backup}
   *
   * <p>The run's folder gets the backup, and the script's folder one more copy of it; the old data
   * too, if etcd has a disk of its own. The data directory gets what is restored.
   *
   * @param backup the size of the backup
   */
  List<Refusal> refusals(long backup) {
    long kept = 2 * backup + (facts.runFolderOnSameDevice() ? 0 : facts.usedBytes());
    List<Refusal> refusals = new ArrayList<>();
    boolean oneDisk = facts.runFolderOnSameDevice();
    refusals.addAll(
        RestorePrerequisites.refusals(
            host, "where etcd's data is", facts.freeBytes(), oneDisk ? kept + backup : backup));
    if (!oneDisk) {
      refusals.addAll(
          RestorePrerequisites.refusals(host, "in /var/lib", facts.freeBytesOfRunFolder(), kept));
    }
    return refusals;
  }

  /** {@return what is too small for a copy of the data in the run's folder} */
  List<Refusal> copyRefusals() {
    return RestorePrerequisites.refusals(
        host,
        "in /var/lib/cluster-recovery",
        facts.freeBytesOfRunFolder() + facts.leftBytes(),
        facts.usedBytes());
  }
}
