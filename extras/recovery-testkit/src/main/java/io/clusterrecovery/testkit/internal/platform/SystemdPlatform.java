package io.clusterrecovery.testkit.internal.platform;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.EtcdSeed;
import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.LabMember;
import io.clusterrecovery.testkit.internal.lab.LabPlatform;
import io.clusterrecovery.testkit.internal.lab.LabStarting;
import io.clusterrecovery.testkit.internal.lab.MasterParts;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import io.clusterrecovery.testkit.internal.machine.Parallel;

/** Kubernetes under systemd, as units that somebody has set up by hand. */
public final class SystemdPlatform implements LabPlatform {
  @Override
  public String etcdVersion() {
    return LabPaths.ETCD_VERSION;
  }

  @Override
  public boolean kubernetes() {
    return true;
  }

  @Override
  public boolean pods() {
    return false;
  }

  @Override
  public boolean needsServices() {
    return true;
  }

  @Override
  public void write(HostSeed seed, MasterParts parts, String name, String address) {
    EtcdSeed.write(seed, parts.pki(), name, address);
    parts.kubernetes().write(seed, name, address);
  }

  @Override
  public void founding(HostSeed seed, MasterParts parts, LabMember own) {
    parts.foundEtcd(seed, own);
  }

  @Override
  public void start(LabStarting lab) {
    lab.admitKubelets();
    lab.cluster().awaitBalancer();
    lab.say().accept("the balancer leads to an API server");
    Parallel.all(lab.hosts().stream().<Runnable>map(host -> () -> startKubelet(host)).toList());
    lab.awaitNodes();
  }

  private static void startKubelet(LabHost host) {
    host.run("systemctl", "enable", "--now", "--quiet", "kubelet.service").orThrow();
  }
}
