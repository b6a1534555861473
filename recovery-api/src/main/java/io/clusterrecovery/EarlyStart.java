package io.clusterrecovery;

import io.clusterrecovery.internal.shared.ForwardingStep;
import io.clusterrecovery.internal.shared.Plans;
import io.clusterrecovery.internal.shared.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Splits the steps for DNS and load balancer into a change and a wait, and puts other work between
 * the two. No change moves before the restore, whose gate must find the old members by their names.
 *
 * @param masters gives the new masters, once they are known
 * @param endOfGrowth the name of the last step by which new masters join
 */
record EarlyStart(
    RecoverySettings<?> recovery, Function<Results, List<Master>> masters, String endOfGrowth) {
  static final String DNS_WAIT = "wait for DNS";
  static final String REGISTRATION = "register the new targets";

  private static final String DNS = RecoveryPart.DNS.title();
  private static final String BALANCER = RecoveryPart.BALANCER.title();

  /** {@return the steps in their new order} */
  List<RunbookStep<?>> reorder(List<RunbookStep<?>> plain) {
    List<RunbookStep<?>> steps = new ArrayList<>(plain);
    // A step of the caller's own can have one of the new names.
    boolean taken = indexOf(DNS_WAIT, steps) >= 0 || indexOf(REGISTRATION, steps) >= 0;
    if (taken || recovery.order() == RecoveryOrder.SIDE_BY_SIDE || !recovery.hasNewMasters()) {
      return steps;
    }
    // With another order, a new API server must get no requests before its own member votes.
    if (recovery.order() == RecoveryOrder.GROWTH_LAST
        && !recovery.extras().containsKey(RecoveryPart.BALANCER)) {
      recovery
          .balancer()
          .flatMap(TargetPool::registeringOnly)
          .ifPresent(pool -> splitBalancer(steps, pool));
    }
    recovery.dns().flatMap(DnsRecords::withoutCacheWait).ifPresent(dns -> splitDns(steps, dns));
    return steps;
  }

  private void splitBalancer(List<RunbookStep<?>> steps, TargetPool registering) {
    if (endOfGrowth.equals(BALANCER)) {
      return;
    }
    RunbookStep<?> whole =
        steps.set(
            indexOf(BALANCER, steps),
            recovery.stepFor(REGISTRATION, masters, all -> recovery.serving(registering, all)));
    steps.add(indexOf(endOfGrowth, steps) + 1, whole.continuing(REGISTRATION));
  }

  private void splitDns(List<RunbookStep<?>> steps, DnsRecords changing) {
    String known =
        recovery.masters() instanceof RecoverySettings.Given<?>
            ? recovery.firstStep()
            : RecoveryPart.MASTERS.title();
    int early = indexOf(known, steps) + 1;
    int late = indexOf(DNS, steps);
    if (early == late) {
      return;
    }
    RunbookStep<?> whole = steps.get(late);
    steps.set(
        late,
        new RunbookStep<>(
                new StepRef<Boolean>(DNS_WAIT),
                Set.of(),
                results -> waiting(RecipeWriter.done(whole.build().apply(results))))
            .continuing(DNS));
    steps.add(early, recovery.stepFor(DNS, masters, all -> recovery.naming(changing, all)));
  }

  /** The step reads the records again. A change now would be one that nobody has accepted. */
  private static RecoveryStep<Boolean> waiting(RecoveryStep<Boolean> whole) {
    return new ForwardingStep<>(
        whole,
        run -> {
          Prepared<Boolean> rest = whole.prepare(run);
          if (!rest.plan().changes().isEmpty()) {
            throw Refusals.refused(
                Code.CONCURRENT_CHANGE,
                "Somebody else has changed DNS since this run corrected it. These changes are needed again: %s."
                    .formatted(RecoveryException.listed(rest.plan().changes())),
                "Find out who else writes these records, and stop that. Then resume the run.");
          }
          // The first half has warned. Now, a replaced address would be reported as not found.
          List<Fact> facts =
              rest.plan().facts().stream()
                  .filter(fact -> !fact.name().equals(Plan.WARNING))
                  .toList();
          return new Prepared<>(Plans.with(rest.plan(), facts, rest.plan().notes()), rest.act());
        });
  }

  private static int indexOf(String name, List<RunbookStep<?>> steps) {
    return StepOrders.names(steps).indexOf(name);
  }
}
