package io.clusterrecovery.internal.stored;

import io.clusterrecovery.Decision;
import java.time.Instant;
import java.util.Arrays;

/**
 * A decision as one text, such as {@code vouched that master-1 is off, by alice on bastion-1}.
 *
 * <p>Journals and timelines hold this text, so the verbs of {@link Decision.Kind} never change.
 */
public final class DecisionText {
  private static final String BY = ", by ";

  private DecisionText() {}

  /** {@return the verb and its object} */
  public static String words(Decision decision) {
    return (decision.kind() + " " + decision.what()).strip();
  }

  /** {@return the text without the time} */
  public static String of(Decision decision) {
    return words(decision) + BY + decision.by().replace(BY, " by ");
  }

  /** Reads a text. A verb that only a later version knows makes {@link Decision.Kind#OTHER}. */
  public static Decision read(Instant at, String text) {
    int end = text.lastIndexOf(BY);
    String words = end < 0 ? text : text.substring(0, end);
    String by = end < 0 ? "unknown" : text.substring(end + BY.length());
    Decision.Kind kind =
        Arrays.stream(Decision.Kind.values())
            .filter(k -> words.startsWith(k + " "))
            .findFirst()
            .orElse(Decision.Kind.OTHER);
    return new Decision(at, kind, words.substring(kind.toString().length()).strip(), by);
  }
}
