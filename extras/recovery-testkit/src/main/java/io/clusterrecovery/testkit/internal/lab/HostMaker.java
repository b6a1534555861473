package io.clusterrecovery.testkit.internal.lab;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.Cgroups;
import io.clusterrecovery.testkit.internal.machine.HostFolder;
import io.clusterrecovery.testkit.internal.machine.HostSetup;
import io.clusterrecovery.testkit.internal.machine.LabNetwork;

/** Makes hosts, which callers see as {@link LabHost}. */
@FunctionalInterface
public interface HostMaker {
  LabHost make(HostSetup setup, HostFolder folder, Cgroups cgroups, LabNetwork network);
}
