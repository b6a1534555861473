package io.clusterrecovery.internal.shared.master;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;

/** Recognizes an arbiter of OpenShift: a third host that runs etcd, and no API server. */
public final class Arbiters {
  /**
   * An arbiter's kubelet has the label: templates/arbiter in
   * github.com/openshift/machine-config-operator, release-4.20.
   */
  public static final String TEST =
      "systemctl cat kubelet.service | grep -qF node-role.kubernetes.io/arbiter";

  private Arbiters() {}

  /** {@return whether the host is one} Changes nothing. */
  public static boolean isArbiter(RemoteHost host) {
    return HostCommands.holds(host, "finding out its role", HostScripts.sh(TEST).asRoot());
  }
}
