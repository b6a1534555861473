package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Fact;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import io.clusterrecovery.internal.shared.plan.Task;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * The part that an update and its rollback have in common: look, decide, show, act on exactly that.
 */
public final class DnsStep<T> implements RecoveryStep<T> {
  private final String operation;
  private final Route53Client route53;
  private final DnsSettings settings;
  private final Function<DnsZone, ZoneSeen> look;
  private final Function<ZoneSeen, DnsDecision> decide;
  private final boolean searches;
  private final Function<DnsOutcome, T> result;

  /**
   * @param searches whether the zone is searched for lost addresses; a rollback wants them back
   */
  public DnsStep(
      String operation,
      Route53Client route53,
      DnsSettings settings,
      Function<DnsZone, ZoneSeen> look,
      Function<ZoneSeen, DnsDecision> decide,
      boolean searches,
      Function<DnsOutcome, T> result) {
    this.operation = operation;
    this.route53 = route53;
    this.settings = settings;
    this.look = look;
    this.decide = decide;
    this.searches = searches;
    this.result = result;
  }

  @Override
  public String operation() {
    return operation;
  }

  @Override
  public Prepared<T> prepare(RunContext run) {
    ZoneSeen zone = look.apply(new DnsZone(route53, run, calls(run)));
    DnsDecision decision = decide.apply(zone);
    ZoneSeen corrected = zone.after(decision.edits());
    List<String> explained =
        ReplacementRules.explainedBy(
            DnsBatches.of(run, zone.id(), settings, decision).edits(),
            settings.leaving().replacements());
    Plan plan = plan(zone, decision, explained);
    // A warning may go at any time, as when an optional read works again.
    List<Fact> whenDone =
        plan(corrected, decide.apply(corrected), explained).facts().stream()
            .filter(fact -> !plan.warnings().contains(fact.value()))
            .toList();
    return new Prepared<>(
        FinishedWork.allow(plan, whenDone),
        acting -> {
          DnsOutcome outcome =
              execution(zone, decision, acting)
                  .outcome((now, edits) -> tasks(now, decision, edits));
          settled(zone, decision).forEach(subject -> OpenTasks.close(acting, subject));
          if (!settings.awaitsCaches()) {
            acting.lookBetweenSteps(later -> execution(zone, decision, later).noteSync());
          }
          return result.apply(outcome);
        });
  }

  private DnsExecution execution(ZoneSeen zone, DnsDecision decision, RunContext run) {
    RunContext atAws = run.at("AWS");
    return new DnsExecution(route53, settings, zone, decision, atAws, calls(atAws));
  }

  /**
   * {@return the subjects of tasks about names that lead to a lost host now, and to others
   * afterwards}
   */
  private List<String> settled(ZoneSeen zone, DnsDecision decision) {
    Set<String> lost = settings.leaving().all();
    ZoneSeen after = zone.after(decision.edits());
    return decision.edits().stream()
        .map(edit -> edit.id().name())
        .distinct()
        .filter(name -> !Collections.disjoint(zone.addressesOf(name), lost))
        .filter(name ->
            !after.addressesOf(name).isEmpty()
                && Collections.disjoint(after.addressesOf(name), lost))
        .map(TaskSubject::address)
        .toList();
  }

  private List<String> tasks(ZoneSeen zone, DnsDecision decision, List<DnsEdit> edits) {
    List<String> tasks = new ArrayList<>(decision.tasks());
    if (searches) {
      tasks.addAll(new ZoneSearch(settings, afterLaterStep(zone), decision, edits).tasks());
    }
    return tasks;
  }

  /** A record that a later step corrects is no task for people. */
  private ZoneSeen afterLaterStep(ZoneSeen zone) {
    return settings.peersOnly().isEmpty()
        ? zone
        : zone.after(DnsRules.decide(settings.limitedTo(Optional.empty()), zone).edits());
  }

  private AwsCalls calls(RunContext run) {
    return AwsCalls.ofRoute53(run, settings.limits().call(), route53);
  }

  private Plan plan(ZoneSeen zone, DnsDecision decision, List<String> explained) {
    Plan.Builder plan = Plan.of(operation, "zone " + zone.id() + " (" + zone.name() + ")");
    plan.fact("private zone", Boolean.toString(zone.isPrivate()));
    Set<RecordId> ids = new LinkedHashSet<>();
    decision.held().forEach(held -> ids.add(held.id()));
    ids.forEach(id -> plan.fact(id.toString(), DnsEdit.shown(zone.find(id))));
    decision.edits().forEach(edit -> plan.change(edit.planned(zone.id())));
    decision.refusals().forEach(plan::refuse);
    settings.accepted().shown().forEach(plan::forced);
    decision.warnings().stream().filter(one -> !explained.contains(one)).forEach(plan::warn);
    decision.hazards().forEach(hazard -> hazard.addTo(plan));
    zone.context().warnings().forEach(plan::warn);
    tasks(zone.after(decision.edits()), decision, decision.edits())
        .forEach(task -> OpenTasks.plan(plan, Task.about(settings.subject(zone), task)));
    settled(zone, decision).forEach(subject -> OpenTasks.willClose(plan, subject));
    note(zone, decision, plan);
    return plan.build();
  }

  private void note(ZoneSeen zone, DnsDecision decision, Plan.Builder plan) {
    int batches = DnsPacking.batches(decision.edits()).size();
    if (batches > 1) {
      plan.note(
          "too many records for one Route 53 request: the change is split into %s requests, and each is applied completely or not at all"
              .formatted(batches));
    }
    Duration oldTtl = Duration.ofSeconds(zone.oldTtl(decision.edits()));
    long forgetting = Math.min(oldTtl.toSeconds(), settings.limits().oldTtl().toSeconds());
    // The API reference of ChangeResourceRecordSets: "generally … within 60 seconds".
    plan.takes(
        "up to 60 s in Route 53"
            + (forgetting > 0
                ? ", then %s s until resolvers forget the old answers".formatted(forgetting)
                : ""));
    if (oldTtl.compareTo(settings.limits().oldTtl()) > 0) {
      String stale = "Resolvers may return old answers for %s s.".formatted(oldTtl.toSeconds());
      String warning = stale + " The run waits at most %s s for this.".formatted(forgetting);
      plan.warn(warning);
      if (forgetting == 0) {
        plan.add(new ShownAs(warning, stale + " The run does not wait."));
      }
    }
  }
}
