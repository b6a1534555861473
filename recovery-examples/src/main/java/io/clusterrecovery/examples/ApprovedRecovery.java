package io.clusterrecovery.examples;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.LoggedProgress;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.aws.DnsUpdater;
import io.clusterrecovery.aws.LoadBalancerUpdater;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.MemberExpander;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.k8s.CsrApprover;
import io.kubernetes.client.openapi.ApiClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.elasticloadbalancingv2.ElasticLoadBalancingV2Client;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * The five operations behind a platform's own approval. It keeps no state but its journal, so each
 * call may come from another process.
 */
final class ApprovedRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(ApprovedRecovery.class);

  /** Your own clients. The SDK closes none of them. */
  record Clients(
      Function<String, RemoteHost> hosts,
      EtcdCluster etcd,
      RestoreMethod restoring,
      MemberStarter starting,
      ApiClient kubernetes,
      Route53Client route53,
      ElasticLoadBalancingV2Client balancing,
      Clock clock) {}

  /** Two masters are lost, and the successor takes the DNS name of the first. */
  record Outage(
      Master survivor,
      URI survivorUrl,
      Master replaced,
      Master alsoLost,
      Master successor,
      URI successorUrl,
      String zoneId,
      String targetGroup,
      Path snapshot) {}

  enum Result {
    DONE,
    NEEDS_APPROVAL,
    TRY_LATER,
    NEEDS_REPAIR
  }

  private final Runbook runbook;

  ApprovedRecovery(Clients clients, Outage outage, Path folder) {
    Master survivor = outage.survivor();
    Master replaced = outage.replaced();
    Master successor = outage.successor();
    Runbook.Builder steps = Runbook.named("lost masters");
    steps.step(
        "restore",
        QuorumRestorer.on(clients.hosts().apply(survivor.name()))
            .etcd(clients.etcd())
            .member(survivor.name(), outage.survivorUrl())
            .lost(replaced.name(), outage.alsoLost().name())
            .fromSnapshot(outage.snapshot())
            .method(clients.restoring())
            .safetySnapshotsIn(folder)
            .build());
    steps.step(
        "approve",
        CsrApprover.on(clients.kubernetes())
            .expectNode(successor.name(), successor.address())
            .createdAfterRestore()
            .build());
    steps.step(
        "dns",
        DnsUpdater.on(clients.route53())
            .zone(outage.zoneId())
            .replace(replaced.address(), successor.address())
            .build());
    steps.step(
        "grow",
        MemberExpander.on(clients.etcd())
            .add(successor.name(), outage.successorUrl(), clients.hosts().apply(successor.name()))
            .starter(clients.starting())
            .build());
    steps.step(
        "balance",
        LoadBalancerUpdater.on(clients.balancing())
            .targetGroup(outage.targetGroup())
            .targets(survivor.address(), successor.address())
            .leaving(replaced.address(), outage.alsoLost().address())
            .build());
    runbook =
        steps
            .journal(folder.resolve("journal"))
            .listener(LoggedProgress.to(LOG.getName()))
            .clock(clients.clock())
            .build();
  }

  /** Changes nothing. Show this plan to a person, and store its fingerprint with the approval. */
  RunbookPlan plan() {
    return runbook.isBegun() ? runbook.planResume() : runbook.plan();
  }

  /** Runs the plan with this fingerprint, and no other. */
  Result run(String fingerprint) {
    return judge(() -> runbook.isBegun() ? runRest(fingerprint) : runbook.runAccepted(fingerprint));
  }

  /** Call this after a crash or a repair. The journal has the plan that was approved. */
  Result resume() {
    return judge(runbook::resume);
  }

  private Report runRest(String fingerprint) {
    RunbookPlan rest = runbook.planResume();
    if (rest.fingerprint().equals(fingerprint)) {
      return runbook.resume(rest);
    }
    Optional<String> approved = runbook.history().accepted().map(RunbookPlan::fingerprint);
    if (approved.equals(Optional.of(fingerprint))) {
      return runbook.resume();
    }
    throw new RefusedException(
        new Refusal(Code.PLAN_DRIFTED, "No plan of this run has that fingerprint.", "Plan again."),
        null);
  }

  private static Result judge(Supplier<Report> run) {
    try {
      run.get().orThrow().remaining().forEach(task -> LOG.warn("Still to do: {}", task));
      return Result.DONE;
    } catch (RecoveryException e) {
      LOG.error("The recovery has stopped. {}", e.getMessage());
      return switch (e.code()) {
        case PLAN_DRIFTED, PLAN_OF_OTHER_VERSION, RUN_ENDED -> Result.NEEDS_APPROVAL;
        case HOST_LOCKED, INTERRUPTED -> Result.TRY_LATER;
        default -> Result.NEEDS_REPAIR;
      };
    }
  }
}
