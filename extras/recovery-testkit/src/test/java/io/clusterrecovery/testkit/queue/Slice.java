package io.clusterrecovery.testkit.queue;

import java.io.PrintStream;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The classes of one CI run: those with the tag {@code core}, and one slice of the others. More
 * tests make more slices, not a longer run.
 *
 * @param number from 0 to {@code count - 1}
 */
record Slice(int number, int count, List<LabClass> chosen, List<LabClass> leftOut) {
  static final String CORE = "core";

  /** The declared time of an average slice is at most this. */
  private static final double SECONDS = 600;

  /** Consecutive turns give consecutive slices. Classes that share a lab stay together. */
  static Slice of(List<LabClass> classes, int turn) {
    List<Batch> rest = Batch.of(classes.stream().filter(each -> !each.isTagged(CORE)).toList());
    double seconds = rest.stream().mapToDouble(Batch::declaredSeconds).sum();
    int count = Math.max(1, (int) Math.ceil(seconds / SECONDS));
    int number = turn % count;
    List<LabClass> slice =
        Batch.divide(rest, count, 0).get(number).stream()
            .flatMap(batch -> batch.classes().stream())
            .toList();
    List<LabClass> chosen =
        classes.stream().filter(each -> each.isTagged(CORE) || slice.contains(each)).toList();
    return new Slice(
        number, count, chosen, classes.stream().filter(each -> !chosen.contains(each)).toList());
  }

  void printLeftOut(PrintStream screen) {
    screen.printf(
        "%nThis run had the core and slice %d (of 0 to %d). It left out %d classes:%n",
        number, count - 1, leftOut.size());
    leftOut.stream()
        .collect(
            Collectors.groupingBy(
                each -> each.module().name(),
                TreeMap::new,
                Collectors.mapping(LabClass::simpleName, Collectors.joining(" "))))
        .forEach((module, names) -> screen.printf("  %s: %s%n", module, names));
  }
}
