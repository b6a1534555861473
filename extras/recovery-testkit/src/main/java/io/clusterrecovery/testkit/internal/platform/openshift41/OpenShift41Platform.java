package io.clusterrecovery.testkit.internal.platform.openshift41;

import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.LabMember;
import io.clusterrecovery.testkit.internal.lab.LabPlatform;
import io.clusterrecovery.testkit.internal.lab.LabStarting;
import io.clusterrecovery.testkit.internal.lab.MasterParts;

/** The static pods of OpenShift 4.1. */
public final class OpenShift41Platform implements LabPlatform {
  /** The nearest to OpenShift 4.1's 3.3 that can be had. */
  public static final String ETCD_VERSION = "3.4.23";

  @Override
  public String etcdVersion() {
    return ETCD_VERSION;
  }

  @Override
  public boolean kubernetes() {
    return true;
  }

  @Override
  public boolean pods() {
    return true;
  }

  @Override
  public boolean needsServices() {
    return true;
  }

  @Override
  public void write(HostSeed seed, MasterParts parts, String name, String address) {
    new OpenShift41Seed(parts).write(seed, name, address);
  }

  @Override
  public void founding(HostSeed seed, MasterParts parts, LabMember own) {
    new OpenShift41Seed(parts).founding(seed, own);
  }

  @Override
  public void start(LabStarting lab) {
    lab.admitKubelets();
    new LabOpenShift41(lab.first()).prepare(lab.pki());
    lab.cluster().awaitBalancer();
    lab.awaitNodes();
  }
}
