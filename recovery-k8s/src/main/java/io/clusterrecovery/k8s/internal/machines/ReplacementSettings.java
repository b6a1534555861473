package io.clusterrecovery.k8s.internal.machines;

import io.clusterrecovery.Master;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The caller's settings.
 *
 * @param survivors masters whose Machines are never touched
 * @param restoredAt by the clock of the run
 * @param limit for each new Machine
 */
public record ReplacementSettings(
    List<Master> lost, List<Master> survivors, Instant restoredAt, Duration limit) {
  public ReplacementSettings {
    lost = List.copyOf(lost);
    survivors = List.copyOf(survivors);
  }
}
