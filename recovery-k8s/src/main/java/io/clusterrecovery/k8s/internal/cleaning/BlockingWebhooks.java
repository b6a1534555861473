package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.Change;
import io.clusterrecovery.k8s.internal.api.ApiWrite;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Suspends the dead admission webhooks that reject a recovery's writes: nodes and their pods can't
 * come back past them, and so their services can't. No dry run shows whether a suspended webhook
 * works again. So each cleaning puts it back if its service has an address, and suspends it once
 * more if it still blocks.
 */
final class BlockingWebhooks implements ClusterCheck<BlockingWebhooks.Seen> {
  /** The names of the webhooks that have blocked during this cleaning. */
  private final Set<String> dead = ConcurrentHashMap.newKeySet();

  /**
   * The webhooks of a cluster.
   *
   * @param revived the suspended ones that may work again
   */
  record Seen(List<WebhookConfig> configs, Set<Webhook> blocking, Set<Webhook> revived) {}

  @Override
  public ClusterCheck<Seen> forOneCleaning() {
    return new BlockingWebhooks();
  }

  @Override
  public boolean uncoversMore() {
    return true;
  }

  @Override
  public String name() {
    return "blocking-webhooks";
  }

  @Override
  public Seen observe(KubeApi api, CleanSettings settings) {
    List<WebhookConfig> configs = WebhookConfig.all(api);
    Set<String> lost = settings.lost().keySet();
    Set<Webhook> blocking = new WebhookTrial(api, lost).findAmong(configs);
    blocking.forEach(webhook -> dead.add(webhook.name()));
    return new Seen(
        configs,
        blocking,
        configs.stream()
            .flatMap(config ->
                config.webhooks().stream()
                    .filter(webhook -> config.suspended().contains(webhook.name())))
            .filter(webhook ->
                webhook.service().isEmpty()
                    || UnservedWebhooks.isServed(api, webhook.service(), lost))
            .filter(webhook -> !dead.contains(webhook.name()))
            .collect(Collectors.toSet()));
  }

  @Override
  public Diagnosis judge(Seen facts, CleanSettings settings) {
    List<Remedy> remedies = new ArrayList<>();
    List<String> waiting = new ArrayList<>();
    for (WebhookConfig config : facts.configs()) {
      Set<String> suspend = new HashSet<>();
      Set<String> putBack = new HashSet<>();
      for (Webhook webhook : config.webhooks()) {
        if (facts.blocking().contains(webhook)) {
          suspend.add(webhook.name());
        } else if (facts.revived().contains(webhook)) {
          putBack.add(webhook.name());
        } else if (config.suspended().contains(webhook.name())) {
          waiting.add(
              webhook.name() + (webhook.service().isEmpty() ? "" : " of " + webhook.service()));
        }
      }
      if (!suspend.isEmpty() || !putBack.isEmpty()) {
        remedies.add(remedy(config, suspend, putBack));
      }
    }
    return diagnosis(remedies, waiting);
  }

  private static Diagnosis diagnosis(List<Remedy> remedies, List<String> waiting) {
    if (!remedies.isEmpty()) {
      return Diagnosis.curable(
          remedies.size()
              + " webhook configurations to suspend or restore; any webhook that blocks after that is suspended too",
          remedies);
    }
    return waiting.isEmpty()
        ? Diagnosis.well("no webhook blocks a recovery")
        : Diagnosis.troubled(
            "some webhooks stay suspended, because their services do not answer yet",
            "run the cleanup again when these services are running: this restores the webhooks",
            waiting);
  }

  private static Remedy remedy(WebhookConfig config, Set<String> suspend, Set<String> putBack) {
    Change change =
        Change.of(
            "webhooks/" + config.kind() + "/" + config.name(),
            suspend.isEmpty()
                ? "restore the webhooks"
                : "suspend the webhooks that the API server cannot call",
            config.name(),
            policies(suspend, "Fail", putBack, "Ignore"),
            policies(suspend, "Ignore", putBack, "Fail"));
    WebhookConfig changed = config.with(suspend, putBack);
    return new Remedy(change, new ApiWrite.Replace(changed.path(), changed.document()));
  }

  private static String policies(Set<String> one, String its, Set<String> other, String theirs) {
    List<String> policies = new ArrayList<>();
    one.stream().sorted().forEach(name -> policies.add(name + " " + its));
    other.stream().sorted().forEach(name -> policies.add(name + " " + theirs));
    return String.join(", ", policies);
  }
}
