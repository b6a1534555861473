package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemainingTasks;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunHistory.State;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.Running;
import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterSite;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.client.ActivityCompletionException;
import io.temporal.failure.ApplicationFailure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recovers clusters from the machine on which this worker runs. */
public final class SiteActivities implements RecoveryActivities {
  private final ClusterSite.Directory sites;

  public SiteActivities(ClusterSite.Directory sites) {
    this.sites = sites;
  }

  @Override
  public String identify(String cluster) {
    return Pulse.during(
        "looking who it is",
        () -> {
          try (ClusterSite site = sites.open(cluster)) {
            return site.identity();
          }
        });
  }

  @Override
  public Planned plan(String cluster) {
    return Pulse.during("making the plan", () -> planned(cluster));
  }

  private Planned planned(String cluster) {
    try (ClusterSite site = sites.open(cluster)) {
      Runbook book = site.runbook().build();
      RunHistory history = book.history();
      RunbookPlan plan = plan(book, history);
      if (history.state() != State.NOT_BEGUN && !book.needsAcceptance(plan)) {
        return new Planned(true, "", "", List.of());
      }
      requireNoRefusal(plan, history);
      return new Planned(false, plan.toString(), plan.fingerprint(), plan.vouched());
    } catch (RecoveryException e) {
      throw stopped(e.code(), e.getMessage());
    }
  }

  private static RunbookPlan plan(Runbook book, RunHistory history) {
    return history.state() == State.NOT_BEGUN ? book.plan() : book.planResume();
  }

  private static void requireNoRefusal(RunbookPlan plan, RunHistory history) {
    if (!plan.refusals().isEmpty()) {
      String why =
          plan.refusals().stream().map(Refusal::toString).collect(Collectors.joining("\n"));
      boolean open = history.state() != State.FINISHED;
      throw stopped(
          Code.STEP_REFUSED, RemainingTasks.after(why, open ? history.remaining() : List.of()));
    }
  }

  @Override
  public String recover(String cluster, @Nullable Approval approval) {
    try (ClusterSite site = Pulse.during("connecting", () -> sites.open(cluster))) {
      Report report = recovered(site, approval);
      RecoveryException failure = report.failure();
      if (failure != null) {
        throw stopped(failure.code(), failure.code() + ": " + report);
      }
      return report.toString();
    } catch (RecoveryException e) {
      throw stopped(e.code(), e.getMessage());
    }
  }

  /** If the journal has the approved plan, an earlier attempt of this activity has begun it. */
  private static Report recovered(ClusterSite site, @Nullable Approval approval) {
    Runbook book =
        Pulse.during(
            "looking again",
            () ->
                (approval == null ? site.runbook() : site.runbook().decidedBy(approval.by()))
                    .build());
    RunHistory history = Pulse.during("reading the journal", book::history);
    if (approval == null) {
      return followed(book.startResuming());
    }
    Optional<String> accepted = history.accepted().map(RunbookPlan::fingerprint);
    if (accepted.equals(Optional.of(approval.fingerprint())) && isAttemptedAgain(history)) {
      return history.report().orElseGet(() -> followed(book.startResuming()));
    }
    return followed(Pulse.during("looking again", () -> begun(book, history, approval)));
  }

  /** A run that has stopped can be approved a second time, with the same plan. */
  private static boolean isAttemptedAgain(RunHistory history) {
    return history.state() != State.STOPPED
        || Activity.getExecutionContext().getInfo().getAttempt() > 1;
  }

  /** What was approved is what is done, also if hours have passed. */
  private static Running<Report> begun(Runbook book, RunHistory history, Approval approval) {
    RunbookPlan plan = plan(book, history);
    requireNoRefusal(plan, history);
    if (!plan.fingerprint().equals(approval.fingerprint())) {
      throw stopped(
          Code.PLAN_DRIFTED,
          Code.PLAN_DRIFTED
              + ": The plan is not what was approved any more. Start the recovery again, and read"
              + " it anew. Now it is:\n"
              + plan);
    }
    return history.state() == State.NOT_BEGUN ? book.start(plan) : book.startResuming(plan);
  }

  /** A run whose worker Temporal has given up ends at its next safe point. */
  private static Report followed(Running<Report> running) {
    ActivityExecutionContext context = Activity.getExecutionContext();
    try {
      while (true) {
        Optional<Report> report = running.await(Pulse.EVERY);
        if (report.isPresent()) {
          return report.get();
        }
        context.heartbeat(running.progress().toString());
      }
    } catch (ActivityCompletionException e) {
      running.cancel();
      throw e;
    } catch (InterruptedException e) {
      running.cancel();
      Thread.currentThread().interrupt();
      throw Activity.wrap(e);
    }
  }

  /** Temporal does not try again: a person has to see to it first. */
  private static ApplicationFailure stopped(Code code, @Nullable String why) {
    return ApplicationFailure.newNonRetryableFailure(String.valueOf(why), code.name());
  }
}
