package io.clusterrecovery;

import io.clusterrecovery.RecoverySettings.Extra;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The parts of a recovery that go on at the same time: what one needs of another is in its chain.
 *
 * @param withApi whether the API is waited for in the first chain
 */
record ParallelParts<R>(RecoverySettings<R> recovery, boolean withApi) {
  static final String TITLE = "let new masters take part";

  /** Whether there is anything to do. */
  boolean any() {
    return chains().stream().flatMap(List::stream).anyMatch(this::isSet);
  }

  RecoveryStep<Boolean> step(Recovered<R> found) {
    return new ParallelSteps(
        TITLE,
        chains().stream()
            .map(chain -> links(chain, found))
            .filter(links -> !links.isEmpty())
            .toList());
  }

  /** {@return what all chains will do} */
  String intent() {
    List<String> intents = new ArrayList<>();
    for (RecoveryPart part : chains().stream().flatMap(List::stream).toList()) {
      if (hasStep(part)) {
        intents.add(intent(part.title(), new PartIntents(recovery).of(part)));
      }
      extras(part, OnFailure.STOP)
          .forEach(extra -> intents.add(intent(extra.name(), Optional.empty())));
    }
    return String.join("; ", intents);
  }

  private String intent(String step, Optional<String> usual) {
    return recovery.intents().getOrDefault(step, usual.orElse(step));
  }

  private boolean hasStep(RecoveryPart part) {
    return switch (part) {
      case DNS -> recovery.dns().isPresent() && !recovery.optionalAddresses();
      case BALANCER -> recovery.balancer().isPresent() && !recovery.optionalAddresses();
      default -> recovery.parts().containsKey(part);
    };
  }

  /** {@return the optional steps, which run after the chains, so that they stop none of them} */
  List<Extra<R>> optional() {
    return chains().stream()
        .flatMap(List::stream)
        .flatMap(part -> extras(part, OnFailure.LEAVE_TASK))
        .toList();
  }

  private Stream<Extra<R>> extras(RecoveryPart part, OnFailure kind) {
    return recovery.extras().getOrDefault(part, List.of()).stream()
        .filter(extra -> extra.onFailure() == kind);
  }

  List<List<RecoveryPart>> chains() {
    List<RecoveryPart> nodes = new ArrayList<>();
    if (withApi) {
      nodes.addAll(List.of(RecoveryPart.API, RecoveryPart.FORGETTING));
    }
    nodes.addAll(List.of(RecoveryPart.APPROVAL, RecoveryPart.NODES));
    return List.of(
        nodes, List.of(RecoveryPart.DNS, RecoveryPart.GROWTH), List.of(RecoveryPart.BALANCER));
  }

  private boolean isSet(RecoveryPart part) {
    return hasStep(part) || extras(part, OnFailure.STOP).findAny().isPresent();
  }

  private List<RunbookStep<Boolean>> links(List<RecoveryPart> parts, Recovered<R> found) {
    List<RunbookStep<Boolean>> links = new ArrayList<>();
    for (RecoveryPart part : parts) {
      if (hasStep(part)) {
        step(part, found).ifPresent(step -> links.add(link(part.title(), scope(part), step)));
      }
      extras(part, OnFailure.STOP)
          .forEach(extra -> links.add(link(extra.name(), Set.of(), extra.step().apply(found))));
    }
    return links;
  }

  private Optional<RecoveryStep<?>> step(RecoveryPart part, Recovered<R> found) {
    return switch (part) {
      case DNS -> recovery.naming(found.masters());
      case BALANCER -> recovery.serving(found.masters());
      default -> Optional.ofNullable(recovery.parts().get(part)).map(step -> step.apply(found));
    };
  }

  private Set<String> scope(RecoveryPart part) {
    return RecoveryStepsWriter.OF_ONE.contains(part)
        ? Set.copyOf(recovery.masters().names())
        : Set.of();
  }

  private static RunbookStep<Boolean> link(String name, Set<String> scope, RecoveryStep<?> step) {
    return new RunbookStep<>(new StepRef<>(name), scope, results -> RecoveryStepsWriter.done(step));
  }
}
