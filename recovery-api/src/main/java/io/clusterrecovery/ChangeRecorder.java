package io.clusterrecovery;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.internal.journal.ChangeText;
import io.clusterrecovery.internal.journal.JournalEntry;
import io.clusterrecovery.internal.journal.StepTasks;
import io.clusterrecovery.internal.screen.FailureLines;
import io.clusterrecovery.internal.text.UnknownEffect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records a step's changes, and adds them to its failures. What a step within a step changes is
 * known to both.
 */
final class ChangeRecorder {
  private static final Set<Code> LIKE_INTERRUPT =
      EnumSet.of(
          Code.ETCD_UNREACHABLE,
          Code.MEMBERSHIP_UNHEALTHY,
          Code.API_UNREACHABLE,
          Code.CLOUD_UNREACHABLE,
          Code.HOST_UNREACHABLE,
          Code.CONNECTION_LOST,
          Code.FILE_UNREADABLE,
          Code.FILE_UNWRITABLE,
          Code.VERIFICATION_FAILED,
          Code.UNEXPECTED);

  private final Supplier<RunSettings> settings;
  private final String step;
  private final @Nullable ChangeRecorder outer;
  private final StepTasks tasks;
  private final List<Change> completed = new ArrayList<>();
  private final List<Change> confirmedAhead = new ArrayList<>();
  private final List<Change> unknown = new ArrayList<>();

  /** Whether the last change has failed, so that the next one may be its undo. */
  private volatile boolean hasFailed;

  /** Whether a change was sent and rejected, so that the step has started. */
  private volatile boolean hasRejected;

  /** The lists of unknown results that failures from before an undo still carry. */
  private final Set<String> outdated = new HashSet<>();

  ChangeRecorder(Supplier<RunSettings> settings, String step, @Nullable ChangeRecorder outer) {
    this.settings = settings;
    this.step = step;
    this.outer = outer;
    this.tasks =
        new StepTasks(() -> settings.get().tasks(), step, outer == null ? null : outer.tasks);
  }

  StepTasks tasks() {
    return tasks;
  }

  synchronized List<Change> completed() {
    return List.copyOf(completed);
  }

  void perform(Change change, Runnable act) {
    if (!takeConfirmed(change)) {
      requireConfirmed(change);
    }
    tasks.beforeChange();
    settings.get().memory().record(JournalEntry.Kind.INTENT, key(change), change.what());
    begun(change);
    settings.get().tell(new Event.ChangeStarted(settings.get().clock().now(), step, change));
    Duration start = settings.get().clock().elapsed();
    try {
      requirePermitted(change);
      act.run();
    } catch (RuntimeException e) {
      hasFailed = true;
      recordFailure(change, e);
      finished(change, e instanceof TimedOutException ? Outcome.TIMED_OUT : Outcome.FAILED, start);
      throw e;
    }
    hasFailed = false;
    done(change);
    finished(change, Outcome.DONE, start);
    settings.get().memory().record(JournalEntry.Kind.DONE, key(change), ChangeText.of(change));
  }

  /** Last before the change, because a question, the journal and a listener can all take long. */
  private void requirePermitted(Change change) {
    try {
      settings
          .get()
          .permissions()
          .of(step)
          .require(
              change,
              hasFailed,
              line ->
                  settings.get().tell(new Event.Line(settings.get().clock().now(), step, line)));
    } catch (RecoveryException e) {
      markUndone(change);
      throw e;
    }
  }

  void markUndone(Change change) {
    synchronized (this) {
      outdated.add(unknown());
      unknown.removeIf(change::equals);
    }
    if (outer != null) {
      outer.markUndone(change);
    }
  }

  void markRejected(Change change) {
    markUndone(change);
    for (ChangeRecorder each = this; each != null; each = each.outer) {
      each.hasRejected = true;
    }
  }

  void confirmAhead(Change change) {
    requireConfirmed(change);
    synchronized (this) {
      confirmedAhead.add(change);
    }
  }

  private synchronized boolean takeConfirmed(Change change) {
    return confirmedAhead.remove(change);
  }

  private void requireConfirmed(Change change) {
    if (!settings.get().confirmation().asksAbout(step, change)) {
      return;
    }
    if (!settings.get().confirmation().confirms(step, change)) {
      String found = "This change was not confirmed: " + change + ".";
      throw failure(
          Code.NOT_CONFIRMED, found, "Resume the run when you want to allow this change.", null);
    }
    if (!settings.get().confirmation().equals(Confirmation.ALL)) {
      settings.get().decided(step, Decision.Kind.CONFIRMED, change.toString());
    }
  }

  RecoveryException failure(Code code, String found, String next, @Nullable Throwable cause) {
    if (untouched()) {
      return refused(code, found, next, cause);
    }
    return new StepFailedException(code, found, completed(), unknown(), next, cause);
  }

  RecoveryException timeout(Wait wait, Duration limit, String seen, String next) {
    if (untouched()) {
      String found = FailureLines.waited(wait.name(), limit, seen);
      return refused(
          Code.WAIT_TIMED_OUT, Character.toUpperCase(found.charAt(0)) + found.substring(1), next);
    }
    return new TimedOutException(wait.name(), limit, seen, completed(), unknown(), next, null);
  }

  /** A port tells what is true of its call alone; here it becomes what is true of the step. */
  RecoveryException translated(RuntimeException e) {
    if (Thread.currentThread().isInterrupted() && isLikeInterrupt(e)) {
      return failure(
          Code.INTERRUPTED, "The run was interrupted.", "Resume the run when you are ready.", e);
    }
    if (!(e instanceof RecoveryException told)) {
      String found = "An unexpected error occurred: " + FailureText.of(e) + ".";
      return failure(
          Code.UNEXPECTED,
          found,
          "Read the stack trace and correct the cause, then run the step again.",
          e);
    }
    if (untouched()) {
      boolean saysItself = told instanceof RefusedException || !told.changed().isEmpty();
      return saysItself ? told : failure(told.code(), told.found(), told.next(), told);
    }
    boolean complete =
        told.changed().equals(completed()) && UnknownEffect.of(told).equals(unknown());
    return complete && !(told instanceof RefusedException) ? told : withChanges(told);
  }

  /** Libraries report an interrupted call as a system that is away, or as a failed file. */
  private static boolean isLikeInterrupt(RuntimeException e) {
    return !(e instanceof RecoveryException told) || LIKE_INTERRUPT.contains(told.code());
  }

  private RecoveryException withChanges(RecoveryException told) {
    String unknown = joined(unknown(), UnknownEffect.of(told));
    if (told instanceof TimedOutException t) {
      return new TimedOutException(
          t.waitingFor(), t.limit(), t.found(), completed(), unknown, t.next(), t);
    }
    return new StepFailedException(
        told.code(), told.found(), completed(), unknown, told.next(), told);
  }

  private synchronized String joined(String ours, String theirs) {
    if (theirs.equals(UnknownEffect.NONE) || outdated.contains(theirs) || ours.contains(theirs)) {
      return ours;
    }
    return ours.equals(UnknownEffect.NONE) ? theirs : ours + "; " + theirs;
  }

  private synchronized boolean untouched() {
    return completed.isEmpty() && unknown.isEmpty() && !hasRejected;
  }

  private synchronized String unknown() {
    return FailureLines.listed(unknown);
  }

  private void begun(Change change) {
    synchronized (this) {
      unknown.add(change);
    }
    if (outer != null) {
      outer.begun(change);
    }
  }

  private void done(Change change) {
    synchronized (this) {
      unknown.removeIf(change::equals);
      completed.add(change);
    }
    if (outer != null) {
      outer.done(change);
    }
  }

  private void recordFailure(Change change, RuntimeException failure) {
    try {
      settings
          .get()
          .memory()
          .record(JournalEntry.Kind.FAILED, key(change), FailureText.of(failure));
    } catch (RecoveryException unwritten) {
      failure.addSuppressed(unwritten);
    }
  }

  private void finished(Change change, Outcome outcome, Duration start) {
    Duration took = settings.get().clock().elapsed().minus(start);
    settings
        .get()
        .tell(new Event.ChangeFinished(settings.get().clock().now(), step, change, outcome, took));
  }

  private String key(Change change) {
    return step + "/" + change.id();
  }
}
