package io.clusterrecovery.site;

import io.clusterrecovery.Command;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.internal.shared.Concurrently;
import io.clusterrecovery.internal.shared.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.HostCommands;
import io.clusterrecovery.k8s.ApiHealth;
import io.clusterrecovery.k8s.ApiProofs;
import io.clusterrecovery.k8s.NodeSurvey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the masters' API servers for one diagnosis. Thread-safe. */
final class KubernetesLook {
  private static final Duration OTHER_ETCD_LIMIT = Duration.ofSeconds(2);

  /** As many as {@link ApiProofs#findWorkers} reads. */
  private static final int MANY_WORKERS = 500;

  private final ClusterDescription cluster;
  private final Map<String, ApiProofs> ready = new ConcurrentHashMap<>();
  private final Map<String, String> webhookFailures = new ConcurrentHashMap<>();
  private final Set<Cause> reported = ConcurrentHashMap.newKeySet();
  private final Consumer<String> unproven;
  private volatile boolean webhooksRead;
  private volatile boolean manyReadyWorkers;

  KubernetesLook(ClusterDescription cluster, Consumer<String> unproven) {
    this.unproven = unproven;
    this.cluster = cluster;
  }

  /** {@return the proofs from a host's own API server; none if it should have none} */
  List<Link> prove(String name, Duration limit) {
    ClusterHost host = cluster.host(name);
    if (!hasApiServer(host)) {
      return List.of();
    }
    try {
      ApiProofs api =
          ApiProofs.on(
              cluster.connections().kubernetes(host.master()),
              host.master(),
              cluster.connect(name));
      List<Link> links = api.prove(limit);
      Link server = links.get(0);
      if (server.isProven()) {
        ready.put(name, api);
      }
      return server.state() == Link.State.UNKNOWN
          ? unknown(
              name, server.evidence().get(0) + " It has asked with %s.".formatted(kubeconfig()))
          : api.proveWork(links, reportTo(reported, name), unproven);
    } catch (RecoveryException e) {
      String cure = ForbiddenTunnels.is(e) ? " " + e.next() : "";
      return unknown(name, "The SDK cannot ask kube-apiserver. " + e.found() + cure);
    } catch (InvalidSiteException e) {
      return unknown(name, "The SDK cannot ask kube-apiserver. " + FailureText.of(e) + ".");
    }
  }

  private static BiConsumer<String, String> reportTo(Collection<Cause> causes, String host) {
    return (evidence, cure) ->
        causes.add(new Cause(Cause.Kind.REPORTED_FAULT, host, evidence, cure, List.of()));
  }

  /**
   * {@return the faults that Kubernetes reports} A host with a failing link has a better
   * explanation.
   */
  List<Cause> findReportedFaults(List<Link> links) {
    List<Cause> causes = new ArrayList<>(reported);
    causes.removeIf(
        cause ->
            links.stream().anyMatch(link -> link.host().equals(cause.host()) && !link.isProven()));
    causes.sort(Comparator.comparing(Cause::toString));
    if (cluster.traits().hasClusterOperators()) {
      ready.entrySet().stream()
          .min(Map.Entry.comparingByKey())
          .ifPresent(
              first -> first.getValue().checkOperators(reportTo(causes, first.getKey()), unproven));
    }
    return causes;
  }

  /**
   * {@return the differences between the running API servers, which their present files may not
   * show}
   */
  List<Cause> compareServers() {
    if (ready.size() < 2) {
      return List.of();
    }
    Supplier<Map<String, Set<String>>> uids =
        Concurrently.supply(() -> askEach(api -> api.readClusterUid(unproven)));
    return Stream.of(
            LaterCauses.findDisjoint(
                askEach(api -> api.readTokenKeys(unproven)),
                "Not each running kube-apiserver has loaded the same keys for service account tokens.",
                "Give all masters the same key files, and restart each kube-apiserver and kube-controller-manager that has loaded another key."),
            LaterCauses.findDisjoint(
                uids.get(),
                "The API servers serve different clusters, by the UID of kube-system.",
                "Compare --etcd-servers and --etcd-prefix of kube-apiserver on the masters."))
        .flatMap(Optional::stream)
        .toList();
  }

  private Map<String, Set<String>> askEach(Function<ApiProofs, Set<String>> question) {
    return Concurrently.map(
            List.copyOf(ready.entrySet()),
            one -> Map.entry(one.getKey(), question.apply(one.getValue())))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private static List<Link> unknown(String host, String why) {
    return List.of(Link.of(host, Link.Part.API_SERVER, Link.State.UNKNOWN, why));
  }

  /** A master that has lost its API server's unit still has the administrator's kubeconfig. */
  private boolean hasApiServer(ClusterHost host) {
    if (cluster.isArbiter(host)) {
      return false;
    }
    return SiteAssembly.isStacked(cluster, host)
        || (!cluster.site().rolesGiven()
            && HostCommands.holds(
                cluster.connect(host.name()),
                "looking for the kubeconfig",
                Command.of("test", "-e", kubeconfigOnMaster()).asRoot()));
  }

  /** {@return the causes in webhooks, if {@link #prove} has found the host's API server ready} */
  List<Cause> findWebhooks(String host) {
    if (ready.containsKey(host)) {
      webhooksRead = true;
      webhookFailures.remove(host);
    }
    return Stream.ofNullable(ready.get(host))
        .flatMap(api -> api.findBlockingWebhooks(why -> webhookFailures.put(host, why)).stream())
        .map(webhook -> cause(host, webhook))
        .toList();
  }

  /** {@return whether webhooks block, and no API server was ready in time to show them} */
  boolean hasMissedWebhooks() {
    return !webhooksRead
        && ready.keySet().stream().limit(1).anyMatch(host -> !findWebhooks(host).isEmpty());
  }

  /** {@return a note if an API server has failed to show the webhooks} */
  Optional<String> explainUnreadWebhooks() {
    return webhookFailures.entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(
            first ->
                "The SDK could not ask %s whether a webhook blocks the control plane. %s"
                    .formatted(first.getKey(), first.getValue()));
  }

  private Cause cause(String host, ApiHealth.BlockingWebhook webhook) {
    return new Cause(
        Cause.Kind.BLOCKING_WEBHOOK,
        host,
        "%s rejects the control plane's writes, because its service %s has no pod."
            .formatted(webhook.name(), webhook.service()),
        "Let the webhook fail open, and set failurePolicy back to Fail when its pods run.",
        List.of(
            new HostCommand(
                host,
                List.of(
                    "kubectl",
                    "--kubeconfig=" + kubeconfigOnMaster(),
                    "patch",
                    webhook.configuration(),
                    "-p",
                    "webhooks: [{name: %s, failurePolicy: Ignore}]".formatted(webhook.name())))));
  }

  /** {@return the Nodes that the description lacks; empty if no API server is ready} */
  Optional<OtherNodes> findOtherNodes() {
    List<Master> known = cluster.hosts().stream().map(ClusterHost::master).toList();
    boolean stacked =
        cluster.hosts().stream().allMatch(host -> host.runs(ClusterHost.Role.ETCD))
            && !cluster.platform().namesMembersFreely();
    return ready.entrySet().stream()
        .min(Map.Entry.comparingByKey())
        .map(
            first -> {
              try {
                Map<Master, Boolean> masters = first.getValue().findOtherMasters(known);
                Map<Master, Boolean> workers = first.getValue().findWorkers(known);
                manyReadyWorkers = workers.size() >= MANY_WORKERS && !workers.containsValue(false);
                return OtherNodes.judge(
                    first.getKey(),
                    masters,
                    workers,
                    stacked,
                    cluster.source(),
                    stacked
                        ? findSeparate(cluster.host(first.getKey()), masters.keySet())
                        : Set.of());
              } catch (RefusedException e) {
                return OtherNodes.unknown(first.getKey(), e);
              }
            });
  }

  /** Asks through a described host, so that a master that is off costs no login. */
  private Set<Master> findSeparate(ClusterHost from, Set<Master> others) {
    return Concurrently.map(
            List.copyOf(others), other -> Optional.of(other).filter(any -> isSeparate(from, other)))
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
  Optional<WaitingNodes> findWaitingNodes(Consumer<String> notes, boolean mastersWork) {
    if (ready.isEmpty() || !cluster.traits().readmitsKubelets()) {
      return Optional.empty();
    }
    if (mastersWork && manyReadyWorkers) {
      unproven.accept(
          "no kubelet waits for a certificate (the first 500 workers are Ready, so the SDK has read no further)");
      return Optional.empty();
    }
    Master master = cluster.host(Collections.min(ready.keySet())).master();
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

  private String kubeconfig() {
    return cluster
        .settings()
        .section("kubernetes")
        .optional("kubeconfig")
        .orElseGet(this::kubeconfigOnMaster);
  }

  private String kubeconfigOnMaster() {
    return cluster
        .settings()
        .section("kubernetes")
        .optional("kubeconfigOnMaster")
        .orElseGet(cluster.platform()::kubeconfig);
  }
}
