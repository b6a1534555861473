package io.clusterrecovery.site;

import io.clusterrecovery.Command;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.internal.shared.ForbiddenTunnels;
import io.clusterrecovery.internal.shared.HostCommands;
import io.clusterrecovery.k8s.ApiHealth;
import io.clusterrecovery.k8s.ApiProofs;
import io.clusterrecovery.k8s.NodeSurvey;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Asks the masters' API servers for one diagnosis. Thread-safe. */
final class KubernetesLook {
  private final ClusterDescription cluster;
  private final Map<String, ApiProofs> ready = new ConcurrentHashMap<>();
  private final Map<String, String> webhookFailures = new ConcurrentHashMap<>();
  private volatile boolean webhooksRead;

  KubernetesLook(ClusterDescription cluster) {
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
          : links;
    } catch (RecoveryException e) {
      String cure = ForbiddenTunnels.is(e) ? " " + e.next() : "";
      return unknown(name, "The SDK cannot ask kube-apiserver. " + e.found() + cure);
    } catch (InvalidSiteException e) {
      return unknown(name, "The SDK cannot ask kube-apiserver. " + FailureText.of(e) + ".");
    }
  }

  private static List<Link> unknown(String host, String why) {
    return List.of(Link.of(host, Link.Part.API_SERVER, Link.State.UNKNOWN, why));
  }

  /** A master that has lost its API server's unit still has the administrator's kubeconfig. */
  private boolean hasApiServer(ClusterHost host) {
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
                return OtherNodes.judge(
                    first.getKey(),
                    first.getValue().findOtherMasters(known),
                    first.getValue().findWorkers(known),
                    stacked,
                    cluster.source());
              } catch (RefusedException e) {
                return OtherNodes.unknown(first.getKey(), e);
              }
            });
  }

  /**
   * {@return the nodes that {@code recover renew} would bring back; empty if the platform has no
   * such remedy, or nobody tells}
   */
  Optional<WaitingNodes> findWaitingNodes(Consumer<String> notes) {
    if (ready.isEmpty() || !(cluster.platform() instanceof OperatedPlatform)) {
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
