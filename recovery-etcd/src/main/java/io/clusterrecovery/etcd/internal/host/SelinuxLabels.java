package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.internal.shared.host.HostScripts;

/** The script that gives a file the SELinux label of the one that it replaces. */
public final class SelinuxLabels {
  /** The beginning of a script: defines the shell function {@code copy_label FROM TO}. */
  public static final String FUNCTION = HostScripts.load(SelinuxLabels.class, "labels.sh");

  private SelinuxLabels() {}
}
