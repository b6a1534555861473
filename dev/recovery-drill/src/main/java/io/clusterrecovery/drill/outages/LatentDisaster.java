package io.clusterrecovery.drill.outages;

import io.clusterrecovery.site.RecoveryReadiness.Disaster;
import java.util.stream.Stream;

/** The disaster that strikes the master with the latent fault. */
enum LatentDisaster {
  BACKUP("", Disaster.QUORUM_LOST_BACKUP),
  OWN_DATA("@own-data", Disaster.QUORUM_LOST_OWN_DATA),
  MASTER_LOST("@master-lost", Disaster.MASTER_LOST);

  /** Follows a fault's id in the name of a case. */
  final String suffix;

  final Disaster checked;

  LatentDisaster(String suffix, Disaster checked) {
    this.suffix = suffix;
    this.checked = checked;
  }

  static LatentDisaster of(String name) {
    return Stream.of(OWN_DATA, MASTER_LOST)
        .filter(one -> name.endsWith(one.suffix))
        .findFirst()
        .orElse(BACKUP);
  }
}
