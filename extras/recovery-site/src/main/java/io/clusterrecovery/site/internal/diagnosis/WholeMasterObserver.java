package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.internal.ranking.Finding;
import io.clusterrecovery.etcd.internal.ranking.Rank;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.nodes.KubernetesCauses;
import io.clusterrecovery.site.internal.nodes.MasterBalancers;
import io.clusterrecovery.site.internal.nodes.MasterNodes;
import io.clusterrecovery.site.internal.nodes.NodeObserver;
import io.clusterrecovery.site.internal.nodes.WholeMaster;
import io.clusterrecovery.site.internal.sitefile.Masters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds the gaps of masters that are not {@linkplain WholeMaster whole}, beside a healthy etcd. The
 * links stand for their components.
 */
public record WholeMasterObserver(Cluster cluster, List<Link> links) {
  private static final Set<WholeMaster.Part> NOTED =
      Set.of(WholeMaster.Part.MARK, WholeMaster.Part.BALANCER, WholeMaster.Part.BOOT);

  /** {@return the masters} Asks a host whose API server is ready. */
  public List<WholeMaster> read(String through) {
    List<Master> hosts = Masters.of(cluster.hosts());
    Supplier<MasterNodes> nodes =
        Concurrently.supply(() ->
            NodeObserver.readMarks(
                () -> cluster.connections().kubernetes(cluster.host(through).master()), hosts));
    Supplier<MasterBalancers> balancers =
        Concurrently.supply(() ->
            MasterBalancers.read(
                hosts.stream()
                    .filter(master ->
                        isReached(master) && find(master, Link.Part.API_SERVER).isPresent())
                    .toList(),
                master -> cluster.connect(master.name())));
    return Concurrently.map(
            hosts,
            master -> {
              Optional<Link> api = find(master, Link.Part.API_SERVER);
              if (!isReached(master) || (api.isEmpty() && !nodes.get().hasRole(master))) {
                return Optional.<WholeMaster>empty();
              }
              Optional<WholeMaster.Host> host =
                  WholeMaster.Host.read(master, cluster.connect(master.name()));
              boolean defined =
                  api.map(link -> link.state() != Link.State.UNDEFINED)
                      .orElseGet(() ->
                          host.filter(seen -> !seen.working().contains(WholeMaster.API_SERVER))
                              .isEmpty());
              return Optional.of(
                  new WholeMaster(
                      master,
                      true,
                      defined ? List.of() : List.of(WholeMaster.API_SERVER),
                      nodes.get(),
                      host,
                      balancers.get().findGap(master.name())));
            })
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * {@return a finding for each gap} A gap that may be intended, or does no harm today, is a note.
   */
  public List<Finding> find(List<WholeMaster> masters, Consumer<String> notes) {
    List<Cause> causes = new ArrayList<>();
    for (WholeMaster one : masters) {
      String name = one.master().name();
      for (WholeMaster.Gap gap : one.gaps()) {
        if (NOTED.contains(gap.part())) {
          notes.accept(gap.found() + " " + gap.cure());
        } else {
          causes.add(
              new Cause(
                  Cause.Kind.HALF_MADE,
                  name,
                  gap.about("This host"),
                  gap.part() == WholeMaster.Part.COMPONENT
                      ? "Set kube-apiserver up on %s as on the other masters, and start it. If that host is no master any more, take the role from its Node."
                          .formatted(name)
                      : gap.cure(),
                  gap.command().isEmpty()
                      ? List.of()
                      : List.of(new HostCommand(name, gap.command()))));
        }
      }
    }
    List<Finding> found = new ArrayList<>(KubernetesCauses.find(Rank.CURE, causes));
    masters.stream()
        .filter(one -> needsJoin(one) && !isStarting(one.master().name()))
        .findFirst()
        .map(this::findJoin)
        .ifPresent(found::add);
    return found;
  }

  /** A host that lacks its role and a component has never finished its join. */
  private Finding findJoin(WholeMaster one) {
    String name = one.master().name();
    boolean unfinished =
        one.nodes().lacksRole(one.master())
            && links.stream()
                .anyMatch(link ->
                    link.host().equals(name)
                        && link.state() == Link.State.UNDEFINED
                        && link.part() != Link.Part.NODE);
    return joining(
        unfinished ? Rank.UNFINISHED_JOIN : Rank.ALTERNATIVE,
        Advice.Action.REPLACE,
        "%s %s join anew. Its old data and leftover files are moved aside. This keeps all data that etcd serves."
            .formatted(unfinished ? "Let" : "Or let", name),
        List.of(name));
  }

  /** {@return the join of masters that only Kubernetes knows} Its plan looks at their hosts. */
  static List<Finding> findJoin(List<Master> masters) {
    List<String> names = masters.stream().map(Master::name).toList();
    return names.isEmpty()
        ? List.of()
        : List.of(
            joining(
                Rank.ALTERNATIVE,
                Advice.Action.ADD,
                "Or let %s join anew, as after a reset or a failed join. The plan refuses another cluster's data."
                    .formatted(ShortList.all(names)),
                names));
  }

  private static Finding joining(Rank rank, Advice.Action action, String text, List<String> hosts) {
    return Finding.of(
        rank,
        List.of(),
        List.of(
            new Advice(
                action, text, hosts, List.of(), hosts, List.of(), List.of(), Advice.Need.REPAIR)));
  }

  private boolean needsJoin(WholeMaster one) {
    ClusterHost host = cluster.host(one.master().name());
    return cluster.traits().joinsByKubeadm()
        && cluster.etcdHosts().size() > 1
        && host.runs(ClusterHost.Role.ETCD)
        && host.runs(ClusterHost.Role.API)
        && (one.nodes().lacksRole(one.master()) || !one.missing().isEmpty());
  }

  private boolean isReached(Master master) {
    return find(master, Link.Part.HOST).filter(Link::isProven).isPresent();
  }

  /** Its join may still be running. */
  private boolean isStarting(String host) {
    return links.stream()
        .anyMatch(link -> link.host().equals(host) && link.state() == Link.State.STARTING);
  }

  private Optional<Link> find(Master master, Link.Part part) {
    return links.stream()
        .filter(link -> link.host().equals(master.name()) && link.part() == part)
        .findFirst();
  }
}
