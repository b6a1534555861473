package io.clusterrecovery.aws.internal.dns;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.aws.DnsRecord;
import io.clusterrecovery.aws.internal.calls.AwsCalls;
import io.clusterrecovery.aws.internal.calls.BatchedChanges;
import io.clusterrecovery.aws.internal.calls.BoundedCall;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.route53.Route53Client;
import software.amazon.awssdk.services.route53.model.ChangeStatus;

/** Carries the edits of a zone out, and reads them back. */
final class DnsExecution {
  private static final Duration PACE = Duration.ofSeconds(1);

  private final Route53Client route53;
  private final DnsSettings settings;
  private final ZoneSeen zone;
  private final DnsDecision decision;
  private final RunContext run;
  private final AwsCalls calls;
  private final DnsBatches batches;

  DnsExecution(
      Route53Client route53,
      DnsSettings settings,
      ZoneSeen zone,
      DnsDecision decision,
      RunContext run,
      AwsCalls calls) {
    this.route53 = route53;
    this.settings = settings;
    this.zone = zone;
    this.decision = decision;
    this.run = run;
    this.calls = calls;
    this.batches = DnsBatches.of(run, zone.id(), settings, decision);
  }

  /**
   * @param tasks finds the tasks that remain, of the zone and the edits of this run
   */
  DnsOutcome outcome(BiFunction<ZoneSeen, List<DnsEdit>, List<String>> tasks) {
    DnsPacking.batches(decision.edits()).forEach(this::submit);
    List<DnsBatches.Batch> own = batches.all();
    Optional<Instant> staleUntil = settings.awaitsCaches() ? awaitSync(own) : Optional.empty();
    ZoneSeen now = own.isEmpty() && decision.edits().isEmpty() ? zone : verified();
    List<String> left = tasks.apply(now, batches.edits());
    run.remainsFor(settings.subject(zone), left);
    OpenTasks.keepOnly(run, left);
    if (settings.awaitsCaches()) {
      staleUntil.ifPresent(this::awaitOldTtl);
      settings.resolvers().forEach(this::awaitResolver);
    }
    return new DnsOutcome(
        zone.id(), records(), run.changed(), staleUntil, batches.edits(), run.remaining());
  }

  /**
   * Asks once for each pending batch, and returns whether all are in sync. The old TTL counts from
   * the first such answer.
   */
  boolean noteSync() {
    for (DnsBatches.Batch batch : batches.all()) {
      if (!batches.inSync(batch)
          && calls.look(limit -> status(batch.id(), limit)) != ChangeStatus.INSYNC) {
        return false;
      }
      batches.noteSync(batch);
    }
    return true;
  }

  private void submit(List<DnsEdit> batch) {
    batches.intend(batch);
    DnsSubmission submission = new DnsSubmission(route53, zone.id(), batch, run, calls);
    List<Change> changes = batch.stream().map(edit -> edit.planned(zone.id())).toList();
    long oldTtl = zone.oldTtl(batch);
    BatchedChanges.change(
        run,
        calls,
        changes,
        () -> submission.changeId().ifPresent(id -> batches.add(new DnsBatches.Batch(id, oldTtl))));
  }

  /** Returns until when resolvers may give the old answers. */
  private Optional<Instant> awaitSync(List<DnsBatches.Batch> own) {
    if (own.isEmpty() && decision.edits().isEmpty()) {
      return batches.staleUntilWithoutAnswer();
    }
    own.stream().filter(batch -> !batches.inSync(batch)).forEach(b -> awaitSync(b.id()));
    return own.stream().map(batches::staleUntil).max(Comparator.naturalOrder());
  }

  private void awaitSync(String changeId) {
    Wait wait = Wait.named("Route 53 change " + changeId + " in sync", settings.limits().sync());
    calls.await(
        wait.every(PACE),
        () -> {
          ChangeStatus status = calls.look(limit -> status(changeId, limit));
          return status == ChangeStatus.INSYNC
              ? Poll.done(status)
              : Poll.notYet("the change is " + status);
        });
  }

  private ChangeStatus status(String changeId, AwsRequestOverrideConfiguration limit) {
    return route53
        .getChange(r -> r.id(changeId).overrideConfiguration(limit))
        .changeInfo()
        .status();
  }

  private ZoneSeen verified() {
    ZoneSeen now = new DnsZone(route53, run, calls).again(zone, decision.names());
    List<DnsConflictException.Conflict> conflicts =
        decision.held().stream()
            .filter(held -> !isHeld(held, now))
            .map(held ->
                new DnsConflictException.Conflict(
                    held.id().toString(),
                    DnsEdit.shown(held.record()),
                    DnsEdit.shown(now.find(held.id()))))
            .toList();
    if (!conflicts.isEmpty()) {
      DnsConflictException typed = new DnsConflictException(conflicts, null);
      throw run.failure(
          Code.CONCURRENT_CHANGE,
          "The zone was changed, but somebody else has changed it again: %s."
              .formatted(FailureText.of(typed)),
          "Find out who else writes to zone " + zone.id() + ", then run this step again.",
          typed);
    }
    return now;
  }

  private static boolean isHeld(DnsDecision.Held held, ZoneSeen now) {
    Optional<RecordSeen> found = now.find(held.id());
    return held.record().isEmpty()
        ? found.isEmpty()
        : found.filter(record -> record.holds(held.record().get().values())).isPresent();
  }

  private List<DnsRecord> records() {
    return decision.held().stream()
        .flatMap(held -> held.record().stream())
        .map(DnsExecution::told)
        .toList();
  }

  static DnsRecord told(RecordSeen seen) {
    return new DnsRecord(seen.id().name(), seen.type(), seen.ttl(), seen.values());
  }

  // The one wait here that is for time itself: resolvers may give the old answer until it is over.
  private void awaitOldTtl(Instant staleUntil) {
    Duration left = Duration.between(run.clock().now(), staleUntil);
    Duration time =
        left.compareTo(settings.limits().oldTtl()) > 0 ? settings.limits().oldTtl() : left;
    if (time.isZero() || time.isNegative()) {
      return;
    }
    Duration start = run.clock().elapsed();
    run.at("DNS resolvers")
        .await(
            new Wait(
                "DNS resolvers to drop the old answers from their caches",
                time.plusSeconds(10),
                PACE),
            () -> {
              Duration passed = run.clock().elapsed().minus(start);
              return passed.compareTo(time) >= 0
                  ? Poll.done(time)
                  : Poll.notYet("resolvers may still give the old answer");
            });
  }

  private void awaitResolver(String address) {
    Duration limit = settings.limits().oldTtl().plus(settings.limits().sync());
    DnsResolver resolver = new DnsResolver(address);
    run.at("DNS resolvers")
        .await(
            Wait.named("resolver " + address + " returns the new records", limit),
            () -> {
              Optional<String> differs = firstDifference(resolver, limit);
              return differs.isEmpty() ? Poll.done(address) : Poll.notYet(differs.get());
            });
  }

  /** The JDK's DNS client does not notice an interrupt. */
  private Optional<String> firstDifference(DnsResolver resolver, Duration limit) {
    try {
      return new BoundedCall().within(limit, () -> resolver.firstDifference(decision.held()));
    } catch (SdkException e) {
      return Optional.of("the resolver does not answer");
    }
  }
}
