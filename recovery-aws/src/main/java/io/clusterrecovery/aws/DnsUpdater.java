package io.clusterrecovery.aws;

import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.aws.internal.dns.DnsEdit;
import io.clusterrecovery.aws.internal.dns.DnsRollback;
import io.clusterrecovery.aws.internal.dns.DnsRules;
import io.clusterrecovery.aws.internal.dns.DnsSettings;
import io.clusterrecovery.aws.internal.dns.DnsStep;
import io.clusterrecovery.aws.internal.dns.ZoneReads;
import io.clusterrecovery.internal.shared.plan.Composition;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.services.route53.Route53Client;

/**
 * Points records of a Route 53 zone to other addresses. The goal is that the names lead to the
 * wanted masters in the zone that answers for them.
 *
 * <pre>{@code
 * DnsUpdater updater =
 *     DnsUpdater.on(aws.route53())
 *         .privateZone("example.com")
 *         .replace("10.0.0.11", "10.0.0.13") // in each record with the lost address
 *         .build();
 * Plan plan = updater.plan(); // changes nothing; show it to a person
 * DnsResult updated = updater.update(plan);
 * }</pre>
 *
 * <ol>
 *   <li>Finds the zone, and reads all its records.
 *   <li>Puts all changes into one request, which Route 53 applies completely or not at all. For
 *       each record, the request deletes exactly the old record, and creates a record with the new
 *       values and the same TTL, routing policy and set identifier. So it never overwrites a change
 *       that somebody else has made in the meantime. (More than about 500 records need several such
 *       requests; the plan says so.)
 *   <li>Waits until all name servers have the change, and reads the records back.
 *   <li>Searches the zone for addresses, service records and health checks that still lead to a
 *       lost host, and lists them in {@link DnsResult#remaining()}.
 *   <li>Waits until the old TTL has passed, and asks the given resolvers.
 * </ol>
 *
 * <p>Some records that you give by name are refused unless you accept them: alias records, weighted
 * and other routed records, records with several values, and records that another program manages.
 * Names with a CNAME are always refused. Immutable and thread-safe. Idempotent: a record that is
 * already correct is not changed. A resumed run also waits for its earlier changes to reach all
 * name servers, using the ids in its journal. If an id is missing there, or there is no journal,
 * correct records count as finished.
 *
 * <p>All updaters of one client together stay below the limit of Route 53, five requests a second
 * for an account. The client's own retries are switched off, because the updater does them: up to
 * four attempts after temporary errors, and up to seven within about half a minute if calls are
 * throttled. The client keeps its own time-outs, and {@link DnsUpdaterBuilder#callLimit} limits
 * each call in addition. We recommend an HTTP client with a connection time-out of 2 s and a socket
 * time-out of 10 s.
 *
 * <p>A plan reads the whole zone, which takes about 11 s for 10,000 records; the steps of one
 * recovery share that reading. Waits and verification read only the changed names. After the
 * update, the SDK searches the zone as it has read it. {@code result.remaining()} is empty only if
 * it found none of these; the plan lists them beforehand.
 *
 * <ul>
 *   <li>A record still has a lost address, or one that the update took out of another record.
 *       {@code replace} leaves a record that external-dns manages, unless you call {@code
 *       acceptForeign(name)}. It always leaves the records of a traffic policy.
 *   <li>A CNAME leads to a lost host, through this zone or by an EC2 name such as {@code
 *       ip-10-0-0-11.ec2.internal}. Other names are not resolved.
 *   <li>An SRV record lists a lost host, or etcd's SRV record lists two names with one address.
 *   <li>A record's health check still probes a lost host. Route 53 may then withhold the record.
 *       The SDK changes no health check.
 *   <li>A more specific private zone of the same VPC answers for a name.
 *   <li>No record has the lost or the new address of a {@code replace}. If only the new one is
 *       there, as after an earlier run, the plan warns.
 * </ul>
 *
 * <p>The checks of health checks and of other zones need the policy's statement {@code
 * OptionalChecks}. Without it, the plan warns. The SDK looks into 10 VPCs of a zone at most, and
 * does not search other zones.
 */
public final class DnsUpdater implements RecoveryStep<DnsResult> {
  static final String OPERATION = "update DNS";

  private final Route53Client route53;
  private final DnsSettings settings;
  private final ZoneReads reads;
  private final Optional<Function<RunContext, Prepared<DnsResult>>> filled;

  DnsUpdater(Route53Client route53, DnsSettings settings, ZoneReads reads) {
    this(route53, settings, reads, Optional.empty());
  }

  private DnsUpdater(
      Route53Client route53,
      DnsSettings settings,
      ZoneReads reads,
      Optional<Function<RunContext, Prepared<DnsResult>>> filled) {
    this.route53 = route53;
    this.settings = settings;
    this.reads = reads;
    this.filled = filled;
  }

  /** {@return an update that gets its records only when it plans} */
  DnsUpdater preparedBy(Function<RunContext, Prepared<DnsResult>> filling) {
    return new DnsUpdater(route53, settings, reads, Optional.of(filling));
  }

  /**
   * Creates a builder for an update with that client.
   *
   * @param route53 a client that may read the zone and change its records; the caller closes it
   */
  public static DnsUpdaterBuilder on(Route53Client route53) {
    return new DnsUpdaterBuilder(route53);
  }

  /**
   * Updates the records, without a journal and without a deadline; only the limits of its waits
   * apply.
   *
   * @throws RefusedException if the plan has refusals; nothing was changed
   * @throws StepFailedException if it failed after it had started to change records; with the code
   *     {@code CONCURRENT_CHANGE}, its cause names both values
   * @throws TimedOutException if the records were changed, but did not reach all name servers in
   *     time
   */
  public DnsResult update() {
    return RunContext.standalone().carryOut(this);
  }

  /**
   * Updates the records exactly as that plan says.
   *
   * @throws RefusedException with the code {@code PLAN_DRIFTED} and the differences, if the zone no
   *     longer matches the plan; or as {@link #update()}
   */
  public DnsResult update(Plan accepted) {
    return RunContext.standalone().carryOut(this, accepted);
  }

  /**
   * Undoes the changes of an update, as {@link #undoing} does, without a journal.
   *
   * @throws RefusedException if somebody else has changed one of the records since then; nothing
   *     was changed
   * @throws StepFailedException as {@link #update()}
   * @throws TimedOutException as {@link #update()}
   */
  public DnsResult rollback(DnsResult result) {
    return RunContext.standalone().carryOut(undoing(result));
  }

  /**
   * {@return a step that undoes the changes of an update} It works like an update, with one reverse
   * request that deletes only the exact records of the update. Records that already have their old
   * values are not changed, so you can run it again.
   */
  public RecoveryStep<DnsResult> undoing(DnsResult result) {
    return undoing(result.zoneId(), result.edits());
  }

  RecoveryStep<DnsResult> undoing(String zoneId, List<DnsEdit> done) {
    List<String> names = done.stream().map(edit -> edit.id().name()).toList();
    return new DnsStep<>(
        "put DNS back",
        route53,
        settings,
        zone -> zone.look(zoneId, names),
        zone -> DnsRollback.decide(done, zone),
        false,
        DnsResult::new);
  }

  @Override
  public String operation() {
    return OPERATION;
  }

  @Override
  public Prepared<DnsResult> prepare(RunContext run) {
    Composition.declare(run, settings::describe);
    if (filled.isPresent()) {
      return filled.get().apply(run);
    }
    return new DnsStep<>(
            operation(),
            route53,
            settings,
            zone -> reads.look(zone, settings, run),
            zone -> DnsRules.decide(settings, zone),
            true,
            DnsResult::new)
        .prepare(run);
  }

  @Override
  public String toString() {
    return "DnsUpdater[%s%s%s in %s]"
        .formatted(
            settings.records(),
            settings.etcd().map(etcd -> " and " + etcd).orElse(""),
            settings.leaving().replacements().isEmpty()
                ? ""
                : " and " + settings.leaving().replacements(),
            settings.zone());
  }
}
