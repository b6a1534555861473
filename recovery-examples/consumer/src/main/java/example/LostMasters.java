package example;

import io.clusterrecovery.Master;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import java.nio.file.Path;

final class LostMasters {
  static Runbook runbook(ClusterDescription site, Path journal, Master... newMasters) {
    var cluster = ClusterOperations.of(site).lost("master-1", "master-2").masters(newMasters);
    return cluster
        .runbook("lost masters")
        .journal(journal)
        .then(cluster.restorer().build())
        .then(cluster.awaitingApi())
        .then(cluster.approver().build())
        .then(cluster.dns().build())
        .then(cluster.expander().build())
        .then(cluster.balancer().build())
        .build();
  }
}
