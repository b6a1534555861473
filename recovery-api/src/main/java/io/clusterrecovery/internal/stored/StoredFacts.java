package io.clusterrecovery.internal.stored;

import io.clusterrecovery.Loss;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.internal.shared.plan.FactNames;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads facts and changes for a screen. A fingerprint fixes their words, so a stored plan has
 * nothing else. The answers choose what is shown, and never what a run does.
 */
public final class StoredFacts {
  private static final Pattern NAMED = Pattern.compile("(?:created|changed|deleted) (.+)");
  private static final Pattern COUNT = Pattern.compile("(\\d+) (created|changed|deleted)");

  /**
   * The target of a change, such as "NAME A in zone ID" or "ADDRESS in target group NAME".
   *
   * @param within empty for other targets
   */
  public record Target(String name, Optional<String> within) {}

  private StoredFacts() {}

  /** {@return the object in a loss such as "created pods shop/web-1"; empty for other losses} */
  public static Optional<String> lostObject(String loss) {
    Matcher object = NAMED.matcher(loss);
    return object.matches() ? Optional.of(object.group(1)) : Optional.empty();
  }

  /** {@return a loss such as "pods: 2 created, 1 deleted", with other words for each effect} */
  public static String withEffects(String loss, Function<Loss.Effect, String> words) {
    return COUNT
        .matcher(loss)
        .replaceAll(count ->
            count.group(1)
                + " "
                + words.apply(
                    switch (count.group(2)) {
                      case "created" -> Loss.Effect.DISAPPEARS;
                      case "changed" -> Loss.Effect.REVERTS;
                      default -> Loss.Effect.RETURNS;
                    }));
  }

  /** {@return a loss with another name for the keys that are no Kubernetes objects} */
  public static String withKeysAs(String name, String loss) {
    return loss.replaceFirst("^keys(?=: )", name);
  }

  /** {@return whether a testimony is that of a witness that does not know} */
  public static boolean isUnknownTestimony(String fact) {
    return fact.endsWith(": " + Testimony.State.UNKNOWN);
  }

  /** {@return whether a warning sums up the facts named {@link FactNames#LACKS}} */
  public static boolean isAboutLoss(String warning) {
    return warning.startsWith(FactNames.LACKS + ": ");
  }

  public static Target target(String on) {
    String[] parts = on.split(" in ", 2);
    return new Target(parts[0], Stream.of(parts).skip(1).findFirst());
  }
}
