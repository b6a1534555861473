package io.clusterrecovery.cli;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.aws.DnsResult;
import io.clusterrecovery.aws.LoadBalancerResult;
import io.clusterrecovery.internal.shared.net.MasterIdentity;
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
  Runbook.Builder runbook(
      String name, RunHistory run, boolean rolledBack, ClusterDescription cluster) {
    Runbook.Builder book = Runbook.named("roll back " + name);
    if (dns) {
      if (!rolledBack) {
        requireNoMemberByName(name, run, cluster);
      }
      book.step(
          "put the old records back",
          records(run, cluster).orElseThrow(() -> unchanged(name, "DNS record", "--dns")));
    }
    if (targets) {
      book.step(
          "put the old targets back",
          targets(run, cluster).orElseThrow(() -> unchanged(name, "target", "--targets")));
    }
    return book;
  }

  /** Members that find each other by names lose quorum if the names lead to the old hosts again. */
  private static void requireNoMemberByName(
      String name, RunHistory run, ClusterDescription cluster) {
    boolean byName =
        cluster.hosts().stream()
            .flatMap(host -> host.peerUrl().stream())
            .anyMatch(url -> MasterIdentity.dnsNameOf(url).isPresent());

    if (byName && hasBegun(run, "/grow/")) {
      throw refused(
          Code.ROLLBACK_WOULD_LOSE,
          "Run %s has added members to etcd, which find each other by names. With the old records, etcd could lose quorum."
              .formatted(name),
          "Keep the records. To take a new master out, use 'recover remove', and then correct its record by hand.");
    }
  }

  /**
   * {@return the command that undoes what the run has changed in AWS; empty if that is nothing}
   * Needs no access to AWS.
   */
  static Optional<String> command(StoredRun stored) {
    RunHistory run = RunHistory.read(stored.journal());
    String options =
        (hasBegun(run, "/dns/") ? " --dns" : "") + (hasBegun(run, "/targets/") ? " --targets" : "");
    return options.isEmpty()
        ? Optional.empty()
        : Optional.of("recover rollback " + stored.name() + options);
  }

  private static Optional<RecoveryStep<DnsResult>> records(
      RunHistory run, ClusterDescription cluster) {
    return cluster.hasDns()
        ? ClusterOperations.of(cluster).dns().undoingRun(run)
        : Optional.empty();
  }

  private static Optional<RecoveryStep<LoadBalancerResult>> targets(
      RunHistory run, ClusterDescription cluster) {
    return cluster.hasBalancer()
        ? ClusterOperations.of(cluster).balancer().undoingRun(run)
        : Optional.empty();
  }

  /** {@return whether the run has begun a change whose id is of that kind} */
  private static boolean hasBegun(RunHistory run, String kind) {
    return run.begun().stream().anyMatch(key -> key.contains(kind));
  }

  private static RefusedException unchanged(String name, String kind, String option) {
    return refused(
        Code.NOTHING_TO_ROLL_BACK,
        "Run %s has changed no %s.".formatted(name, kind),
        "Leave out %s.".formatted(option));
  }
}
