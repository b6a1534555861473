package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.internal.shared.host.HostCommands.runScript;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.ToolFolders;

/**
 * The variable by which {@code cluster-restore.sh} raises revisions before 4.18
 * (github.com/openshift/cluster-etcd-operator 8892946e2, {@code bindata/etcd/cluster-restore.sh}
 * and {@code restore-pod.yaml}).
 *
 * <p>Updates of 4.12 and 4.13 brought the variable and the tool's flags at different times. With
 * the variable alone, the script's pod fails at each start. So the SDK asks the tool, in a
 * container that it removes again.
 */
final class BumpSwitch {
  static final String ON = "ETCD_ETCDCTL_RESTORE_ENABLE_BUMP=true";
  static final String SCRIPT =
      ToolFolders.IN_PATH + HostScripts.load(BumpSwitch.class, "bump-switch.sh");

  private BumpSwitch() {}

  /**
   * Whether the host's script knows the variable, and the tool in etcd's image its flags; false
   * while the host lacks the image.
   */
  static boolean works(RemoteHost host, OpenShift4Facts facts) {
    return facts.release().filter(release -> !release.hasQuorumRestore()).isPresent()
        && runScript(host, "asking whether the restore can raise revisions", SCRIPT, facts.image())
            .text()
            .equals("yes");
  }
}
