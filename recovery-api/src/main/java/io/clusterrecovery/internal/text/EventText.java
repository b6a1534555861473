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
    if (event instanceof Event.StepStarted e) {
      return "== " + e.step() + " (until the deadline: " + Durations.words(e.limit()) + ")";
    } else if (event instanceof Event.StepFinished e) {
      return "== %s: %s after %s".formatted(e.step(), e.outcome(), Durations.words(e.took()));
    } else if (event instanceof Event.ChangeStarted e) {
      return "   " + ChangeSentence.of(e.change());
    } else if (event instanceof Event.ChangeFinished e && e.outcome() != Outcome.DONE) {
      return "   %s: %s".formatted(e.change().phrase(), e.outcome());
    } else if (event instanceof Event.Retried e) {
      return "%s failed at attempt %s, trying again: %s"
          .formatted(e.call(), e.attempt(), e.failure());
    } else if (event instanceof Event.Decided e && !SHOWN.contains(e.decision().kind())) {
      return "   %s %s".formatted(e.decision().by(), DecisionText.words(e.decision()));
    } else if (event instanceof Event.Line e) {
      return "     | " + e.text();
    }
    return ofWait(event);
  }

  private static String ofWait(Event event) {
    if (event instanceof Event.WaitStarted e) {
      return "   waiting, %s at most: %s".formatted(Durations.words(e.limit()), e.awaited());
    } else if (event instanceof Event.WaitProgress e) {
      return "     %s of %s: %s"
          .formatted(Durations.words(e.elapsed()), Durations.words(e.limit()), e.seen());
    } else if (event instanceof Event.WaitFinished e) {
      return "     %s after %s: %s".formatted(e.outcome(), Durations.words(e.took()), e.awaited());
    }
    return "";
  }
}
