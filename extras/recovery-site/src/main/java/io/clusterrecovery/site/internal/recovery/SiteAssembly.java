package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Master;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterHost.Role;
import io.clusterrecovery.site.FirstMaster;
import io.clusterrecovery.site.RecoverySite;
import io.clusterrecovery.site.RecoverySiteBuilder;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.ClusterConnections;
import io.clusterrecovery.site.internal.sitefile.Masters;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Puts a {@link RecoverySite} together from a description and the part that each host has in one
 * remedy.
 *
 * @param survivor the master on which etcd is restored, or through which it is reached
 * @param lost masters that are gone
 * @param fresh the new masters
 * @param places the masters whose records and peer URLs new masters take, in the same order
 * @param chosen whether a person has said which cluster to keep
 * @param awaited in place of {@code fresh}: the names of the masters that the run makes
 */
public record SiteAssembly(
    Cluster cluster,
    ClusterHost survivor,
    List<ClusterHost> lost,
    List<ClusterHost> staying,
    List<ClusterHost> rejoining,
    List<ClusterHost> retired,
    List<Master> fresh,
    List<ClusterHost> places,
    boolean chosen,
    List<String> awaited) {

  /** Makes one whose new masters are all there. */
  public SiteAssembly(
      Cluster cluster,
      ClusterHost survivor,
      List<ClusterHost> lost,
      List<ClusterHost> staying,
      List<ClusterHost> rejoining,
      List<ClusterHost> retired,
      List<Master> fresh,
      List<ClusterHost> places,
      boolean chosen) {
    this(cluster, survivor, lost, staying, rejoining, retired, fresh, places, chosen, List.of());
  }

  /**
   * {@return the part of each host} May connect to the survivor.
   *
   * @param first sets the survivor up, if that is an empty host
   */
  public SiteLayout layout(Optional<FirstMaster> first) {
    return new SiteLayout(
        this::memberName,
        peerUrls(),
        this::findLaterPeerUrl,
        Masters.of(staying),
        Masters.of(rejoining),
        Masters.of(retired),
        Masters.of(
            cluster.hosts().stream()
                .filter(host -> !host.runs(Role.ETCD) && !lost.contains(host))
                .toList()),
        // An arbiter does not make etcd external. The plan refuses it as the survivor.
        cluster.traits().allowsArbiters() || cluster.isStacked(survivor),
        first,
        chosen,
        Optional.of(cluster));
  }

  public ApiClient kubernetes(SiteLayout layout) {
    return cluster
        .connections()
        .kubernetes(layout.stacked() ? survivor.master() : layout.apiHosts().get(0));
  }

  /** Adds the hosts, etcd and the cloud. Connects to the survivor. */
  public void addTo(RecoverySiteBuilder site, SiteLayout layout) {
    ClusterConnections connections = cluster.connections();
    site.survivor(survivor.master())
        .hosts(this::host)
        .etcd(connections.etcd(survivor.master()).build());
    if (!lost.isEmpty()) {
      site.lost(Masters.of(lost).toArray(Master[]::new));
    }
    cluster.document().snapshotFolder().ifPresent(site::backupsIn);
    connections.addCloud(site, this::records, layout.stacked());
  }

  /** A new master may have the name and the address of a lost one. */
  private RemoteHost host(Master master) {
    boolean silent =
        Masters.of(lost).contains(master)
            && !fresh.contains(master)
            && !awaited.contains(master.name())
            && !master.equals(survivor.master());
    return silent ? cluster.connections().briefly(master) : cluster.connections().host(master);
  }

  /** Where members have names of their own, a new host says what its member is called. */
  private Optional<String> memberName(Master master) {
    Optional<ClusterHost> described = cluster.connections().described(master);
    boolean apart = cluster.hosts().stream().anyMatch(host -> !host.member().equals(host.name()));
    return described
        .map(ClusterHost::member)
        .or(() -> apart ? cluster.connections().setup(master).member() : Optional.empty())
        .filter(member ->
            !member.equals(master.name())
                && !member.equals(cluster.platform().memberName(master.name())));
  }

  private Map<Master, URI> peerUrls() {
    ClusterConnections connections = cluster.connections();
    Map<Master, URI> urls = new HashMap<>();
    cluster
        .hosts()
        .forEach(host -> urls.put(host.master(), connections.peerUrl(host, host.master())));
    urls.put(survivor.master(), connections.peerUrl(survivor, survivor.master()));
    for (int i = 0; i < fresh.size(); i++) {
      Master master = fresh.get(i);
      urls.put(
          master,
          i < places.size()
              ? connections.peerUrl(places.get(i), master)
              : urls.getOrDefault(master, connections.defaultPeerUrl(master)));
    }
    return urls;
  }

  private Optional<URI> findLaterPeerUrl(Master master) {
    int place = awaited.indexOf(master.name());
    if (place < 0 || cluster.connections().described(master).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        place < places.size()
            ? cluster.connections().peerUrl(places.get(place), master)
            : cluster.connections().defaultPeerUrl(master));
  }

  /** If the site names no record, the records are found by the lost masters' addresses. */
  private String[] records() {
    if (cluster.findsRecordsByAddress()) {
      return new String[0];
    }
    List<String> names = Stream.concat(fresh.stream().map(Master::name), awaited.stream()).toList();
    if (names.size() > places.size()) {
      throw new IllegalArgumentException(
          "the site has no 'dns' for the new master %s. Describe it in the site file"
              .formatted(names.get(places.size())));
    }
    return cluster
        .recordsOf(
            Stream.of(List.of(survivor), staying, rejoining, places).flatMap(List::stream).toList())
        .toArray(String[]::new);
  }

  /** Refuses new masters that have the name or the address of another master that takes part. */
  public static void requireDistinct(List<Master> fresh, List<ClusterHost> others) {
    List<Master> known = new ArrayList<>(Masters.of(others));
    for (Master master : fresh) {
      for (Master other : known) {
        if (master.name().equals(other.name()) || MasterIdentity.isSameHost(master, other)) {
          throw new IllegalArgumentException(
              "the new master %s has the name or the address of %s".formatted(master, other));
        }
      }
      known.add(master);
    }
  }

  /** {@return the master, with the further addresses that the site has for it} */
  public static Master asDescribed(Cluster cluster, Master master) {
    return cluster
        .connections()
        .described(master)
        .map(host -> host.master().alsoAt(master.addresses().toArray(String[]::new)))
        .orElse(master);
  }
}
