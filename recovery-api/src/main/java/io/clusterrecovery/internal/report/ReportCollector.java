package io.clusterrecovery.internal.report;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Decision;
import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Moment;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunId;
import io.clusterrecovery.StepRef;
import io.clusterrecovery.TimeShare;
import io.clusterrecovery.internal.journal.Attempts;
import io.clusterrecovery.internal.screen.GoalText;
import io.clusterrecovery.internal.screen.Presenter;
import io.clusterrecovery.internal.shared.plan.Goal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects a report from the events of a run. */
public final class ReportCollector implements EventListener {
  private final List<String> names;
  private final Map<String, Report.Step> steps = new LinkedHashMap<>();
  private final List<Change> changes = new ArrayList<>();
  private final Set<String> forced = new LinkedHashSet<>();
  private final TimelineCollector timeline = new TimelineCollector();
  private final List<Decision> decisions = new ArrayList<>();
  private List<TimeShare> shares = List.of();
  private Optional<String> standing = Optional.empty();
  private List<String> remaining = List.of();
  private Duration limit = Duration.ZERO;
  private @Nullable Instant started;
  private @Nullable Plan plan;

  public ReportCollector(List<String> stepNames) {
    this.names = List.copyOf(stepNames);
    for (String name : stepNames) {
      steps.put(name, new Report.Step(name, null, 0, 0, Outcome.NOT_REACHED, List.of(), null));
    }
  }

  /** Takes what earlier attempts of the run have done and decided. */
  public void earlier(String runbook, Attempts past, List<Decision> decisions) {
    past.steps().stream()
        .filter(step -> steps.containsKey(step.name()) || !step.changes().isEmpty())
        .forEachOrdered(step -> steps.put(step.name(), step));
    decisions.forEach(d -> on(new Event.Decided(d.at(), runbook, d)));
    decisions.stream()
        .filter(d -> d.kind() == Decision.Kind.FORCED)
        .forEachOrdered(d -> forced.add(d.what()));
    past.changes().forEach(timeline::add);
  }

  /** {@return the runbook's steps that have not succeeded} */
  public List<String> unfinished() {
    Presenter presenter =
        Presenter.of(Presenter.JAVA)
            .knowing(
                steps.values().stream().flatMap(step -> Stream.ofNullable(step.plan())).toList());
    return steps.values().stream()
        .filter(step -> step.outcome() != Outcome.DONE && step.outcome() != Outcome.UNCHANGED)
        .map(Report.Step::name)
        .filter(name -> names.contains(name) && !presenter.hides(name))
        .map(presenter::rename)
        .toList();
  }

  /** {@return the changes of all finished steps} */
  public List<Change> changes() {
    return steps.values().stream().flatMap(step -> step.changes().stream()).toList();
  }

  /** {@return whether any attempt has begun a change} */
  public boolean hasChanges() {
    return timeline.moments().stream().anyMatch(moment -> moment.kind() == Moment.Kind.CHANGE);
  }

  @Override
  public void on(Event event) {
    timeline.on(event);
    if (event instanceof Event.StepStarted e) {
      changes.clear();
      plan = null;
      limit = e.limit();
      started = e.at();
    } else if (event instanceof Event.Planned e) {
      forced.addAll(e.plan().forced());
      plan = plan == null ? e.plan() : plan;
    } else if (event instanceof Event.ChangeFinished e && e.outcome() == Outcome.DONE) {
      changes.add(e.change());
    } else if (event instanceof Event.Decided e) {
      decisions.add(e.decision());
    } else if (event instanceof Event.StepFinished e) {
      steps.put(e.step(), step(e));
    }
  }

  private Report.Step step(Event.StepFinished e) {
    Report.Step before = requireNonNull(steps.get(e.step()), "a step of the runbook");
    List<Change> all = Stream.concat(before.changes().stream(), changes.stream()).toList();
    return new Report.Step(
        e.step(),
        before.started() == null ? started : before.started(),
        before.millis() + e.took().toMillis(),
        limit.toMillis(),
        e.outcome() == Outcome.UNCHANGED && !before.changes().isEmpty()
            ? Outcome.DONE
            : e.outcome(),
        all,
        plan);
  }

  /** Takes who took the run's time. */
  public void took(String runbook, Instant at, List<TimeShare> taken) {
    shares = taken;
    if (!taken.isEmpty()) {
      addLine(
          runbook,
          at,
          taken.stream()
              .map(share -> share.system().replace(',', ' ') + " " + share.millis() + " ms")
              .collect(Collectors.joining(", ", "time taken by: ", "")));
    }
  }

  public void addStanding(String runbook, Instant at, String now) {
    standing = Optional.of(now);
    addLine(runbook, at, "where the cluster stands: " + now);
  }

  /** Takes the tasks that are open at the run's end. */
  public void remains(String runbook, Instant at, List<String> tasks) {
    remaining = tasks;
    tasks.forEach(task -> addLine(runbook, at, "remains to do: " + task));
  }

  private void addLine(String runbook, Instant at, String text) {
    timeline.add(new Moment(at, 0, runbook, Moment.Kind.LINE, text, null, 0));
  }

  /**
   * {@return the report}
   *
   * @param goals those that steps have stated, by the steps' names
   */
  public Report report(
      String runbook,
      RunId run,
      Outcome outcome,
      Map<String, Goal> goals,
      Map<StepRef<?>, Object> results,
      @Nullable Path journal,
      @Nullable RecoveryException failure) {
    List<Moment> moments = timeline.moments();
    List<Goal> reached =
        steps.values().stream()
            .filter(step -> outcome == Outcome.DONE && step.outcome().exitStatus() == 0)
            .flatMap(step ->
                Stream.ofNullable(goals.get(step.name()))
                    .filter(goal -> goal != Goal.MEMBERS_LEFT || !step.changes().isEmpty()))
            .toList();
    return new Report(
        runbook,
        run.value(),
        outcome,
        List.copyOf(steps.values()),
        waits(moments),
        List.copyOf(forced),
        moments,
        decisions,
        shares,
        GoalText.of(
            reached,
            hasChanges() || steps.values().stream().anyMatch(step -> !step.changes().isEmpty())),
        standing,
        remaining,
        results,
        journal,
        failure);
  }

  private static List<Report.Waited> waits(List<Moment> moments) {
    return moments.stream()
        .filter(m -> m.kind() == Moment.Kind.WAIT)
        .map(m -> new Report.Waited(m.what(), m.limitMillis(), m.millis()))
        .toList();
  }
}
