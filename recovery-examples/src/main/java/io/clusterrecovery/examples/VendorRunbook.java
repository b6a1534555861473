package io.clusterrecovery.examples;

import io.clusterrecovery.Provisioner;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import java.nio.file.Path;
import java.util.function.Function;

/** OpenShift 4.2's "Recovering from lost master hosts", in its own order and under one approval. */
public final class VendorRunbook {
  private VendorRunbook() {}

  /**
   * Replaces two lost masters. The approval reads the plan, and gives its fingerprint or throws.
   */
  public static Report recover(
      ClusterDescription site,
      Provisioner hosts,
      Path journal,
      Function<RunbookPlan, String> approval) {
    var cluster =
        ClusterOperations.of(site)
            .lost("master-1", "master-2")
            .masters(hosts, "master-3", "master-4");
    var book =
        cluster
            .runbook("lost masters")
            .journal(journal)
            .then(cluster.restorer().build())
            .then(cluster.awaitingApi())
            .then(cluster.newMasters())
            .then(cluster.approver().build())
            .then(cluster.awaitingNodes())
            .then(cluster.dns().build())
            .then(cluster.balancer().build())
            .then(cluster.expander().build())
            .then(cluster.cleaner().build())
            .build();
    return book.runAccepted(approval.apply(book.plan())).orThrow();
  }
}
