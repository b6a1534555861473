package io.clusterrecovery.backup;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.internal.shared.SnapshotSender;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterHost;
import io.clusterrecovery.site.ClusterOperations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * The answers of etcd's members before a backup. Changes nothing.
 *
 * @param byHost the members that answer
 */
record Senders(SenderRules rules, Map<String, SnapshotSender> byHost) {

  /**
   * Asks all members at the same time.
   *
   * @param awaitLogin throws if the host of that name cannot be reached
   */
  static Senders ask(
      ClusterDescription cluster, OriginProofRules trust, Consumer<String> awaitLogin) {
    Map<String, SnapshotSender> byHost = new ConcurrentHashMap<>();
    List<SenderRules.Answer> answers =
        Concurrently.map(
            cluster.hosts().stream()
                .filter(host -> host.runs(ClusterHost.Role.ETCD))
                .map(ClusterHost::name)
                .toList(),
            host -> {
              try {
                awaitLogin.accept(host);
                SnapshotSender sender = SnapshotSender.at(cluster.etcd(host));
                byHost.put(host, sender);
                return answer(host, sender, trust);
              } catch (RecoveryException e) {
                Refusal why =
                    new Refusal(e.code(), FailedObservation.about(host, e.found()), e.next());
                return new SenderRules.Answer(
                    host, Optional.of(why), false, 0, SenderRules.Keys.NONE, Optional.empty());
              }
            });
    BiPredicate<String, String> together =
        (one, other) ->
            requireNonNull(byHost.get(one)).sharesClusterWith(requireNonNull(byHost.get(other)));
    SenderRules rules = new SenderRules(answers, together, List.of(), trust);
    return new Senders(
        rules.isSplit() ? new SenderRules(answers, together, kept(cluster), trust) : rules, byHost);
  }

  /**
   * A failure here refuses the backup: the larger side may be the one that a restore has replaced.
   */
  private static List<String> kept(ClusterDescription cluster) {
    List<String> members = ClusterOperations.of(cluster).historyCheck().build().findPrevailing();
    return cluster.hosts().stream()
        .filter(host -> members.contains(host.member()))
        .map(ClusterHost::name)
        .toList();
  }

  private static SenderRules.Answer answer(
      String host, SnapshotSender sender, OriginProofRules trust) {
    boolean mayBeKubernetes = trust.clusterUid().isEmpty() || trust.pinsKubernetes();
    Optional<String> prefix =
        sender.usualPrefix().or(() -> mayBeKubernetes ? sender.searchPrefix() : Optional.empty());
    SenderRules.Keys keys =
        prefix.isPresent()
            ? SenderRules.Keys.KUBERNETES
            : sender.isEmpty() ? SenderRules.Keys.NONE : SenderRules.Keys.OTHER;
    return new SenderRules.Answer(
        host,
        Optional.empty(),
        sender.isCurrent(),
        sender.revision(),
        keys,
        prefix.flatMap(sender::identity).map(ClusterIdentity::uid));
  }

  /** {@return the member that the rules choose} Call this only if they do not refuse. */
  SnapshotSender chosen() {
    return requireNonNull(byHost.get(rules.chosen().orElseThrow().host()));
  }
}
