package io.clusterrecovery.testkit.internal.platform;

import io.clusterrecovery.testkit.internal.lab.EtcdSeed;
import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.LabMember;
import io.clusterrecovery.testkit.internal.lab.LabPlatform;
import io.clusterrecovery.testkit.internal.lab.LabStarting;
import io.clusterrecovery.testkit.internal.lab.MasterParts;
import io.clusterrecovery.testkit.internal.machine.LabPaths;

/** etcd under systemd, and no Kubernetes. */
public final class EtcdPlatform implements LabPlatform {
  @Override
  public String etcdVersion() {
    return LabPaths.ETCD_VERSION;
  }

  @Override
  public boolean kubernetes() {
    return false;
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
  }

  @Override
  public void founding(HostSeed seed, MasterParts parts, LabMember own) {
    parts.foundEtcd(seed, own);
  }

  @Override
  public void start(LabStarting lab) {}
}
