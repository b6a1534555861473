package io.clusterrecovery.temporal;

import io.clusterrecovery.Runbook;
import java.util.List;

/** One cluster as a worker reaches it. Closing it closes its connections. */
public interface ClusterSite extends AutoCloseable {

  /**
   * {@return what the cluster is and stays, whatever it is called} The UID of its namespace {@code
   * kube-system} is such a thing; {@code Snapshot} and {@code SurvivorChoice} tell it. Two
   * recoveries with the same identity never run at the same time.
   */
  String identity();

  /**
   * {@return the cluster's recovery} It must have a journal that every worker reaches, such as a
   * {@link JdbcJournal}, and no {@link Runbook.Builder#decidedBy}: that is who approves the plan.
   * The journal can stay: the next outage gets a new run in it, and a new approval.
   */
  Runbook.Builder runbook();

  @Override
  void close();

  /**
   * Opens clusters by the names that a recovery is started with. Each worker has its own, and reads
   * the secrets where it runs: they never reach Temporal.
   */
  @FunctionalInterface
  interface Directory {
    /** {@return the cluster of that name} */
    ClusterSite open(String name);

    /**
     * {@return the cluster of that name, with its {@linkplain ManyRecoveries#start options}}
     *
     * @throws IllegalArgumentException by default, if there are any options
     */
    default ClusterSite open(String name, List<String> options) {
      if (!options.isEmpty()) {
        throw new IllegalArgumentException(
            "this worker takes no options: start the cluster " + name + " by its name alone");
      }
      return open(name);
    }

    /**
     * {@return a failure, or a sentence of a plan or report, for the people who read it} The SDK's
     * advice names Java calls. A directory that takes options names these here in their place.
     */
    default String reword(String text) {
      return text;
    }
  }
}
