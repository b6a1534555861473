package io.clusterrecovery;

import io.clusterrecovery.RecoverySettings.Given;
import io.clusterrecovery.RecoverySettings.Made;
import io.clusterrecovery.internal.shared.plan.FactNames;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Note;
import io.clusterrecovery.internal.shared.plan.Plans;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** The looks at provisioner, DNS and load balancer before a recovery's first change. */
record FirstChangeObserver<R>(RecoverySettings<R> recovery) {

  /** The plan of a step that can be built only when the run looks at it. */
  private record DeferredPlan(String operation, Supplier<RecoveryStep<?>> step)
      implements RecoveryStep<Plan> {
    @Override
    public Prepared<Plan> prepare(RunContext run) {
      Plan plan = run.plan(step.get());
      return new Prepared<>(plan, acting -> plan);
    }
  }

  /** The plan of a step without its tasks. */
  private record WithoutTasks(RecoveryStep<?> step) implements RecoveryStep<Plan> {
    @Override
    public String operation() {
      return step.operation();
    }

    @Override
    public Prepared<Plan> prepare(RunContext run) {
      Plan seen = step.prepare(run).plan();
      List<Fact> facts =
          seen.facts().stream().filter(fact -> !fact.name().equals(FactNames.REMAINS)).toList();
      Plan plan = Plans.withEntries(Plans.withFacts(seen, facts), seen.all(Note.class));
      return new Prepared<>(plan, acting -> plan);
    }
  }

  List<RecoveryStep<?>> all() {
    List<RecoveryStep<?>> looks = new ArrayList<>();
    if (recovery.optionalAddresses()) {
      return looks;
    }
    if (recovery.masters() instanceof Given<R> given) {
      recovery.pointing(given.masters()).ifPresent(looks::add);
      recovery.serving(given.masters()).ifPresent(looks::add);
    } else if (recovery.masters() instanceof Made<R> made) {
      looks.add(made.provisioning());
      Supplier<List<Master>> there = made.provisioning()::there;
      add(
          looks,
          RecoveryPart.DNS,
          there,
          known ->
              known.size() < made.names().size() ? pointingSome(known) : recovery.pointing(known));
      add(looks, RecoveryPart.BALANCER, there, recovery::serving);
    } else {
      // A resumed run would find new targets that nobody can name yet, so the balancer waits.
      pointingSome(List.of()).ifPresent(looks::add);
    }
    return looks;
  }

  /**
   * Without all new addresses, the look would list the records that the recovery is going to
   * correct. The step itself lists those that are left.
   */
  private Optional<RecoveryStep<?>> pointingSome(List<Master> known) {
    return recovery.pointing(known).map(WithoutTasks::new);
  }

  /** A run that is taken up again finds hosts that were made already. */
  private static void add(
      List<RecoveryStep<?>> looks,
      RecoveryPart part,
      Supplier<List<Master>> there,
      Function<List<Master>, Optional<RecoveryStep<?>>> step) {
    if (step.apply(List.of()).isPresent()) {
      looks.add(new DeferredPlan(part.title(), () -> step.apply(there.get()).orElseThrow()));
    }
  }
}
