package io.clusterrecovery.internal.shared.plan;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A task with its subjects. It is open until a look has closed each of them.
 *
 * @param separator stands between the words of the parts, if the text lists them
 * @param parts empty for a task that no look can close
 */
public record Task(String text, String separator, List<Part> parts) implements PlanEntry {
  /**
   * One subject of a task.
   *
   * @param word stands for the subject in the text's list; empty if the text has no list
   */
  public record Part(String subject, String word) {}

  public Task {
    parts = List.copyOf(parts);
  }

  public static Task of(String text) {
    return new Task(text, "", List.of());
  }

  public static Task about(String subject, String text) {
    return new Task(text, "", List.of(new Part(subject, "")));
  }

  /** {@return a task whose sentence lists the words of the parts} */
  public static Task listing(
      List<Part> parts, String separator, Function<String, String> sentence) {
    return new Task(sentence.apply(words(parts, separator)), separator, parts);
  }

  /** {@return the rest of this task when these subjects are closed; empty if nothing is left} */
  public Optional<Task> without(Predicate<String> closed) {
    List<Part> left = parts.stream().filter(part -> !closed.test(part.subject())).toList();
    if (left.size() == parts.size()) {
      return Optional.of(this);
    }
    String shorter = text.replace(words(parts, separator), words(left, separator));
    return left.isEmpty() ? Optional.empty() : Optional.of(new Task(shorter, separator, left));
  }

  /** {@return this task with the subjects of another one that has the same text} */
  public Task and(Task same) {
    return parts.isEmpty()
        ? same
        : new Task(
            text,
            separator,
            Stream.concat(parts.stream(), same.parts.stream()).distinct().toList());
  }

  private static String words(List<Part> parts, String separator) {
    return parts.stream().map(Part::word).distinct().collect(Collectors.joining(separator));
  }
}
