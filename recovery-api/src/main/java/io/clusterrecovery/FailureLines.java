package io.clusterrecovery;

import io.clusterrecovery.internal.text.Durations;
import io.clusterrecovery.internal.text.UnknownEffect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The parts of a failure's message. An exception joins them, and a report gives each a line. */
final class FailureLines {
  private FailureLines() {}

  static List<String> of(RecoveryException failure) {
    if (failure instanceof RefusedException refused) {
      return of(RefusedException.UNCHANGED, refused.refusals());
    }
    String found =
        failure instanceof TimedOutException late
            ? waited(late.waitingFor(), late.limit(), late.found())
            : failure.found();
    return of(failure.code(), found, failure.changed(), UnknownEffect.of(failure), failure.next());
  }

  static List<String> of(String heading, List<Refusal> refusals) {
    List<String> lines = new ArrayList<>(List.of(heading));
    for (Refusal why : refusals) {
      lines.add(why.code() + ": " + why.found());
      lines.add("Next: " + why.next());
    }
    return lines;
  }

  static List<String> of(
      Code code, String found, List<Change> changed, String unknown, String next) {
    return Stream.of(
            code + ": " + found,
            "Changed so far: " + RecoveryException.listed(changed) + ".",
            UnknownEffect.sentence(unknown).stripLeading(),
            "Next: " + next)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  static String message(
      Code code, String found, List<Change> changed, String unknown, String next) {
    return Printable.line(String.join(" ", of(code, found, changed, unknown, next)));
  }

  static String waited(String waitingFor, Duration limit, String lastSeen) {
    // A limit that earlier waits have used up is zero, or the least that a Wait accepts.
    String how =
        limit.toMillis() <= 1 ? "had no time left to wait" : "waited " + Durations.words(limit);
    return "%s for: %s. Last seen: %s".formatted(how, waitingFor, sentence(lastSeen));
  }

  /** {@return the text with one full stop} */
  static String sentence(String text) {
    return text.endsWith(".") ? text : text + ".";
  }
}
