package io.clusterrecovery.testkit.internal.platform.openshift4;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import io.clusterrecovery.testkit.internal.lab.HostSeed;
import io.clusterrecovery.testkit.internal.lab.KubeApi;
import io.clusterrecovery.testkit.internal.lab.LabControllers;
import io.clusterrecovery.testkit.internal.lab.LabHosts;
import io.clusterrecovery.testkit.internal.lab.LabMember;
import io.clusterrecovery.testkit.internal.lab.LabPlatform;
import io.clusterrecovery.testkit.internal.lab.LabStarting;
import io.clusterrecovery.testkit.internal.lab.MasterParts;
import java.util.function.Function;

/**
 * The static pods of OpenShift 4, with or without the operators that look after them.
 *
 * @param layout how masters are set up
 * @param operators whether the operators run
 */
public record OpenShift4Platform(OpenShift4Layout layout, boolean operators)
    implements LabPlatform {
  @Override
  public String etcdVersion() {
    return OpenShift4Release.of(layout).etcd();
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
    new OpenShift4Seed(parts, OpenShift4Release.of(layout), operators).write(seed, name, address);
  }

  /** The first masters are set up as any other, until {@link #start} makes them found a cluster. */
  @Override
  public void founding(HostSeed seed, MasterParts parts, LabMember own) {}

  @Override
  public void start(LabStarting lab) {
    OpenShift4Founding founding = new OpenShift4Founding(lab);
    founding.install();
    lab.awaitApi();
    founding.publish();
    lab.cluster().awaitBalancer();
    lab.awaitNodes();
    if (operators) {
      UntidyCluster.publish(lab.first(), lab.hosts());
    }
    founding.complete();
  }

  @Override
  public LabControllers control(
      LabHosts hosts, Function<String, KubeApi> api, Function<String, LabHost> create) {
    return operators ? MachineApi.start(hosts, api, create) : () -> {};
  }

  /** {@return the IPv6 address of the master at this address} */
  public static String secondAddress(String address) {
    return "fd00:1ab::" + address.substring(address.lastIndexOf('.') + 1);
  }
}
