package io.clusterrecovery;

import io.clusterrecovery.RecoverySettings.Extra;
import io.clusterrecovery.RecoverySettings.Given;
import io.clusterrecovery.RecoverySettings.Made;
import io.clusterrecovery.RecoverySettings.Told;
import io.clusterrecovery.internal.shared.ForwardingStep;
import io.clusterrecovery.internal.shared.Labeled;
import io.clusterrecovery.internal.shared.OpenTasks;
import io.clusterrecovery.internal.shared.Plans;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the steps of a recovery into one runbook. */
final class RecipeWriter<R> {
  /** Parts that are about new masters by name, and may change nothing else. */
  static final Set<RecoveryPart> OF_ONE = Set.of(RecoveryPart.GROWTH, RecoveryPart.APPROVAL);

  private final RecoverySettings<R> recovery;
  private final Runbook.Builder book;
  private final StepRef<R> restored;
  private final PartIntents intents;
  private @Nullable StepRef<List<Master>> masters;

  RecipeWriter(RecoverySettings<R> recovery, Runbook.Builder book) {
    this.recovery = recovery;
    this.book = book;
    this.intents = new PartIntents(recovery);
    this.restored = new StepRef<>(recovery.firstStep());
  }

  void write() {
    List<RecoveryStep<?>> looks = new RecoveryLooks<>(recovery).all();
    recovery
        .setUp()
        .ifPresentOrElse(
            setUp -> {
              book.step(
                  setUp.operation(),
                  new Preflighted<>(foreseen(setUp), looks, Participants.of(recovery)).asStep());
              book.step(restored.name(), results -> restore());
            },
            () ->
                book.step(
                    restored.name(),
                    new Preflighted<>(restore(), looks, Participants.of(recovery)).asStep()));
    pause();
    extras(RecoveryPart.RESTORE);
    boolean beside = recovery.order() == RecoveryOrder.SIDE_BY_SIDE && isGiven();
    if (!beside) {
      part(RecoveryPart.API);
      part(RecoveryPart.FORGETTING);
    }
    masters();
    switch (recovery.order()) {
      case ONE_BY_ONE -> oneByOne();
      case SIDE_BY_SIDE -> sideBySide(beside);
      default -> recovery.order().parts().forEach(this::part);
    }
    if (recovery.startsEarly()) {
      startEarly();
    }
    part(RecoveryPart.OPERATORS);
    part(RecoveryPart.CLEANING);
    part(RecoveryPart.BACKUP);
    describeSteps();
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
          Prepared<X> own = step.prepare(run);
          return new Prepared<>(OpenTasks.without(own.plan(), recovery::takesOver), own.act());
        });
  }

  /** Somebody looks at what went back in time, before the controllers act on it. */
  private void pause() {
    if (recovery.restore() instanceof PausableRestore<R> restore) {
      Set<String> hosts =
          restore.hosts().stream().map(RemoteHost::name).collect(Collectors.toSet());
      book.step(Plans.RELEASE, hosts, results -> release(restore));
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

  private RecoveryStep<Boolean> release(PausableRestore<R> restore) {
    return new ReviewedRelease(restore.releasing(), recovery.releaseLooks()).asStep();
  }

  private boolean isGiven() {
    return recovery.masters() instanceof Given<R>;
  }

  private void sideBySide(boolean withApi) {
    RecoveryChains<R> chains = new RecoveryChains<>(recovery, withApi);
    if (chains.any()) {
      book.step(RecoveryChains.TITLE, results -> chains.step(recovered(results)));
      book.describe(RecoveryChains.TITLE, chains.intent());
    }
    if (recovery.optionalAddresses()) {
      addOwnStep(RecoveryPart.DNS);
      addOwnStep(RecoveryPart.BALANCER);
    }
    chains.optional().forEach(this::add);
  }

  private void oneByOne() {
    List<RecoveryPart> parts = recovery.order().parts();
    List<RecoveryPart> ofOne = parts.stream().filter(OF_ONE::contains).toList();
    parts.subList(0, parts.indexOf(ofOne.get(0))).forEach(this::part);
    for (String name : recovery.masters().names()) {
      ofOne.forEach(part -> partOf(name, part));
    }
    parts.stream().skip(parts.indexOf(ofOne.get(ofOne.size() - 1)) + 1L).forEach(this::part);
  }

  private void masters() {
    String title = RecoveryPart.MASTERS.title();
    if (recovery.masters() instanceof Made<R> made) {
      masters = book.step(title, made.provisioning());
    } else if (recovery.masters() instanceof Told<R> told) {
      masters = book.step(title, results -> told.step().apply(results.get(restored)));
    }
    extras(RecoveryPart.MASTERS);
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
          part.title(), scope, part.onFailure(), results -> done(step.apply(recovered(results))));
    }
  }

  private void partOf(String name, RecoveryPart part) {
    Function<Recovered<R>, RecoveryStep<?>> step = recovery.parts().get(part);
    if (step != null) {
      add(new Extra<>(part.title(), step, part.onFailure()), name);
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

  private void startEarly() {
    EarlyStart early =
        new EarlyStart(recovery, results -> recovered(results).masters(), book.lastStep());
    book.planMeanwhile(
        RecoveryPart.DNS.title(), EarlyStart.REGISTRATION, RecoveryPart.BALANCER.title());
    book.reorder(
        early::reorder,
        Map.of(
            EarlyStart.DNS_WAIT,
            "wait until resolvers have forgotten the old addresses, and change nothing",
            EarlyStart.REGISTRATION,
            "add the new masters to the load balancer"));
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

  /** What a part finds is its own; that it was done is all that others need. */
  static <X> RecoveryStep<Boolean> done(RecoveryStep<X> step) {
    return step.map(result -> true);
  }
}
