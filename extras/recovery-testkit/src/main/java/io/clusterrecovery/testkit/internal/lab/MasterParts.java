package io.clusterrecovery.testkit.internal.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The parts that all masters of a lab share.
 *
 * @param kubernetes certificates and kubeconfigs of the control plane
 * @param runtime what runs pods
 * @param gateway the address of the lab's bridge
 * @param members the first masters
 * @param etcdRunning whether etcd of the first masters starts at each boot
 * @param scripts a release's own scripts, which take the place of stand-ins
 */
public record MasterParts(
    LabPki pki,
    KubernetesSeed kubernetes,
    PodRuntimeSeed runtime,
    String gateway,
    List<LabMember> members,
    boolean etcdRunning,
    Optional<Path> scripts) {
  public MasterParts {
    members = List.copyOf(members);
  }

  /** Makes etcd of one of the first masters found a cluster, as a unit. */
  public void foundEtcd(HostSeed seed, LabMember own) {
    EtcdSeed.founding(seed, members, own);
    if (etcdRunning) {
      seed.enable("etcd.service");
    }
  }
}
