package io.clusterrecovery.site.internal.recovery;

import io.clusterrecovery.Change;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Link;
import io.clusterrecovery.Master;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdStore;
import io.clusterrecovery.internal.shared.master.Eviction;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.k8s.internal.shared.ApiProofs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Asks a cluster where it stands after a failed run. Changes nothing.
 *
 * @param restored whether the run has a restore, and so can have held the controllers
 */
record ClusterStanding(Site site, SiteSettings settings, boolean restored) {
  private static final Duration API_LIMIT = Duration.ofSeconds(5);
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(4);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  /** {@return sentences about the API, the hold, etcd's voters, and new masters that have died} */
  String describe() {
    List<CompletableFuture<String>> answers = new ArrayList<>();
    if (settings.layout().hasKubernetes()) {
      answers.add(ask("whether the API serves", this::describeApi));
      if (restored) {
        answers.add(ask("whether controllers are held", this::describeHold));
      }
    }
    answers.add(ask("how many voters etcd has", this::describeVoters));
    answers.add(warnWithoutQuorum());
    settings.masters().there().forEach(master -> answers.add(warnIfDead(master)));
    return answers.stream()
        .map(Concurrently::join)
        .filter(answer -> !answer.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /** The failure's own advice is to resume, which needs each new master. */
  private CompletableFuture<String> warnIfDead(Master master) {
    String warning =
        "The new master %s does not answer. If it is gone for good, no resume can finish this run: abandon it, follow 'recover diagnose', and correct any DNS record that leads to %s."
            .formatted(master.name(), master.address());
    return Concurrently.start(
            () -> DiedBeforeRejoin.isDead(site, master, LOGIN_LIMIT) ? warning : "")
        .exceptionally(unknown -> "")
        .completeOnTimeout("", LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** A member lists the voters also after it has lost quorum. */
  private CompletableFuture<String> warnWithoutQuorum() {
    String warning = "etcd answers no read that needs quorum.";
    return Concurrently.start(() -> EtcdStore.of(settings.etcd()).revision())
        .handle((revision, failure) -> failure == null ? "" : warning)
        .completeOnTimeout(warning, LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  /** The run's own failure has the cause, so a failed look only says that it has no answer. */
  private static CompletableFuture<String> ask(String question, Supplier<Optional<String>> look) {
    return Concurrently.start(look)
        .exceptionally(failure -> Optional.empty())
        .completeOnTimeout(Optional.empty(), LIMIT.toSeconds(), TimeUnit.SECONDS)
        .thenApply(answer -> answer.orElse("The SDK cannot tell %s.".formatted(question)));
  }

  private Optional<String> describeApi() {
    Master master = settings.apiHosts().get(0);
    Link api = ApiProofs.on(settings.kubernetes(), master, site.host(master)).proveReady(API_LIMIT);
    return api.state() == Link.State.UNKNOWN
        ? Optional.empty()
        : Optional.of(
            (api.isProven() ? "The API serves on %s." : "The API on %s does not answer as ready.")
                .formatted(master.name()));
  }

  private Optional<String> describeHold() {
    RunContext quiet = RunContext.builder().listener(EventListener.NONE).build();
    List<Change> left = site.restorer().releasing().prepare(quiet).plan().changes();
    if (left.isEmpty()) {
      return Optional.of("No controllers are held. " + Eviction.DANGER);
    }
    return Optional.of(
        left.stream().anyMatch(change -> change.id().startsWith(Plans.OPEN_API))
            ? "The controllers are held, and other hosts may not reach the API until the release."
            : "The controllers are held, and the API's port is open.");
  }

  private Optional<String> describeVoters() {
    long voters = EtcdMember.listedBy(settings.etcd()).stream().filter(EtcdMember::votes).count();
    return Optional.of(
        "etcd on %s lists %s %s."
            .formatted(settings.survivor().name(), voters, voters == 1 ? "voter" : "voters"));
  }
}
