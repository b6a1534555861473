package io.clusterrecovery.site.internal.diagnosis;

import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.internal.shared.text.ShortList;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.nodes.KubernetesCauses;
import io.clusterrecovery.site.internal.nodes.MasterNodes;
import io.clusterrecovery.site.internal.nodes.NodeObserver;
import io.clusterrecovery.site.internal.nodes.WholeMaster;
import io.clusterrecovery.site.internal.sitefile.Masters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Adds the gaps of masters that are not {@linkplain WholeMaster whole} to the diagnosis of a
 * healthy etcd. The links stand for their components.
 */
public record WholeMasterObserver(Cluster cluster, List<Link> links) {
  /** {@return the masters} Asks a host whose API server is ready. */
  public List<WholeMaster> read(String through) {
    List<Master> hosts = Masters.of(cluster.hosts());
    Supplier<MasterNodes> nodes =
        Concurrently.supply(
            () ->
                NodeObserver.readMarks(
                    () -> cluster.connections().kubernetes(cluster.host(through).master()), hosts));
    return Concurrently.map(
            hosts,
            master -> {
              Optional<Link> api = find(master, Link.Part.API_SERVER);
              if (find(master, Link.Part.HOST).filter(Link::isProven).isEmpty()
                  || (api.isEmpty() && !nodes.get().hasRole(master))) {
                return Optional.<WholeMaster>empty();
              }
              Optional<WholeMaster.Host> host =
                  WholeMaster.Host.read(master, cluster.connect(master.name()));
              boolean defined =
                  api.map(link -> link.state() != Link.State.UNDEFINED)
                      .orElseGet(
                          () ->
                              host.filter(seen -> !seen.working().contains(WholeMaster.API_SERVER))
                                  .isEmpty());
              return Optional.of(
                  new WholeMaster(
                      master,
                      true,
                      defined ? List.of() : List.of(WholeMaster.API_SERVER),
                      nodes.get(),
                      host));
            })
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * {@return the diagnosis with a cause for each gap} A gap that may be intended, or does no harm
   * today, is a note.
   */
  public EtcdDiagnosis addTo(
      EtcdDiagnosis found, List<WholeMaster> masters, Consumer<String> notes) {
    List<Cause> causes = new ArrayList<>();
    for (WholeMaster one : masters) {
      String name = one.master().name();
      for (WholeMaster.Gap gap : one.gaps()) {
        if (gap.part() == WholeMaster.Part.MARK || gap.part() == WholeMaster.Part.BOOT) {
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
    return KubernetesCauses.add(
        masters.stream()
            .filter(one -> needsJoin(one) && !isStarting(one.master().name()))
            .findFirst()
            .map(one -> addJoin(found, one))
            .orElse(found),
        causes);
  }

  /**
   * A host without the role has never finished its join, so nobody should repair it file by file.
   */
  private EtcdDiagnosis addJoin(EtcdDiagnosis found, WholeMaster one) {
    List<String> host = List.of(one.master().name());
    boolean unfinished =
        one.nodes().lacksRole(one.master())
            && links.stream()
                .anyMatch(
                    link ->
                        host.contains(link.host())
                            && link.state() == Link.State.UNDEFINED
                            && link.part() != Link.Part.NODE);
    List<Advice> kept =
        found.advice().stream()
            .filter(
                advice ->
                    !(unfinished
                        && advice.action() == Advice.Action.CURE
                        && advice.hosts().equals(host)))
            .toList();
    return withAdvice(
        found,
        kept,
        new Advice(
            Advice.Action.REPLACE,
            "%s %s join anew. Its old data and leftover files are moved aside. This keeps all data that etcd serves.%s"
                .formatted(
                    kept.isEmpty() ? "Let" : "Or let",
                    one.master().name(),
                    unfinished ? "" : lighterCure(one)),
            host,
            List.of(),
            host,
            List.of(),
            List.of(),
            Advice.Need.REPAIR));
  }

  /**
   * {@return the diagnosis with the join of masters that only Kubernetes knows} Its plan looks at
   * their hosts.
   */
  public static EtcdDiagnosis offerJoin(EtcdDiagnosis found, List<Master> masters) {
    List<String> names = masters.stream().map(Master::name).toList();
    return names.isEmpty() || found.situation() != Situation.HEALTHY
        ? found
        : withAdvice(
            found,
            found.advice(),
            new Advice(
                Advice.Action.ADD,
                "Or let %s join anew, as after a reset or a failed join. The plan refuses another cluster's data."
                    .formatted(ShortList.all(names)),
                names,
                List.of(),
                names,
                List.of(),
                List.of(),
                Advice.Need.REPAIR));
  }

  private static EtcdDiagnosis withAdvice(EtcdDiagnosis found, List<Advice> kept, Advice last) {
    return new EtcdDiagnosis(
        found.situation(),
        found.summary(),
        found.members(),
        found.causes(),
        Stream.concat(kept.stream(), Stream.of(last)).toList(),
        found.snapshot());
  }

  private boolean needsJoin(WholeMaster one) {
    ClusterHost host = cluster.host(one.master().name());
    return cluster.traits().joinsByKubeadm()
        && cluster.etcdHosts().size() > 1
        && host.runs(ClusterHost.Role.ETCD)
        && host.runs(ClusterHost.Role.API)
        && (one.nodes().lacksRole(one.master()) || !one.missing().isEmpty());
  }

  private static String lighterCure(WholeMaster one) {
    List<WholeMaster.Gap> gaps = one.gaps();
    return gaps.size() == 1 && gaps.get(0).part() == WholeMaster.Part.ROLE
        ? " If only its Node has changed, a join is not needed. " + gaps.get(0).cure()
        : "";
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
