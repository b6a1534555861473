package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.RunId;

/** Where a run keeps what it leaves on a host. */
public final class RunFolder {
  public static final String ROOT = "/var/lib/cluster-recovery";

  private RunFolder() {}

  public static String of(RunId run) {
    return ROOT + "/" + run.value();
  }

  /** {@return the id of the run that has this folder} */
  public static String runOf(String folder) {
    return folder.substring(folder.lastIndexOf('/') + 1);
  }

  /**
   * {@return the file that marks a restore on an empty host} Earlier releases have written none.
   */
  public static String emptyHostMarker(RunId run) {
    return of(run) + "/empty-host";
  }
}
