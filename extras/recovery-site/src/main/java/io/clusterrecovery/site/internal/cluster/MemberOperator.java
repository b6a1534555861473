package io.clusterrecovery.site.internal.cluster;

import io.clusterrecovery.Master;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.MasterChange;
import java.util.List;
import java.util.function.Function;

/**
 * An operator that adds the members of etcd, so that the masters change in another way than {@link
 * MasterChange} does by itself.
 */
public interface MemberOperator {
  /**
   * The wanted change of members.
   *
   * @param staying the masters that stay as they are; the etcd of the first one answers
   * @param gone masters whose hosts leave the cluster
   * @param emptied masters whose hosts join again with empty data
   * @param fresh new hosts that the caller has made
   * @param byMachines whether the Machine API makes the successors of those that are gone
   * @param histories compares the data on all hosts that answer
   */
  record Request(
      List<ClusterHost> staying,
      List<ClusterHost> gone,
      List<ClusterHost> emptied,
      List<Master> fresh,
      boolean byMachines,
      HistoryCheck histories) {}

  /** {@return what makes the runbook of that change, from its name} */
  Function<String, Runbook.Builder> change(Cluster cluster, Request request);
}
