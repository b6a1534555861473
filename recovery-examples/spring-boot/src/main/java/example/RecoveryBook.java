package example;

import io.clusterrecovery.LoggedProgress;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterRestore;
import java.time.Duration;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** The recovery of this service's cluster. */
@Component
class RecoveryBook {
  private final ClusterDescription cluster;
  private final ClusterSettings settings;

  RecoveryBook(ClusterDescription cluster, ClusterSettings settings) {
    this.cluster = cluster;
    this.settings = settings;
  }

  /** {@return a runbook with a new journal} */
  Runbook runbook() {
    return ClusterRestore.of(cluster)
        .survivor(settings.survivor())
        .lost(settings.lost().toArray(String[]::new))
        .masters(settings.fresh())
        .restoring(restore -> restore.fromSnapshot(settings.snapshot()))
        .build()
        .runbook(settings.journals().resolve(UUID.randomUUID() + ".journal"))
        .listener(LoggedProgress.create())
        .deadline(Duration.ofHours(1))
        .build();
  }
}
