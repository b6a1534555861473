package io.clusterrecovery.site;

import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.recovery.Site;

/** Unwraps the public types for the tests of the internal packages. */
public final class Insides {
  private Insides() {}

  public static Cluster of(ClusterDescription description) {
    return description.unwrap();
  }

  public static Site of(RecoverySite site) {
    return site.unwrap();
  }
}
