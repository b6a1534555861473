package io.clusterrecovery.site.internal.operations;

import io.clusterrecovery.Change;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.TargetPool;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdaterBuilder;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.cluster.SiteCloud;
import io.clusterrecovery.site.internal.recovery.NamedStep;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets the load balancer send to the masters that stay and to the new ones. The lost ones leave.
 */
public final class FilledBalancer {
  private static final String OPERATION = "update load balancer";

  private final Succession succession;
  private final Supplier<Cluster> search;
  private volatile @Nullable Cluster present;

  /**
   * Asks nothing yet.
   *
   * @param search gives the present masters, since an old site file would take a newer one out
   */
  public FilledBalancer(Succession succession, Supplier<Cluster> search) {
    this.succession = succession;
    this.search = search;
  }

  /** {@return a builder for the site's target groups in AWS} */
  public LoadBalancerUpdaterBuilder builder() {
    SiteCloud cloud =
        succession
            .cluster()
            .connections()
            .cloud()
            .filter(aws -> aws.balancer().isPresent())
            .orElseThrow(this::missing);
    return succession
        .filling(
            () -> base(cloud, succession.cluster(), List.of()),
            masters ->
                base(cloud, present(), masters).targets(targets(masters).toArray(String[]::new)),
            this::preview)
        .attachTo(LoadBalancerUpdater.on(cloud.loadBalancing()));
  }

  private LoadBalancerUpdaterBuilder base(SiteCloud cloud, Cluster known, List<Master> fresh) {
    LoadBalancerUpdaterBuilder balancer =
        cloud
            .balancer()
            .orElseThrow()
            .surviving(addresses(succession.staying(known)).toArray(String[]::new));
    // Target groups have only IPv4, and a present or a new master can have a lost one's address.
    List<String> inUse =
        Stream.concat(
                addresses(succession.staying(known)).stream(), fresh.stream().map(Master::address))
            .toList();
    String[] gone =
        leaving(inUse).stream().filter(address -> !address.contains(":")).toArray(String[]::new);
    return gone.length == 0 ? balancer : balancer.leaving(gone);
  }

  /** {@return the step for any load balancer} */
  public RecoveryStep<Boolean> step() {
    TargetPool own = succession.cluster().connections().caller().own().balancer().orElse(null);
    if (own == null) {
      return builder().build().map(_ -> true);
    }
    return new NamedStep<>(
        OPERATION,
        run ->
            succession.prepare(
                run,
                OPERATION,
                masters -> own.serving(targets(masters), leaving(targets(masters))).map(_ -> true),
                this::preview));
  }

  private List<String> targets(List<Master> masters) {
    return Stream.concat(
            addresses(
                succession.staying(present()).stream().filter(FilledBalancer::serves).toList())
                .stream(),
            masters.stream().filter(master -> willServe(master.name())).map(Master::address))
        .distinct()
        .toList();
  }

  /**
   * A new master has the roles of its place. Where etcd has hosts of its own, it gets no clients.
   */
  private boolean willServe(String name) {
    int place = succession.masters().names().indexOf(name);
    return place < succession.places().size()
        ? serves(succession.places().get(place))
        : present().etcdHosts().stream().anyMatch(FilledBalancer::serves);
  }

  private static boolean serves(ClusterHost host) {
    return host.runs(ClusterHost.Role.API);
  }

  private List<String> leaving(List<String> inUse) {
    return addresses(succession.lost()).stream()
        .filter(address -> !inUse.contains(address))
        .toList();
  }

  private Plan preview(
      RunContext run,
      String operation,
      List<Master> there,
      Function<List<Master>, RecoveryStep<?>> step) {
    Optional<Plan> seen = withSome(there, step).map(run::plan);
    Plan.Builder plan = Plan.of(operation, seen.map(Plan::target).orElse("the load balancer"));
    for (String name : succession.findMissing(there)) {
      if (willServe(name)) {
        plan.change(
            Change.of(
                Plans.TARGETS + "new/" + name,
                "register " + Succession.addressOf(name),
                name,
                "no target",
                "target"));
      }
    }
    seen.ifPresent(known -> {
      known.changes().forEach(plan::change);
      known.refusals().forEach(plan::refuse);
      known.forced().forEach(plan::forced);
    });
    return plan.build();
  }

  private static Optional<RecoveryStep<?>> withSome(
      List<Master> there, Function<List<Master>, RecoveryStep<?>> step) {
    try {
      return Optional.of(step.apply(there));
    } catch (IllegalStateException fewerThanTheFloor) {
      return Optional.empty();
    }
  }

  private Cluster present() {
    Cluster known = present;
    if (known == null) {
      known = search.get();
      succession.requireStayingAnswer(known);
      present = known;
    }
    return known;
  }

  private static List<String> addresses(List<ClusterHost> hosts) {
    return hosts.stream()
        .map(host -> host.master().address())
        .filter(Master::isIpAddress)
        .distinct()
        .toList();
  }

  private IllegalStateException missing() {
    return new IllegalStateException(
        succession.cluster().connections().hasBalancer()
            ? "this cluster's load balancer is a pool of your own: use correctingBalancer()"
            : "the site has no 'targetGroups' in its section 'aws'. Add the key to the site file, or give the reader targetGroups(…) or targetPool(…)");
  }
}
