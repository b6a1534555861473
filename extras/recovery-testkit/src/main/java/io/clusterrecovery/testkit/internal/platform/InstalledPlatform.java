package io.clusterrecovery.testkit.internal.platform;

import io.clusterrecovery.testkit.EtcdInstallation;
import io.clusterrecovery.testkit.internal.lab.EtcdSeed;
import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.LabMember;
import io.clusterrecovery.testkit.internal.lab.LabPlatform;
import io.clusterrecovery.testkit.internal.lab.LabStarting;
import io.clusterrecovery.testkit.internal.lab.MasterParts;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.util.Map;

/**
 * etcd under systemd as installers set it up, and no Kubernetes.
 *
 * @param installations by the names of hosts
 * @param others for hosts without a name there
 */
public record InstalledPlatform(
    Map<String, EtcdInstallation> installations, EtcdInstallation others) implements LabPlatform {

  public InstalledPlatform {
    installations = Map.copyOf(installations);
  }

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
    installation(name).write(seed, EtcdSeed.settings(name, address));
  }

  @Override
  public void founding(HostSeed seed, MasterParts parts, LabMember own) {
    parts.foundEtcd(seed, own);
    installation(own.name()).write(seed, EtcdSeed.settings(parts.members(), own));
  }

  @Override
  public void start(LabStarting lab) {}

  private EtcdFiles installation(String name) {
    return EtcdFiles.of(installations.getOrDefault(name, others));
  }
}
