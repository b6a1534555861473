package io.clusterrecovery.testkit.internal.aws;

import io.clusterrecovery.testkit.AwsSimulator;
import io.clusterrecovery.testkit.SkippingClock;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Everything an {@link AwsSimulator} is started with. */
public record AwsSettings(
    Path dir,
    InetSocketAddress listen,
    Path moto,
    String zone,
    Duration ttl,
    Map<String, String> records,
    List<String> internal,
    List<String> external,
    Map<String, String> instances,
    int port,
    Duration syncDelay,
    Duration firstCheckDelay,
    Duration healthInterval,
    int healthThreshold,
    Duration drainDelay,
    Optional<SkippingClock> clock) {
  public AwsSettings {
    records = Map.copyOf(records);
    internal = List.copyOf(internal);
    external = List.copyOf(external);
    instances = Map.copyOf(instances);
  }
}
