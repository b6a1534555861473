package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Clock;
import io.clusterrecovery.site.PlatformType;
import io.kubernetes.client.openapi.ApiClient;
import java.util.Optional;
import java.util.function.Supplier;

/** The API and the time of a simulated platform, whose hosts have no tunnels. */
public record SimulatedClients(Supplier<ApiClient> kubernetes, Clock clock) {
  /** A platform that can have them. */
  public interface Source {
    Optional<SimulatedClients> clients();
  }

  static Optional<SimulatedClients> of(PlatformType platform) {
    return platform instanceof Source source ? source.clients() : Optional.empty();
  }
}
