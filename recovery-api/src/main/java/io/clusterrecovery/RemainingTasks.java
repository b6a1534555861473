package io.clusterrecovery;

import io.clusterrecovery.internal.shared.Wrapped;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints what remains to do, in the same way for each plan, result and report. */
public final class RemainingTasks {
  private static final String HEADING = "What remains to do:";
  private static final String ITEM = "  - ";
  private static final Pattern SECTION =
      Pattern.compile("(?:^|\n)" + HEADING + "((?:\n  [- ] .*)++)\n?$");

  private RemainingTasks() {}

  /**
   * {@return the text, followed by the section "What remains to do"} The section has lines of at
   * most 80 columns. It is left out if there are no tasks.
   */
  public static String after(String text, List<String> tasks) {
    if (tasks.isEmpty()) {
      return text;
    }
    String before = text.isEmpty() ? "" : text + "\n";
    return tasks.stream()
        .map(task -> Wrapped.of(ITEM, task))
        .collect(Collectors.joining("\n", before + HEADING + "\n", ""));
  }

  /** {@return the tasks at the end of a text from {@link #after}} */
  public static List<String> in(String text) {
    Matcher section = SECTION.matcher(text);
    return section.find()
        ? Stream.of(section.group(1).split("\n" + ITEM, -1))
            .skip(1)
            .map(task -> task.replaceAll("\n +", " "))
            .toList()
        : List.of();
  }

  /** {@return a text from {@link #after} without its tasks} */
  public static String without(String text) {
    return SECTION.matcher(text).replaceFirst("");
  }
}
