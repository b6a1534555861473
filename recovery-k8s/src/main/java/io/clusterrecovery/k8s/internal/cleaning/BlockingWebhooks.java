package io.clusterrecovery.k8s.internal.cleaning;

import io.clusterrecovery.Change;
import io.clusterrecovery.k8s.internal.api.ApiWrite;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Admission webhooks that nothing is admitted without, and whose service is gone: where they are
 * asked about what a recovery writes, nodes and their pods can't come back, and so the service
 * can't. They are suspended, and put back once the service is there again.
 */
final class BlockingWebhooks implements ClusterCheck<BlockingWebhooks.Seen> {
  /**
   * What there is.
   *
   * @param configs all configurations
   * @param served those services of theirs that have somebody behind them
   */
  record Seen(List<WebhookConfig> configs, Set<String> served) {}

  @Override
  public String name() {
    return "blocking-webhooks";
  }

  @Override
  public Seen observe(KubeApi api, CleanSettings settings) {
    List<WebhookConfig> configs = WebhookConfig.all(api);
    Set<String> services =
        configs.stream()
            .flatMap(config -> config.webhooks().stream())
            .map(Webhook::service)
            .filter(service -> !service.isEmpty())
            .collect(Collectors.toSet());
    return new Seen(
        configs,
        services.stream()
            .filter(s -> UnservedWebhooks.isServed(api, s, settings.lost().keySet()))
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
        boolean served = facts.served().contains(webhook.service());
        boolean suspended = config.suspended().contains(webhook.name());
        if (suspended && served) {
          putBack.add(webhook.name());
        } else if (suspended) {
          waiting.add(webhook.name() + " of " + webhook.service());
        } else if (isBlocking(webhook, served)) {
          suspend.add(webhook.name());
        }
      }
      if (!suspend.isEmpty() || !putBack.isEmpty()) {
        remedies.add(remedy(config, suspend, putBack));
      }
    }
    return diagnosis(remedies, waiting);
  }

  static boolean isBlocking(Webhook webhook, boolean served) {
    return webhook.fails() && !webhook.service().isEmpty() && !served && webhook.concernsRecovery();
  }

  private static Diagnosis diagnosis(List<Remedy> remedies, List<String> waiting) {
    if (!remedies.isEmpty()) {
      return Diagnosis.curable(
          remedies.size() + " webhook configurations to suspend or restore", remedies);
    }
    return waiting.isEmpty()
        ? Diagnosis.well("no webhook blocks a recovery")
        : Diagnosis.troubled(
            "some webhooks stay suspended, because their services are not running yet",
            "run the cleanup again when these services are running: this restores the webhooks",
            waiting);
  }

  private static Remedy remedy(WebhookConfig config, Set<String> suspend, Set<String> putBack) {
    Change change =
        Change.of(
            "webhooks/" + config.kind() + "/" + config.name(),
            suspend.isEmpty()
                ? "restore the webhooks"
                : "suspend the webhooks whose service is not running",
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
