package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.aws.internal.calls.AwsRateLimiter;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Function;
import software.amazon.awssdk.services.route53.Route53Client;

/** What an update and its rollback have in common: look, decide, show, act on exactly that. */
public final class DnsStep<T> implements RecoveryStep<T> {
  private final String operation;
  private final Route53Client route53;
  private final DnsSettings settings;
  private final AwsRateLimiter rateLimiter;
  private final Function<DnsZone, ZoneSeen> look;
  private final Function<ZoneSeen, DnsDecision> decide;
  private final Function<DnsOutcome, T> result;

  public DnsStep(
      String operation,
      Route53Client route53,
      DnsSettings settings,
      AwsRateLimiter rateLimiter,
      Function<DnsZone, ZoneSeen> look,
      Function<ZoneSeen, DnsDecision> decide,
      Function<DnsOutcome, T> result) {
    this.operation = operation;
    this.route53 = route53;
    this.settings = settings;
    this.rateLimiter = rateLimiter;
    this.look = look;
    this.decide = decide;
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
    return new Prepared<>(
        plan(zone, decision),
        acting ->
            result.apply(
                new DnsExecution(
                        route53,
                        settings,
                        zone,
                        decision,
                        acting.at("AWS"),
                        calls(acting.at("AWS")))
                    .outcome()));
  }

  private AwsCalls calls(RunContext run) {
    return AwsCalls.ofRoute53(run, settings.limits().call(), route53, rateLimiter);
  }

  private Plan plan(ZoneSeen zone, DnsDecision decision) {
    Plan.Builder plan = Plan.of(operation, "zone " + zone.id() + " (" + zone.name() + ")");
    plan.fact("private zone", Boolean.toString(zone.isPrivate()));
    Set<RecordId> ids = new LinkedHashSet<>();
    decision.held().forEach(held -> ids.add(held.id()));
    ids.forEach(id -> plan.fact(id.toString(), DnsEdit.shown(zone.find(id))));
    decision.edits().forEach(edit -> plan.change(edit.planned(zone.id())));
    decision.refusals().forEach(plan::refuse);
    settings.accepted().shown().forEach(plan::forced);
    decision
        .notes()
        .forEach(
            left ->
                plan.remains(
                    "Correct or delete this record if it leads to a lost host: " + left + "."));
    note(decision, plan);
    return plan.build();
  }

  private void note(DnsDecision decision, Plan.Builder plan) {
    int batches = DnsPacking.batches(decision.edits()).size();
    if (batches > 1) {
      plan.note(
          "too many records for one Route 53 request: the change is split into %d requests, and each is applied completely or not at all"
              .formatted(batches));
    }
    Duration oldTtl = Duration.ofSeconds(decision.longestOldTtl());
    long forgetting = Math.min(oldTtl.toSeconds(), settings.limits().oldTtl().toSeconds());
    // The API reference of ChangeResourceRecordSets: "generally … within 60 seconds".
    plan.takes(
        "up to 60 s in Route 53"
            + (forgetting > 0
                ? ", then %d s until resolvers forget the old answers".formatted(forgetting)
                : ""));
    if (oldTtl.compareTo(settings.limits().oldTtl()) > 0) {
      plan.warn(
          "Resolvers may return old answers for %d s. The run waits at most %d s for this."
              .formatted(oldTtl.toSeconds(), settings.limits().oldTtl().toSeconds()));
    }
  }
}
