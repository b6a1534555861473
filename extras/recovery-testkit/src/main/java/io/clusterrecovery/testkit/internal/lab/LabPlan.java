package io.clusterrecovery.testkit.internal.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The wanted parts of a lab.
 *
 * @param rootfs the file system that each host boots from
 * @param servingRequests whether kubelets ask for their serving certificates
 */
public record LabPlan(
    List<String> hosts,
    Path rootfs,
    Optional<String> etcd,
    boolean etcdRunning,
    LabPlatform platform,
    Optional<Path> scripts,
    boolean aws,
    boolean awsAtRealPace,
    boolean servingRequests,
    boolean keep,
    Consumer<String> listener) {
  public LabPlan {
    hosts = List.copyOf(hosts);
  }

  /** Which etcd there is, or would be. */
  public String etcdVersion() {
    return etcd.orElse(platform.etcdVersion());
  }

  /** Which Kubernetes there is, or would be. */
  public String kubernetesVersion() {
    return platform.kubernetesVersion(etcdVersion());
  }

  boolean needsServices() {
    return (etcd.isPresent() && platform.needsServices()) || aws;
  }

  /** The address by which the API is known: the balancer's, if there is one that balances. */
  public String endpoint(LabFrame frame) {
    return aws || platform.needsServices() ? frame.servicesAddress() : frame.founder(0);
  }

  List<LabMember> members(LabFrame frame) {
    return IntStream.range(0, hosts.size())
        .mapToObj(slot -> new LabMember(hosts.get(slot), frame.founder(slot), slot))
        .toList();
  }
}
