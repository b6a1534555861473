package io.clusterrecovery.testkit.queue;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A test class that waits for its turn.
 *
 * @param source its text
 */
record LabClass(BuiltModule module, String name, String source) {
  private static final double USUAL_SECONDS = 10;

  String simpleName() {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** Whether the class as a whole has that tag. */
  boolean isTagged(String tag) {
    return source.lines().anyMatch(("@Tag(\"" + tag + "\")")::equals);
  }

  /**
   * Puts those first that take longest, so that no long one is left alone at the end.
   *
   * @param lastTime the seconds that classes took in the last run, as far as there was one
   */
  static List<LabClass> longestFirst(List<LabClass> classes, Map<String, Double> lastTime) {
    return classes.stream()
        .sorted(Comparator.comparingDouble(each -> -each.expectedSeconds(lastTime)))
        .toList();
  }

  private double expectedSeconds(Map<String, Double> lastTime) {
    return lastTime.getOrDefault(
        name, Reason.in(source).map(reason -> (double) reason.seconds()).orElse(USUAL_SECONDS));
  }
}
