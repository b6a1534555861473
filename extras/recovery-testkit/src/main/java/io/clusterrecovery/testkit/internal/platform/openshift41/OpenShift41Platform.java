package io.clusterrecovery.testkit.internal.platform.openshift41;

import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.LabMember;
import io.clusterrecovery.testkit.internal.lab.LabPlatform;
import io.clusterrecovery.testkit.internal.lab.LabStarting;
import io.clusterrecovery.testkit.internal.lab.MasterParts;
import io.clusterrecovery.testkit.internal.machine.LabKubernetesVersions;

/** The static pods of OpenShift 4.1, and of 4.2 as its variant. */
public enum OpenShift41Platform implements LabPlatform {
  RELEASE_4_1("4.1", OpenShift41Platform.ETCD_VERSION),
  RELEASE_4_2("4.2", "3.3.10");

  /** The nearest to OpenShift 4.1's 3.3 that can be had without conda-forge. */
  public static final String ETCD_VERSION = "3.4.23";

  private final String number;
  private final String etcd;

  OpenShift41Platform(String number, String etcd) {
    this.number = number;
    this.etcd = etcd;
  }

  String number() {
    return number;
  }

  @Override
  public String etcdVersion() {
    return etcd;
  }

  @Override
  public String kubernetesVersion(String etcd) {
    LabKubernetesVersions versions = LabKubernetesVersions.here();
    return etcd.startsWith("3.3.") ? versions.ofEtcd33() : versions.usual();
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
    new OpenShift41Seed(parts, this).write(seed, name, address);
  }

  @Override
  public void founding(HostSeed seed, MasterParts parts, LabMember own) {
    new OpenShift41Seed(parts, this).founding(seed, own);
  }

  @Override
  public void start(LabStarting lab) {
    lab.admitKubelets();
    new LabOpenShift41(lab.first()).prepare(lab.pki());
    lab.cluster().awaitBalancer();
    lab.awaitNodes();
  }
}
