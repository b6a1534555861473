package io.clusterrecovery;

import io.clusterrecovery.StagedSteps.Staged;
import io.clusterrecovery.internal.shared.ForwardingStep;
import io.clusterrecovery.internal.shared.Plans;
import io.clusterrecovery.internal.shared.Refusals;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Splits the steps for DNS and load balancer into a {@link Submission} and a step that waits.
 *
 * @param masters gives the new masters, once they are known
 */
record CloudSteps(RecoverySettings<?> recovery, Function<Results, List<Master>> masters) {
  static final String DNS_WAIT = "wait for DNS";
  static final String REGISTRATION = "register the new targets";

  /** The steps that a split adds. */
  static final Map<String, String> INTENTS =
      Map.of(
          DNS_WAIT,
          "wait until resolvers have forgotten the old addresses, and change nothing",
          REGISTRATION,
          "add the new masters to the load balancer");

  private static final String DNS = RecoveryPart.DNS.title();
  private static final String BALANCER = RecoveryPart.BALANCER.title();

  /**
   * {@return whether the load balancer's step can come last} Not if new masters get no requests
   * before that step, or if the caller's own steps rely on its place.
   */
  boolean canBalancerWait() {
    return !recovery.extras().containsKey(RecoveryPart.BALANCER)
        && (recovery.optionalAddresses()
            || (recovery.hasNewMasters() && registering().isPresent()));
  }

  /**
   * {@return the steps, split where the adapters allow that}
   *
   * @param wanted has the names of the steps that may be added
   */
  List<Staged> split(List<Staged> whole, Collection<String> wanted) {
    // A step of the caller's own can have one of the added names.
    if (!recovery.hasNewMasters()
        || whole.stream().anyMatch(one -> INTENTS.containsKey(one.name()))) {
      return whole;
    }
    Optional<DnsRecords> dns = recovery.dns().flatMap(DnsRecords::withoutCacheWait);
    Optional<TargetPool> pool = registering();
    List<Staged> steps = new ArrayList<>();
    for (Staged one : whole) {
      if (one.name().equals(DNS) && dns.isPresent() && wanted.contains(DNS_WAIT)) {
        steps.addAll(splitDns(one.step(), dns.get()));
      } else if (one.name().equals(BALANCER) && pool.isPresent() && wanted.contains(REGISTRATION)) {
        steps.addAll(splitBalancer(one.step(), pool.get()));
      } else {
        steps.add(one);
      }
    }
    return steps;
  }

  private Optional<TargetPool> registering() {
    return recovery.balancer().flatMap(TargetPool::registeringOnly);
  }

  private List<Staged> splitDns(RunbookStep<?> whole, DnsRecords changing) {
    RunbookStep<?> change = recovery.stepFor(DNS, masters, all -> recovery.naming(changing, all));
    RunbookStep<Boolean> wait =
        new RunbookStep<>(
            new StepRef<>(DNS_WAIT),
            Set.of(),
            results -> waiting(RecipeWriter.done(whole.build().apply(results))));
    return List.of(
        new Staged(
            Stage.SUBMIT_DNS,
            change.submitting(new Submission(results -> Optional.empty(), Set.of()))),
        new Staged(Stage.DNS, wait.continuing(DNS)));
  }

  /**
   * A kubelet cannot report through an internal network load balancer whose only target is its own
   * host ("Troubleshoot your Network Load Balancer" in AWS's manual). So the nodes may need new
   * targets.
   */
  private List<Staged> splitBalancer(RunbookStep<?> whole, TargetPool registering) {
    Submission submission =
        new Submission(
            results ->
                recovery.targetObjection().flatMap(look -> look.apply(masters.apply(results))),
            Set.of(RecoveryPart.NODES.title(), RecoveryPart.OPERATORS.title()));
    RunbookStep<?> change =
        recovery.stepFor(REGISTRATION, masters, all -> recovery.serving(registering, all));
    return List.of(
        new Staged(Stage.REGISTER_TARGETS, change.submitting(submission)),
        new Staged(Stage.BALANCER, whole.continuing(REGISTRATION)));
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
}
