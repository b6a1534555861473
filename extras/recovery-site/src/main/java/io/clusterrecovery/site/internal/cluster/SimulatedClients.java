package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.aws.DnsUpdaterBuilder;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.kubernetes.client.openapi.ApiClient;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The API, zone and target groups that a simulated platform brings along. They serve the single
 * operations, unless the site file names others.
 */
public record SimulatedClients(
    Supplier<ApiClient> kubernetes,
    Supplier<DnsUpdaterBuilder> dns,
    Supplier<LoadBalancerUpdaterBuilder> balancer) {

  /** A platform that can have them. */
  public interface Source {
    Optional<SimulatedClients> clients();
  }
}
