package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Provisioner;
import io.clusterrecovery.internal.shared.failure.Refusals;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A provisioner whose later answers agree with what it has made. A cloud may not list a host at
 * once, or without its further addresses. Thread-safe.
 */
final class MadeHosts implements Provisioner {
  /** After this time, a host that the provisioner does not find is gone. */
  private static final Duration LISTED = Duration.ofMinutes(2);

  private final Provisioner provisioner;
  private final Clock clock;
  private final Map<String, Made> made = new ConcurrentHashMap<>();

  private record Made(Master master, Duration at) {}

  MadeHosts(Provisioner provisioner, Clock clock) {
    this.clock = clock;
    this.provisioner = provisioner;
  }

  @Override
  public Optional<Master> find(String name) {
    Optional<Master> found = provisioner.find(name);
    found
        .filter(master -> !master.name().equals(name))
        .ifPresent(other -> {
          throw Refusals.refused(
              Code.STEP_REFUSED,
              "The provisioner was asked for %s, and has found %s.".formatted(name, other),
              "Correct the provisioner.");
        });
    Made own = made.get(name);
    boolean holds =
        own != null
            && found
                .map(own.master()::equals)
                .orElseGet(() -> clock.elapsed().minus(own.at()).compareTo(LISTED) < 0);
    return own != null && holds ? Optional.of(own.master()) : found;
  }

  @Override
  public Master make(String name) {
    Master master = provisioner.make(name);
    made.put(master.name(), new Made(master, clock.elapsed()));
    return master;
  }

  @Override
  public String toString() {
    return provisioner.toString();
  }
}
