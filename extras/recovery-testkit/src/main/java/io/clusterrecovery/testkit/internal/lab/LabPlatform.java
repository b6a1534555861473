package io.clusterrecovery.testkit.internal.lab;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.LabKubernetesVersions;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** Sets up and starts the masters of a lab: one class for each platform. */
public interface LabPlatform {
  /** {@return the version of etcd that goes with the platform} */
  String etcdVersion();

  /** {@return the version of Kubernetes that goes with a version of etcd} */
  default String kubernetesVersion(String etcd) {
    return LabKubernetesVersions.here().usual();
  }

  /** {@return whether there is a Kubernetes} */
  boolean kubernetes();

  /** {@return whether the kubelet runs the control plane, as static pods} */
  boolean pods();

  /** {@return whether hosts need the lab's resolver and balancer also without a simulated AWS} */
  boolean needsServices();

  /** {@return whether kubelets ask for their serving certificates unless a lab says otherwise} */
  default boolean servingRequests() {
    return true;
  }

  /** {@return the trees with the programs of its add-ons} Fails if one is not installed. */
  default List<Path> addOns(String kubernetes) {
    return List.of();
  }

  /** {@return whether a new host has its images, and no pod, when it takes SSH connections} */
  default boolean bootsWithImages() {
    return false;
  }

  /** Writes what each master has. */
  void write(HostSeed seed, MasterParts parts, String name, String address);

  /** Adds what one of the first masters has besides. */
  void founding(HostSeed seed, MasterParts parts, LabMember own);

  /** Brings Kubernetes up on the first masters, once they take SSH connections. */
  void start(LabStarting lab);

  /**
   * Starts the controllers that act on the lab's hosts; none by default.
   *
   * @param api gives the API server at an address
   * @param create makes and boots a master of that name
   */
  default LabControllers control(
      LabHosts hosts, Function<String, KubeApi> api, Function<String, LabHost> create) {
    return () -> {};
  }
}
