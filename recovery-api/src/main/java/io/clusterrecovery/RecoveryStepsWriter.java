package io.clusterrecovery;

import io.clusterrecovery.RecoverySettings.Extra;
import io.clusterrecovery.RecoverySettings.Made;
import io.clusterrecovery.RecoverySettings.Told;
import io.clusterrecovery.internal.shared.host.Labeled;
import io.clusterrecovery.internal.shared.plan.ForwardingStep;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.stored.Participants;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the steps of a recovery into one runbook. {@link Stage} has their order. */
final class RecoveryStepsWriter<R> {
  /** Parts that are about new masters by name, and may change nothing else. */
  static final Set<RecoveryPart> OF_ONE = Set.of(RecoveryPart.GROWTH, RecoveryPart.APPROVAL);

  private final RecoverySettings<R> recovery;
  private final Runbook.Builder book;
  private final StepRef<R> restored;
  private final PartIntents intents;
  private final Map<String, Stage> stages = new HashMap<>();
  private @Nullable StepRef<List<Master>> masters;

  RecoveryStepsWriter(RecoverySettings<R> recovery, Runbook.Builder book) {
    this.recovery = recovery;
    this.book = book;
    this.intents = new PartIntents(recovery);
    this.restored = new StepRef<>(recovery.firstStep());
  }

  void write() {
    writeIn(Stage.RESTORE, this::addRestore);
    writeIn(Stage.RELEASE, this::pause);
    writeIn(Stage.NEW_ADDRESSES, this::masters);
    Set<RecoveryPart> single = EnumSet.allOf(RecoveryPart.class);
    if (recovery.order() == RecoveryOrder.ONE_BY_ONE) {
      writeIn(Stage.GROWTH, this::oneByOne);
      single.removeAll(OF_ONE);
    } else if (recovery.order() == RecoveryOrder.SIDE_BY_SIDE) {
      ParallelParts<R> chains = new ParallelParts<>(recovery, recovery.hasGivenMasters());
      writeIn(Stage.GROWTH, () -> sideBySide(chains));
      chains.chains().forEach(single::removeAll);
    }
    single.forEach(part -> writeIn(Stage.of(part, recovery.order()), () -> part(part)));
    if (recovery.startsEarly()) {
      book.planMeanwhile(
          RecoveryPart.DNS.title(),
          CloudSteps.CLIENT_DNS,
          CloudSteps.REGISTRATION,
          RecoveryPart.BALANCER.title());
    }
    book.sortBy(this::sort, recovery.startsEarly() ? CloudSteps.INTENTS : Map.of());
    recovery.standing().ifPresent(book::tellStandingBy);
    describeSteps();
  }

  private void writeIn(Stage stage, Runnable adding) {
    adding.run();
    book.stepNames().forEach(step -> stages.putIfAbsent(step, stage));
  }

  /** Steps that the caller has added to the runbook itself come last. */
  private RunOrder sort(List<RunbookStep<?>> written) {
    StagedSteps steps =
        new StagedSteps(
            recovery,
            written.stream()
                .map(step ->
                    new StagedSteps.Staged(stages.getOrDefault(step.ref().name(), Stage.END), step))
                .toList(),
            new CloudSteps(recovery, results -> recovered(results).masters()));
    List<RunbookStep<?>> plain = steps.sortPlain();
    return recovery.startsEarly() && recovery.order() != RecoveryOrder.SIDE_BY_SIDE
        ? new JournaledOrder(steps, steps.sortEarly())
        : () -> plain;
  }

  private void addRestore() {
    List<Fact> named = Participants.of(recovery.survivors(), recovery.lost(), recovery.given());
    List<RecoveryStep<?>> looks = new FirstChangeObserver<>(recovery).all();
    recovery
        .setUp()
        .ifPresentOrElse(
            setUp -> {
              book.step(
                  setUp.operation(),
                  new CheckedFirstStep<>(foreseen(setUp), recovery.checks(), looks, named)
                      .asStep());
              book.step(restored.name(), results -> restore());
            },
            () ->
                book.step(
                    restored.name(),
                    new CheckedFirstStep<>(restore(), recovery.checks(), looks, named).asStep()));
  }

  private void describeSteps() {
    for (RecoveryPart part : RecoveryPart.values()) {
      intents.of(part).ifPresent(intent -> describe(part.title(), intent));
    }
    recovery.intents().forEach(this::describe);
  }

  private void describe(String step, String intent) {
    if (book.has(step)) {
      book.describe(step, intent);
    }
  }

  private RecoveryStep<R> restore() {
    return foreseen(
        recovery.restore() instanceof PausableRestore<R> restore
            ? restore.pausing()
            : recovery.restore());
  }

  /** {@return the step, whose plan leaves out the tasks that later steps close} */
  private <X> RecoveryStep<X> foreseen(RecoveryStep<X> step) {
    return new ForwardingStep<>(
        step,
        run -> {
          run.permissions().setNewMasters(recovery.given());
          Prepared<X> own = step.prepare(run);
          return new Prepared<>(OpenTasks.without(own.plan(), recovery::takesOver), own.act());
        });
  }

  /** Somebody looks at what went back in time, before the controllers act on it. */
  private void pause() {
    if (recovery.restore() instanceof PausableRestore<R> restore) {
      Set<String> hosts =
          restore.hosts().stream().map(RemoteHost::name).collect(Collectors.toSet());
      book.step(Plans.RELEASE, hosts, results -> release(restore, results));
      book.describe(
          Plans.RELEASE,
          "start the controllers on %s, if they are held"
              .formatted(
                  restore.hosts().stream()
                      .map(Labeled::labelOf)
                      .distinct()
                      .sorted()
                      .collect(Collectors.joining(", "))));
    }
  }

  private RecoveryStep<Boolean> release(PausableRestore<R> restore, Results results) {
    RecoveryStep<Boolean> release =
        recovery
            .beforeControllers()
            .map(wait -> restore.releasing(run -> wait.accept(results.get(restored), run)))
            .orElseGet(restore::releasing);
    return new ReviewedRelease(release, recovery.releaseLooks()).asStep();
  }

  private void sideBySide(ParallelParts<R> chains) {
    if (chains.any()) {
      book.step(ParallelParts.TITLE, results -> chains.step(recovered(results)));
      book.describe(ParallelParts.TITLE, chains.intent());
    }
    if (recovery.optionalAddresses()) {
      addOwnStep(RecoveryPart.DNS);
      addOwnStep(RecoveryPart.BALANCER);
    }
    chains.optional().forEach(this::add);
  }

  private void oneByOne() {
    for (String name : recovery.masters().names()) {
      partOf(name, RecoveryPart.GROWTH);
      partOf(name, RecoveryPart.APPROVAL);
    }
  }

  private void masters() {
    String title = RecoveryPart.MASTERS.title();
    if (recovery.masters() instanceof Made<R> made) {
      masters = book.step(title, made.provisioning());
    } else if (recovery.masters() instanceof Told<R> told) {
      masters = book.step(title, results -> told.step().apply(results.get(restored)));
    }
  }

  private void part(RecoveryPart part) {
    addOwnStep(part);
    extras(part);
  }

  private void addOwnStep(RecoveryPart part) {
    switch (part) {
      case DNS ->
          recovery.dns().ifPresent(dns -> ofAddresses(part, all -> recovery.naming(dns, all)));
      case BALANCER ->
          recovery
              .balancer()
              .ifPresent(pool -> ofAddresses(part, all -> recovery.serving(pool, all)));
      default -> step(part);
    }
  }

  private void step(RecoveryPart part) {
    Function<Recovered<R>, RecoveryStep<?>> step = recovery.parts().get(part);
    if (step != null) {
      Set<String> scope = OF_ONE.contains(part) ? Set.copyOf(recovery.masters().names()) : Set.of();
      book.step(
          part.title(),
          scope,
          part.onFailure(),
          results -> done(part.stating(step.apply(recovered(results)))));
    }
  }

  private void partOf(String name, RecoveryPart part) {
    Function<Recovered<R>, RecoveryStep<?>> step = recovery.parts().get(part);
    if (step != null) {
      add(
          new Extra<>(part.title(), found -> part.stating(step.apply(found)), part.onFailure()),
          name);
      intents.of(part, name).ifPresent(intent -> book.describe(part.title() + ": " + name, intent));
    }
    extrasOf(part).forEach(extra -> add(extra, name));
  }

  private void add(Extra<R> step, String name) {
    book.step(
        step.name() + ": " + name,
        Set.of(name),
        step.onFailure(),
        results -> done(step.step().apply(only(name, recovered(results)))));
    Optional.ofNullable(recovery.intents().get(step.name()))
        .ifPresent(intent -> book.describe(step.name() + ": " + name, intent));
  }

  private void ofAddresses(RecoveryPart part, Function<List<Master>, RecoveryStep<?>> step) {
    book.add(recovery.stepFor(part.title(), results -> recovered(results).masters(), step));
  }

  private void extras(RecoveryPart part) {
    extrasOf(part).forEach(this::add);
  }

  private void add(Extra<R> extra) {
    book.step(
        extra.name(),
        Set.of(),
        extra.onFailure(),
        results -> done(extra.step().apply(recovered(results))));
  }

  private List<Extra<R>> extrasOf(RecoveryPart part) {
    return recovery.extras().getOrDefault(part, List.of());
  }

  private Recovered<R> recovered(Results results) {
    StepRef<List<Master>> told = masters;
    List<Master> found = told != null && results.has(told) ? results.get(told) : recovery.given();
    return new Recovered<>(results.get(restored), found);
  }

  private static <R> Recovered<R> only(String name, Recovered<R> all) {
    return new Recovered<>(
        all.restored(), all.masters().stream().filter(m -> m.name().equals(name)).toList());
  }

  /** A part keeps its result to itself; that it was done is all that others need. */
  static <X> RecoveryStep<Boolean> done(RecoveryStep<X> step) {
    return step.map(result -> true);
  }
}
