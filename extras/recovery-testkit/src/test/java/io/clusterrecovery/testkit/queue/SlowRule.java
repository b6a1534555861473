package io.clusterrecovery.testkit.queue;

import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * A test class that takes over 30 seconds in each run says why.
 *
 * <p>Times are those of two idle cores. A run on a busy or slower machine is judged by how much
 * longer those classes took that say their time, and half as long again is chance.
 */
final class SlowRule {
  private static final int LIMIT_SECONDS = 30;
  private static final double CHANCE = 1.5;
  private static final int SHOWN = 10;

  private SlowRule() {}

  static void printSlowest(List<ClassTime> times, PrintStream screen) {
    screen.printf("%nThe slowest test classes:%n");
    times.stream()
        .sorted(Comparator.comparingDouble(ClassTime::seconds).reversed())
        .limit(SHOWN)
        .forEach(each ->
            screen.printf(
                Locale.ROOT,
                "  %4.0f s  %s%s%n",
                each.seconds(),
                each.simpleName(),
                each.reason().map(said -> " (says " + said.seconds() + " s)").orElse("")));
  }

  /**
   * Names slow classes that do not say why. They fail nothing: what a machine takes is no defect.
   */
  static void printUnexplained(List<ClassTime> times, PrintStream screen) {
    for (ClassTime each : unexplained(times)) {
      screen.printf(
          Locale.ROOT,
          """

          Too slow: %1$s took %2$.0f s, over %3$d, and does not say why.
            Make it quicker, tag what need not run each time @Tag("%4$s"),
            or give the reason in a line above the class:
            // Takes about %2$.0f s: (why it takes so long)
          """,
          each.simpleName(),
          each.seconds(),
          LIMIT_SECONDS,
          LabClass.LONG);
    }
  }

  static List<ClassTime> unexplained(List<ClassTime> times) {
    double limit = LIMIT_SECONDS * CHANCE * slowness(times);
    return times.stream()
        .filter(each -> each.reason().isEmpty() && each.seconds() > limit)
        .toList();
  }

  /** The factor by which this run was slower than on an idle machine: the median, at least 1. */
  private static double slowness(List<ClassTime> times) {
    double[] ratios =
        times.stream()
            .flatMap(each -> each.reason().map(said -> each.seconds() / said.seconds()).stream())
            .mapToDouble(Double::doubleValue)
            .sorted()
            .toArray();
    return ratios.length == 0 ? 1 : Math.max(1, ratios[ratios.length / 2]);
  }
}
