package io.clusterrecovery.site.internal.remedy;

import static java.util.stream.Collectors.joining;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.KubeadmJoin;
import io.clusterrecovery.etcd.Membership;
import io.clusterrecovery.internal.shared.master.KubeadmTraces;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
import io.clusterrecovery.k8s.NodeRemover;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.clusterrecovery.site.internal.nodes.KubeadmTakeover;
import io.clusterrecovery.site.internal.nodes.KubeletLogin;
import io.clusterrecovery.site.internal.nodes.MasterNodes;
import io.clusterrecovery.site.internal.nodes.NodeObserver;
import io.clusterrecovery.site.internal.nodes.OldNodesWarning;
import io.clusterrecovery.site.internal.recovery.EndpointMove;
import io.clusterrecovery.site.internal.recovery.Site;
import io.clusterrecovery.site.internal.recovery.SiteSettings;
import io.clusterrecovery.site.internal.sitefile.Masters;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Prepares kubeadm's joins around the removal in a {@link MasterChange}: the endpoint before it,
 * and the hosts after it.
 *
 * @param places the masters that the change replaces or adds
 * @param chosen the new masters that the caller has not called new
 */
public record JoinPreparation(
    Site site, List<Master> places, List<Master> chosen, Optional<EndpointMove> move) {

  /** {@return those of the hosts on which etcd alone cannot join again} */
  public static List<ClusterHost> findHalfMade(
      Cluster cluster, List<ClusterHost> hosts, ClusterHost working) {
    List<ClusterHost> masters =
        hosts.stream().filter(host -> host.runs(ClusterHost.Role.API)).toList();
    if (masters.isEmpty()) {
      return masters;
    }
    KubeadmTraces peer = KubeadmTraces.read(cluster.connect(working.name()));
    MasterNodes nodes =
        NodeObserver.readMarks(
            () -> cluster.connections().kubernetes(working.master()), Masters.of(masters));
    return masters.stream()
        .filter(host ->
            nodes.lacksRole(host.master())
                || KubeadmTraces.read(cluster.connect(host.name()))
                    .whyHalfMadeBeside(peer)
                    .isPresent())
        .toList();
  }

  /** {@return the removal, with these preparations} */
  public RecoveryStep<Membership> around(RecoveryStep<Membership> removal) {
    return new RecoveryStep<>() {
      @Override
      public String operation() {
        return removal.operation();
      }

      @Override
      public List<RemoteHost> hosts() {
        Stream<Master> changed =
            Stream.concat(fresh().stream(), move.stream().flatMap(one -> one.staying().stream()));
        return Stream.concat(removal.hosts().stream(), changed.map(site::host)).distinct().toList();
      }

      @Override
      public Prepared<Membership> prepare(RunContext run) {
        return prepareAround(removal.prepare(run), run);
      }
    };
  }

  private Prepared<Membership> prepareAround(Prepared<Membership> removal, RunContext run) {
    Plan.Builder plan = Plan.of(removal.plan().operation(), removal.plan().target());
    Optional<Consumer<RunContext>> moving = move.map(one -> one.addTo(plan));
    plan.addAll(removal.plan());
    List<EtcdMember> staying =
        EtcdMember.listedBy(site.etcd()).stream()
            .filter(member ->
                removal.plan().changes().stream()
                    .noneMatch(change -> change.id().equals("remove/" + member.id())))
            .toList();
    List<Master> joining = fresh().stream().filter(master -> !isListed(master, staying)).toList();
    joining.stream().limit(1).forEach(first -> checkEndpoint(first, plan));
    Map<Master, Consumer<RunContext>> takeovers = new LinkedHashMap<>();
    joining.forEach(master ->
        findTakeover(master, run).ifPresent(one -> takeovers.put(master, one.addTo(plan))));
    return new Prepared<>(
        plan.build(),
        acting -> {
          moving.ifPresent(action -> action.accept(acting));
          Membership left = removal.act().apply(acting);
          takeovers.forEach((master, action) -> {
            // Somebody may have let this host join since the plan.
            if (!isListed(master, left.members())) {
              action.accept(acting);
            }
          });
          return left;
        });
  }

  /**
   * The move, or the steps for DNS and load balancer, can bring a silent endpoint back before the
   * join.
   */
  private void checkEndpoint(Master first, Plan.Builder plan) {
    boolean corrected =
        move.isPresent() || settings().dns().isPresent() || settings().balancer().isPresent();
    KubeadmJoin.invitedBy(site.host(site.survivor()), member -> "")
        .checkEndpoint(site.host(first), first.address())
        .stream()
        .filter(refusal -> !corrected || refusal.code() != Code.ENDPOINT_UNREACHABLE)
        .forEach(plan::refuse);
  }

  private Optional<KubeadmTakeover> findTakeover(Master master, RunContext run) {
    KubeadmTraces traces = KubeadmTraces.read(site.host(master));
    if (traces.takeover().equals(Optional.of(run.runId().toString()))) {
      return Optional.empty();
    }
    KubeletLogin kubelet = KubeletLogin.read(site.host(master));
    if (!traces.hasLeftovers() && !kubelet.runs() && !chosen.contains(master)) {
      return Optional.empty();
    }
    return Optional.of(
        new KubeadmTakeover(
            master,
            site.host(master),
            traces,
            KubeadmTraces.read(site.host(site.survivor())),
            places.stream().anyMatch(place -> MasterIdentity.isSameHost(place, master)),
            kubelet,
            settings().nodeNames(master),
            node -> reportsHere(node, run)));
  }

  private boolean reportsHere(String node, RunContext run) {
    Instant limit = run.clock().now().minus(OldNodesWarning.SILENCE);
    return NodeRemover.lastReport(site.kubernetes(), node).filter(limit::isBefore).isPresent();
  }

  private boolean isListed(Master master, List<EtcdMember> members) {
    MasterIdentity identity =
        MasterIdentity.ofMember(settings().memberName(master), settings().peerUrl(master));
    return members.stream()
        .anyMatch(member -> identity.hasMember(member.name(), member.peerUrls()));
  }

  private List<Master> fresh() {
    return settings().masters().there();
  }

  private SiteSettings settings() {
    return site.settings();
  }
}
