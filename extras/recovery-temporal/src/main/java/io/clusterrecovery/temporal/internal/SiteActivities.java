package io.clusterrecovery.temporal.internal;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunHistory.State;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.Running;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.temporal.Approval;
import io.clusterrecovery.temporal.ClusterSite;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.client.ActivityCompletionException;
import io.temporal.failure.ApplicationFailure;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Recovers clusters from the machine on which this worker runs. */
public final class SiteActivities implements RecoveryActivities {
  private static final Logger LOG = LoggerFactory.getLogger(SiteActivities.class);

  /** An unexpected failure in this attempt, or a later one, ends the recovery. */
  private static final int LAST_ATTEMPT = 10;

  /** Letters of each long form of a plan. Temporal takes no result above 2 MB. */
  private static final int ROOM = 500_000;

  private static final String UNSHARED =
      """
      WARNING: Other workers cannot reach the journal of this cluster: it is a file of
               one worker, or there is none. If that worker fails, no other one can
               continue the recovery. %s.
      """
          .formatted(Setting.SHARE_JOURNAL);

  private final ClusterSite.Directory sites;

  public SiteActivities(ClusterSite.Directory sites) {
    this.sites = sites;
  }

  @Override
  public String identify(String cluster, @Nullable List<String> options) {
    return attempt(
        cluster,
        () ->
            Pulse.during(
                "looking who it is",
                () -> {
                  try (ClusterSite site = open(cluster, options)) {
                    return site.identity();
                  } catch (IllegalArgumentException e) {
                    throw wrongRequest(e);
                  }
                }));
  }

  private ClusterSite open(String cluster, @Nullable List<String> options) {
    return sites.open(cluster, Objects.requireNonNullElse(options, List.of()));
  }

  /** {@return what the work gives} A failure goes to Temporal in the directory's words. */
  private <T> T attempt(String cluster, Supplier<T> work) {
    try {
      return work.get();
    } catch (ActivityCompletionException | ApplicationFailure e) {
      throw e;
    } catch (RuntimeException e) {
      int attempt = Activity.getExecutionContext().getInfo().getAttempt();
      String why =
          sites.reword(
              e instanceof RecoveryException
                  ? String.valueOf(e.getMessage())
                  : FailureText.of(e) + ".");
      LOG.warn("{}: attempt {} has failed: {}", cluster, attempt, why);
      LOG.debug("The failure of {} in full", cluster, e);
      throw attempt < LAST_ATTEMPT
          ? ApplicationFailure.newFailure(why, Code.UNEXPECTED.name())
          : stopped(
              Code.UNEXPECTED,
              "%s: Gave up after %s attempts. The last one has failed: %s\nCorrect that, then start the cluster again."
                  .formatted(Code.UNEXPECTED, attempt, why));
    }
  }

  @Override
  public Planned plan(String cluster, @Nullable List<String> options) {
    return attempt(cluster, () -> Pulse.during("making the plan", () -> planned(cluster, options)));
  }

  private Planned planned(String cluster, @Nullable List<String> options) {
    try (ClusterSite site = open(cluster, options)) {
      Runbook book = site.runbook().build();
      RunHistory history = book.history();
      RunbookPlan plan = plan(book, history);
      if (history.state() != State.NOT_BEGUN && !book.needsAcceptance(plan)) {
        return new Planned(true, "", "", List.of(), null, null);
      }
      requireNoRefusal(plan, history);
      return shown(plan, book.hasJournalStore() ? "" : sites.reword(UNSHARED));
    } catch (RecoveryException e) {
      throw stopped(e.code(), sites.reword(String.valueOf(e.getMessage())));
    } catch (IllegalArgumentException e) {
      throw wrongRequest(e);
    }
  }

  /** A wrong name, option or site file is wrong in the next attempt too. */
  private ApplicationFailure wrongRequest(IllegalArgumentException wrong) {
    return stopped(Code.STEP_REFUSED, sites.reword(FailureText.of(wrong) + "."));
  }

  private Planned shown(RunbookPlan plan, String warning) {
    String text = warning + plan.textIn(sites::reword);
    String details = warning + plan.detailsIn(sites::reword);
    String json = plan.toJson();
    return new Planned(
        false,
        text,
        plan.fingerprint(),
        plan.vouched(),
        details.length() <= ROOM
            ? details
            : "The details are too long for Temporal. This is the summary:\n" + text,
        json.length() <= ROOM ? json : null);
  }

  private static RunbookPlan plan(Runbook book, RunHistory history) {
    return history.state() == State.NOT_BEGUN ? book.plan() : book.planResume();
  }

  private void requireNoRefusal(RunbookPlan plan, RunHistory history) {
    if (!plan.refusals().isEmpty()) {
      String why =
          plan.refusals().stream()
              .map(Refusal::toString)
              .map(sites::reword)
              .collect(Collectors.joining("\n"));
      boolean open = history.state() != State.FINISHED;
      throw stopped(
          Code.STEP_REFUSED,
          Presenter.of(sites::reword).addTasks(why, open ? history.remaining() : List.of()));
    }
  }

  @Override
  public String recover(
      String cluster, @Nullable Approval approval, @Nullable List<String> options) {
    return attempt(cluster, () -> reported(cluster, approval, options));
  }

  private String reported(
      String cluster, @Nullable Approval approval, @Nullable List<String> options) {
    try (ClusterSite site = Pulse.during("connecting", () -> open(cluster, options))) {
      Report report = recovered(site, approval);
      RecoveryException failure = report.failure();
      if (failure != null) {
        throw stopped(failure.code(), failure.code() + ": " + report.textIn(sites::reword));
      }
      return report.textIn(sites::reword);
    } catch (RecoveryException e) {
      throw stopped(e.code(), sites.reword(String.valueOf(e.getMessage())));
    }
  }

  /** If the journal has the approved plan, an earlier attempt of this activity has begun it. */
  private Report recovered(ClusterSite site, @Nullable Approval approval) {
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

  /** Runs the approved plan, also if hours have passed. */
  private Running<Report> begun(Runbook book, RunHistory history, Approval approval) {
    RunbookPlan plan = plan(book, history);
    requireNoRefusal(plan, history);
    if (!plan.fingerprint().equals(approval.fingerprint())) {
      throw stopped(
          Code.PLAN_DRIFTED,
          Code.PLAN_DRIFTED
              + ": The plan is not what was approved any more. Start the recovery again, and read"
              + " it anew. Now it is:\n"
              + plan.textIn(sites::reword));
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
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw Activity.wrap(e);
    } finally {
      stop(running);
    }
  }

  /** The run needs the site's connections to end in order, so they are closed only after it. */
  private static void stop(Running<Report> running) {
    if (running.ended()) {
      return;
    }
    running.cancel();
    boolean interrupted = Thread.interrupted();
    try {
      running.await(Pulse.SILENCE);
    } catch (InterruptedException e) {
      interrupted = true;
    } catch (RecoveryException e) {
      LOG.debug("The run was stopped before it began", e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Temporal does not try again: a person has to see to it first. */
  private static ApplicationFailure stopped(Code code, String why) {
    return ApplicationFailure.newNonRetryableFailure(why, code.name());
  }
}
