package io.clusterrecovery.internal.text;

import io.clusterrecovery.Decision;
import io.clusterrecovery.Event;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.internal.stored.DecisionText;
import java.util.Set;

/** Words an event in one line, indented by its depth in a step. */
public final class EventText {
  /** The plan and the line of the change show these decisions. */
  private static final Set<Decision.Kind> SHOWN =
      Set.of(Decision.Kind.VOUCHED, Decision.Kind.FORCED, Decision.Kind.CONFIRMED);

  private EventText() {}

  /** {@return the line, or nothing for what needs none} */
  public static String of(Event event) {
    return switch (event) {
      case Event.StepStarted e ->
          "== " + e.step() + " (until the deadline: " + Durations.words(e.limit()) + ")";
      case Event.StepFinished e ->
          "== %s: %s after %s".formatted(e.step(), e.outcome(), Durations.words(e.took()));
      case Event.ChangeStarted e -> "   " + ChangeSentence.of(e.change());
      case Event.ChangeFinished e when e.outcome() != Outcome.DONE ->
          "   %s: %s".formatted(e.change().phrase(), e.outcome());
      case Event.Retried e ->
          "%s failed at attempt %s, trying again: %s".formatted(e.call(), e.attempt(), e.failure());
      case Event.Decided e when !SHOWN.contains(e.decision().kind()) ->
          "   %s %s".formatted(e.decision().by(), DecisionText.words(e.decision()));
      case Event.Line e -> "     | " + e.text();
      case Event.WaitStarted e ->
          "   waiting, %s at most: %s".formatted(Durations.words(e.limit()), e.awaited());
      case Event.WaitProgress e ->
          "     %s of %s: %s"
              .formatted(Durations.words(e.elapsed()), Durations.words(e.limit()), e.seen());
      case Event.WaitFinished e ->
          "     %s after %s: %s".formatted(e.outcome(), Durations.words(e.took()), e.awaited());
      default -> "";
    };
  }
}
