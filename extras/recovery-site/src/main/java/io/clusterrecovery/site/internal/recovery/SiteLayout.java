package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Master;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.FirstMaster;
import io.clusterrecovery.site.RecoverySiteBuilder;
import io.clusterrecovery.site.internal.cluster.Cluster;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The facts that a {@link ClusterDescription} knows of a site beyond the settings of {@link
 * RecoverySiteBuilder}.
 *
 * @param members the name of a master's member, if it is not the platform's for the master's name
 * @param peerUrls the peer URL of each master that takes part
 * @param laterPeerUrls that of a master that the run makes
 * @param staying masters besides the survivor that work and stay as they are
 * @param rejoining masters that join again with empty data
 * @param retired masters that leave while their hosts run
 * @param apiHosts the hosts with an API server and without etcd
 * @param stacked whether the hosts of etcd run API servers, and are nodes
 * @param first sets the survivor up, if that is an empty host
 * @param chosen whether a person has said to keep the survivor's cluster, and to give up any other
 * @param description the source of this layout, if it has one
 */
public record SiteLayout(
    Function<Master, Optional<String>> members,
    Map<Master, URI> peerUrls,
    Function<Master, Optional<URI>> laterPeerUrls,
    List<Master> staying,
    List<Master> rejoining,
    List<Master> retired,
    List<Master> apiHosts,
    boolean stacked,
    Optional<FirstMaster> first,
    boolean chosen,
    Optional<Cluster> description) {

  /** Masters that are nodes and members by one name; those that remain stay fenced. */
  public static final SiteLayout USUAL =
      new SiteLayout(
          master -> Optional.empty(),
          Map.of(),
          master -> Optional.empty(),
          List.of(),
          List.of(),
          List.of(),
          List.of(),
          true,
          Optional.empty(),
          false,
          Optional.empty());

  public boolean hasKubernetes() {
    return stacked || !apiHosts.isEmpty();
  }
}
