package io.clusterrecovery.internal.shared.master;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Printable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * The checks that kubeadm makes before it changes a host (Kubernetes' source,
 * cmd/kubeadm/app/preflight/checks.go).
 *
 * @param isSkipped whether the configuration skips the phase
 * @param ignored the checks whose errors it ignores
 */
public record KubeadmPreflight(boolean isSkipped, List<String> ignored) {
  private static final Pattern ERROR = Pattern.compile("\\[ERROR ([^]\\s]+)]: (.*)");
  private static final int LONGEST_REASON = 400;

  /** kubeadm 1.32 and 1.34 only warn in {@code addCommonChecks}, and then fail to pull images. */
  private static final String NO_RUNTIME =
      "WARNING: Couldn't create the interface used for talking to the container runtime";

  /**
   * {@return the settings of a {@code JoinConfiguration}}
   *
   * @param lists gives the list at a JSON pointer
   * @param text gives the text of one of its entries
   */
  public static <T> KubeadmPreflight of(
      Function<String, Iterable<T>> lists, Function<T, String> text) {
    Function<String, List<String>> texts =
        pointer ->
            StreamSupport.stream(lists.apply(pointer).spliterator(), false).map(text).toList();
    return new KubeadmPreflight(
        texts.apply("/skipPhases").contains("preflight"),
        texts.apply("/nodeRegistration/ignorePreflightErrors"));
  }

  /** A check that has failed. */
  public record Failure(String check, String reason) {}

  /** {@return the checks that a command of kubeadm reports as failed} */
  public static List<Failure> failuresIn(CommandResult result) {
    // A detached command has both streams in its output.
    String printed = result.out() + "\n" + result.err();
    return ERROR
        .matcher(printed.replace(NO_RUNTIME, "[ERROR CRI]: no container runtime answers"))
        .results()
        .map(error -> new Failure(error.group(1), error.group(2).strip()))
        .toList();
  }

  /**
   * {@return the failures as a clause; empty if there are none} A command's summary is no
   * substitute: it has the end of the output, where kubeadm prints general hints. Each image fails
   * the same check, so a check appears once.
   */
  public static Optional<String> describe(List<Failure> failures) {
    if (failures.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> reasons = new LinkedHashMap<>();
    failures.forEach(failure -> reasons.putIfAbsent(failure.check(), shorten(failure.reason())));
    return Optional.of(
        reasons.entrySet().stream()
            .map(each -> Printable.line("%s (%s)".formatted(each.getKey(), each.getValue())))
            .collect(Collectors.joining("; ", "kubeadm's preflight fails at ", "")));
  }

  /**
   * {@return whether every check is ignored} kubeadm then rejects the name of a single one, also as
   * a flag ({@code ValidateIgnorePreflightErrors}).
   */
  public boolean ignoresAll() {
    return names("all");
  }

  /** {@return whether a failure would end the join} */
  public boolean stopsAt(Failure failure) {
    return !isSkipped && !ignoresAll() && !names(failure.check());
  }

  private boolean names(String check) {
    return ignored.stream().anyMatch(check::equalsIgnoreCase);
  }

  /** Go puts the cause of an error at its end. */
  private static String shorten(String reason) {
    int half = LONGEST_REASON / 2;
    return reason.length() <= LONGEST_REASON
        ? reason
        : reason.substring(0, half) + "…" + reason.substring(reason.length() - half);
  }
}
