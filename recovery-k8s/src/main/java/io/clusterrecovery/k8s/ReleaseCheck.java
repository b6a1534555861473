package io.clusterrecovery.k8s;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.master.Eviction;
import io.clusterrecovery.k8s.internal.api.ApiCalls;
import io.clusterrecovery.k8s.internal.api.ApiFailure;
import io.clusterrecovery.k8s.internal.api.KubeApi;
import io.clusterrecovery.k8s.internal.cleaning.ExpiredCertificates;
import io.clusterrecovery.k8s.internal.cleaning.UnservedWebhooks;
import io.clusterrecovery.k8s.internal.nodes.WorkerReports;
import io.kubernetes.client.openapi.ApiClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Lists what will cause trouble when controllers act on a restored cluster again: admission
 * webhooks whose service has no pod, and certificates in secrets that have expired. Changes
 * nothing.
 *
 * <p>Give it to {@link io.clusterrecovery.LostMastersRecoveryBuilder#beforeRelease}. The client
 * needs to list webhook configurations and secrets, and to read endpoints. What it may not read is
 * left out, and the plan says so. Immutable and thread-safe.
 */
public final class ReleaseCheck implements RecoveryStep<List<String>> {
  private static final int SHOWN = 20;

  private final KubeApi api;
  private final Set<String> lostNodes;

  private ReleaseCheck(KubeApi api, Set<String> lostNodes) {
    this.api = api;
    this.lostNodes = lostNodes;
  }

  /**
   * {@return a check of a cluster}
   *
   * @param client the client for the API; it is not changed or closed
   * @param lostNodes the names of the nodes whose hosts are lost: their pods do not run
   */
  public static ReleaseCheck on(ApiClient client, String... lostNodes) {
    return new ReleaseCheck(KubeApi.of(requireNonNull(client, "client")), Set.of(lostNodes));
  }

  /**
   * Waits up to 30 s until half of the workers have renewed their leases. Otherwise leaves a task,
   * and asks the run's confirmation about the change {@code release/silent-workers}. Call it from
   * {@link io.clusterrecovery.LostMastersRecoveryBuilder#beforeControllers}. The client needs to
   * list Nodes and leases.
   *
   * @param masters the masters' Nodes, if they can lack a role
   * @throws RecoveryException if the confirmation says no
   */
  public void awaitWorkers(Instant restoredAt, Set<String> masters, RunContext run) {
    reports(restoredAt, masters, run).await().ifPresent(finding -> ask(finding, run));
  }

  private static void ask(String finding, RunContext run) {
    Change question =
        Change.of(
            Eviction.QUESTION,
            "start the controllers without the workers",
            "the cluster",
            finding,
            "their pods can be evicted in about six minutes");
    try {
      run.confirm(List.of(question.withoutUndo()));
    } catch (RecoveryException e) {
      throw e.code() != Code.NOT_CONFIRMED
          ? e
          : run.failure(
              e.code(),
              "The controllers stay held, because %s.".formatted(finding),
              "Let the workers reach the API, then resume the run.",
              e);
    }
  }

  /** Waits like {@link #awaitWorkers}, and leaves or closes its task, but asks nobody. */
  public void verifyWorkers(Instant restoredAt, Set<String> masters, RunContext run) {
    reports(restoredAt, masters, run).await();
  }

  private WorkerReports reports(Instant restoredAt, Set<String> masters, RunContext run) {
    Set<String> others = new HashSet<>(masters);
    others.addAll(lostNodes);
    return new WorkerReports(api, others, restoredAt, run);
  }

  @Override
  public String operation() {
    return "look for what controllers would stumble over";
  }

  @Override
  public Prepared<List<String>> prepare(RunContext run) {
    List<String> found = new ArrayList<>();
    found.addAll(seen(run, "webhooks", () -> UnservedWebhooks.of(api, lostNodes)));
    found.addAll(seen(run, "certificates", () -> ExpiredCertificates.of(api, run.clock().now())));
    Plan.Builder plan = Plan.of(operation(), api.address());
    found.forEach(plan::note);
    return new Prepared<>(plan.build(), acting -> List.copyOf(found));
  }

  /**
   * A login without this right must not keep anybody from a recovery. A server that has just
   * started denies everybody; {@link ApiCalls} waits for that to pass.
   */
  private List<String> seen(RunContext run, String kind, Supplier<List<String>> look) {
    try {
      return shortened(kind, new ApiCalls(api, run).read("look at " + kind, look));
    } catch (RecoveryException e) {
      if (e.getCause() instanceof ApiFailure denied && denied.status() == 403) {
        return List.of("%s were not looked at: %s".formatted(kind, denied.said()));
      }
      throw e;
    }
  }

  private static List<String> shortened(String kind, List<String> found) {
    if (found.size() <= SHOWN) {
      return found;
    }
    List<String> first = new ArrayList<>(found.subList(0, SHOWN));
    first.add("%s more of these %s".formatted(found.size() - SHOWN, kind));
    return first;
  }

  @Override
  public String toString() {
    return operation() + " at " + api.address();
  }
}
