package io.clusterrecovery.site;

import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.k8s.ApiHealth;
import java.util.ArrayList;
import java.util.List;

/** Turns the health of a master's API into causes, with their cures. */
final class ApiCauses {
  private ApiCauses() {}

  static List<Cause> of(String host, ApiHealth health, ClusterDescription cluster) {
    List<Cause> causes = new ArrayList<>();
    health
        .notReady()
        .ifPresent(
            why ->
                causes.add(
                    new Cause(
                        Cause.Kind.API_DOWN,
                        host,
                        "The API server is not ready: %s.".formatted(sentence(why)),
                        "If etcd has just come back, wait a minute. Otherwise check that the API server runs, and read its log.",
                        List.of())));
    health
        .deadEndpoints()
        .forEach(
            endpoint ->
                causes.add(
                    new Cause(
                        Cause.Kind.DEAD_ENDPOINT,
                        host,
                        "The API works, but not at the cluster's endpoint %s, which nodes and users have."
                            .formatted(endpoint),
                        "Correct the load balancer, DNS record or virtual address, so that %s leads to a master that works."
                            .formatted(endpoint),
                        List.of())));
    String kubeconfig =
        cluster
            .settings()
            .section("kubernetes")
            .optional("kubeconfigOnMaster")
            .orElseGet(cluster.platform()::kubeconfig);
    health
        .blockingWebhooks()
        .forEach(
            webhook ->
                causes.add(
                    new Cause(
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
                                    "--kubeconfig=" + kubeconfig,
                                    "patch",
                                    webhook.configuration(),
                                    "-p",
                                    "webhooks: [{name: %s, failurePolicy: Ignore}]"
                                        .formatted(webhook.name())))))));
    return causes;
  }

  private static String sentence(String text) {
    return text.replaceFirst("\\.$", "");
  }
}
