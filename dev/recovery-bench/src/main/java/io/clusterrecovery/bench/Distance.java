package io.clusterrecovery.bench;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabLine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs programs at a distance from a lab. All their packets are delayed: SSH, etcd, Kubernetes and
 * AWS.
 */
final class Distance implements AutoCloseable {
  private static final int MEGABITS = 1000;

  private final Optional<LabLine> line;

  Distance(Lab lab, Duration roundTrip) {
    line = roundTrip.isZero() ? Optional.empty() : Optional.of(lab.line(MEGABITS, roundTrip));
  }

  /** {@return the command that runs this one at the distance} */
  List<String> wrap(List<String> command) {
    return Stream.concat(line.map(LabLine::enter).orElse(List.of()).stream(), command.stream())
        .toList();
  }

  @Override
  public void close() {
    line.ifPresent(LabLine::close);
  }
}
