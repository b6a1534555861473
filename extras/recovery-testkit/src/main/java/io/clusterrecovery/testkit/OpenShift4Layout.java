package io.clusterrecovery.testkit;

import io.clusterrecovery.testkit.internal.platform.openshift4.OpenShift4Platform;

/** The set-up of OpenShift 4's masters; it changed with the releases. */
public enum OpenShift4Layout {
  /**
   * As 4.12 to 4.17 have it: {@code cluster-restore.sh} restores from a backup and stops the whole
   * control plane for it. Here as release 4.16, with etcd 3.5.
   */
  FROM_4_12,

  /**
   * As 4.18 and later have it: {@code quorum-restore.sh} and {@code disable-etcd.sh} besides, and
   * {@code revision.json} beside etcd's data. Here as release 4.21, with etcd 3.6.
   */
  FROM_4_18;

  /**
   * {@return the IPv6 address that the master at this address has too} Its kubelet's serving
   * certificate contains both.
   */
  public String secondAddress(String address) {
    return OpenShift4Platform.secondAddress(address);
  }
}
