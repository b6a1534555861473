package io.clusterrecovery.site;

/** Spares a history the search for masters, whose calls would shift the faults of each seed. */
public final class SettledScope {

  private SettledScope() {}

  public static ClusterDescription of(ClusterDescription cluster) {
    return cluster.unwrap().withHosts(cluster.hosts()).description();
  }
}
