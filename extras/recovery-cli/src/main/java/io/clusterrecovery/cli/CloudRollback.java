package io.clusterrecovery.cli;

import static io.clusterrecovery.internal.shared.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsResult;
import io.clusterrecovery.aws.LoadBalancerResult;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterOperations;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code recover rollback} that undo a run's changes in AWS. */
final class CloudRollback {
  @Option(names = "--dns", description = "Put the old DNS records back, and leave etcd as it is.")
  boolean dns;

  @Option(
      names = "--targets",
      description = "Put the old load balancer targets back, and leave etcd as it is.")
  boolean targets;

  boolean isWanted() {
    return dns || targets;
  }

  /** {@return the runbook} Its steps look for themselves, so it needs no journal to be repeated. */
  Runbook.Builder runbook(StoredRun run, ClusterDescription cluster) {
    Runbook.Builder book = Runbook.named("roll back " + run.name());
    if (dns) {
      requireNoMemberByName(run, cluster);
      book.step(
          "put the old records back",
          records(run, cluster).orElseThrow(() -> unchanged(run, "DNS record", "--dns")));
    }
    if (targets) {
      book.step(
          "put the old targets back",
          targets(run, cluster).orElseThrow(() -> unchanged(run, "target", "--targets")));
    }
    return book;
  }

  /** Members that find each other by names lose quorum if the names lead to the old hosts again. */
  private static void requireNoMemberByName(StoredRun run, ClusterDescription cluster) {
    boolean byName =
        cluster.hosts().stream()
            .flatMap(host -> host.peerUrl().stream())
            .anyMatch(url -> !Master.isIpAddress(url.getHost().replaceAll("[\\[\\]]", "")));

    if (byName && hasBegun(run, "/grow/") && !run.isRolledBack()) {
      throw refused(
          Code.ROLLBACK_WOULD_LOSE,
          "Run %s has added members to etcd, which find each other by names. With the old records, etcd could lose quorum."
              .formatted(run.name()),
          "Keep the records. To take a new master out, use 'recover remove', and then correct its record by hand.");
    }
  }

  /**
   * {@return the command that undoes what the run has changed in AWS; empty if that is nothing}
   * Needs no access to AWS.
   */
  static Optional<String> command(StoredRun run) {
    String options =
        (hasBegun(run, "/dns/") ? " --dns" : "") + (hasBegun(run, "/targets/") ? " --targets" : "");
    return options.isEmpty()
        ? Optional.empty()
        : Optional.of("recover rollback " + run.name() + options);
  }

  private static Optional<RecoveryStep<DnsResult>> records(
      StoredRun run, ClusterDescription cluster) {
    return has(cluster, "zone")
        ? ClusterOperations.of(cluster).dns().undoingRun(RunHistory.read(run.journal()))
        : Optional.empty();
  }

  private static Optional<RecoveryStep<LoadBalancerResult>> targets(
      StoredRun run, ClusterDescription cluster) {
    return has(cluster, "targetGroups")
        ? ClusterOperations.of(cluster).balancer().undoingRun(RunHistory.read(run.journal()))
        : Optional.empty();
  }

  /** {@return whether the run has begun a change whose id is of that kind} */
  private static boolean hasBegun(StoredRun run, String kind) {
    return RunHistory.read(run.journal()).begun().stream().anyMatch(key -> key.contains(kind));
  }

  private static boolean has(ClusterDescription cluster, String key) {
    return !cluster.settings().section("aws").texts(key).isEmpty();
  }

  private static RefusedException unchanged(StoredRun run, String kind, String option) {
    return refused(
        Code.NOTHING_TO_ROLL_BACK,
        "Run %s has changed no %s.".formatted(run.name(), kind),
        "Leave out %s.".formatted(option));
  }
}
