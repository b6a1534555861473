package io.clusterrecovery.site.internal.nodes;

import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.internal.shared.host.Reading;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.k8s.ControlPlane;
import io.clusterrecovery.k8s.NodeSurvey;
import io.clusterrecovery.k8s.internal.shared.ApiProofs;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.internal.cluster.Cluster;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks a ready API server for the Nodes, at the end of one diagnosis. Not thread-safe.
 *
 * <p>A control plane Node that is not among the known hosts is a fault, unless it is Ready and etcd
 * runs under systemd or on other hosts. Workers that are not Ready are a note, unless there are
 * several and none is Ready, or at least three and more than half are not Ready. Up to 500 workers
 * are read. One that still looks Ready, although its lease has run out, is not proven.
 */
public final class NodeObserver {
  private static final Duration OTHER_ETCD_LIMIT = Duration.ofSeconds(2);

  /** As many as {@link ApiProofs#findWorkers} reads. */
  private static final int MANY_WORKERS = 500;

  private final Cluster cluster;
  private final ApiServerObserver servers;
  private final Consumer<String> unproven;
  private boolean manyReadyWorkers;
  private List<Master> withoutMember = List.of();

  public NodeObserver(Cluster cluster, ApiServerObserver servers, Consumer<String> unproven) {
    this.cluster = cluster;
    this.servers = servers;
    this.unproven = unproven;
  }

  /** {@return the Nodes that the description lacks; empty if no API server is ready} */
  public Optional<UndescribedNodes> findOtherNodes() {
    List<Master> known = cluster.hosts().stream().map(ClusterHost::master).toList();
    boolean stacked =
        cluster.hosts().stream().allMatch(host -> host.runs(ClusterHost.Role.ETCD))
            && !cluster.platform().namesMembersFreely();
    return servers.ready().entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(first -> {
          try {
            Map<Master, Boolean> masters = first.getValue().findOtherMasters(known);
            Map<Master, Boolean> workers = first.getValue().findWorkers(known);
            withoutMember =
                masters.keySet().stream()
                    .filter(master ->
                        stacked
                            && cluster.traits().joinsByKubeadm()
                            && Master.isIpAddress(master.address()))
                    .toList();
            Set<String> ready =
                workers.entrySet().stream()
                    .filter(Map.Entry::getValue)
                    .map(one -> one.getKey().name())
                    .collect(Collectors.toSet());
            if (!ready.isEmpty()) {
              first.getValue().checkWorkerLeases(ready, unproven);
            }
            manyReadyWorkers = workers.size() >= MANY_WORKERS && !workers.containsValue(false);
            return UndescribedNodes.judge(
                first.getKey(),
                masters,
                workers,
                stacked,
                withoutMember.isEmpty() ? Optional.of(cluster.source()) : Optional.empty(),
                stacked ? findSeparate(cluster.host(first.getKey()), masters.keySet()) : Set.of());
          } catch (RefusedException e) {
            return UndescribedNodes.unknown(first.getKey(), e);
          }
        });
  }

  /**
   * {@return the masters from {@link #findOtherNodes} that etcd lacks, and that kubeadm can join
   * anew}
   */
  public List<Master> withoutMember() {
    return withoutMember;
  }

  /** Asks through a described host, so that a master that is off costs no login. */
  private Set<Master> findSeparate(ClusterHost from, Set<Master> others) {
    return Concurrently.map(
            List.copyOf(others), other -> Optional.of(other).filter(one -> isSeparate(from, one)))
        .stream()
        .flatMap(Optional::stream)
        .collect(Collectors.toSet());
  }

  private boolean isSeparate(ClusterHost from, Master other) {
    try {
      return Master.isIpAddress(other.address())
          && EtcdMember.listedBy(
                  cluster
                      .connections()
                      .etcd(from.master(), port -> other.address())
                      .callLimit(OTHER_ETCD_LIMIT)
                      .build())
              .stream()
              .noneMatch(member -> member.name().equals(cluster.memberOf(from)));
    } catch (RefusedException e) {
      // The screen then says that the SDK has not looked at that host.
      return false;
    }
  }

  /**
   * {@return the nodes that {@code recover renew} would bring back; empty if the platform has no
   * such remedy, or nobody tells}
   */
  public Optional<WaitingNodes> findWaitingNodes(Consumer<String> notes, boolean mastersWork) {
    if (servers.ready().isEmpty() || !cluster.traits().readmitsKubelets()) {
      return Optional.empty();
    }
    if (mastersWork && manyReadyWorkers) {
      unproven.accept(
          "no kubelet waits for a certificate (the first 500 workers are Ready, so the SDK has read no further)");
      return Optional.empty();
    }
    Master master = cluster.host(Collections.min(servers.ready().keySet())).master();
    try {
      cluster.connections().login(master).warning().ifPresent(notes);
      NodeSurvey survey =
          NodeSurvey.take(cluster.connections().kubernetes(master), cluster.connect(master.name()));
      survey.held().values().forEach(notes);
      return Optional.of(new WaitingNodes(master.name(), survey.waiting()));
    } catch (RecoveryException e) {
      notes.accept("The SDK cannot tell whether kubelets wait for certificates. " + e.found());
      unproven.accept("no kubelet waits for a certificate (the SDK could not ask)");
      return Optional.empty();
    }
  }

  /**
   * {@return the masters' Nodes} After a failed read, which becomes a note, no master lacks a mark.
   */
  public static MasterNodes readMarks(Supplier<ApiClient> client, List<Master> masters) {
    return new MasterNodes(
        Reading.of(() -> ControlPlane.readMarks(client.get(), masters))
            .orNote("whether the masters' Nodes have their roles")
            .orElse(Map.of()));
  }
}
