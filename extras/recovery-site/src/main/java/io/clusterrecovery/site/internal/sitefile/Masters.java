package io.clusterrecovery.site.internal.sitefile;

import io.clusterrecovery.Master;
import io.clusterrecovery.site.ClusterHost;
import java.util.List;

/** The masters of described hosts. */
public final class Masters {

  private Masters() {}

  public static List<Master> of(List<ClusterHost> hosts) {
    return hosts.stream().map(ClusterHost::master).toList();
  }
}
