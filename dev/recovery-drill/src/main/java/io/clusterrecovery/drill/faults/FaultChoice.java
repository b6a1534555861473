package io.clusterrecovery.drill.faults;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The faults that a drill tries.
 *
 * @param harmful the drill ends after so many harmful faults
 * @param named the ids of the faults to try; empty to draw them
 * @param excluded the ids of faults that are not drawn
 */
public record FaultChoice(int harmful, int seed, List<String> named, Set<String> excluded) {
  /** {@return a draw without the faults that the drills with these report folders have tried} */
  public static FaultChoice drawn(int harmful, int seed, List<Path> earlier) {
    return new FaultChoice(
        harmful,
        seed,
        List.of(),
        earlier.stream()
            .flatMap(folder -> FaultReport.triedIn(folder).stream())
            .collect(Collectors.toSet()));
  }

  /** {@return just these faults} */
  public static FaultChoice of(List<String> ids) {
    return new FaultChoice(ids.size(), 0, List.copyOf(ids), Set.of());
  }

  boolean isDrawn() {
    return named.isEmpty();
  }

  /** {@return the ids in the order in which they are tried} */
  List<String> order(List<? extends GeneratedFault> catalog) {
    if (!isDrawn()) {
      return named;
    }
    List<GeneratedFault> left = new ArrayList<>(catalog);
    Collections.shuffle(left, new Random(seed));
    left.removeIf(fault -> excluded.contains(fault.id()));
    // An even draw would mostly give flags of the API server.
    List<GeneratedFault> drawn = new ArrayList<>();
    while (!left.isEmpty()) {
      GeneratedFault next =
          Collections.min(left, Comparator.comparingLong(fault -> likeness(fault, drawn)));
      left.remove(next);
      drawn.add(next);
    }
    return drawn.stream().map(GeneratedFault::id).toList();
  }

  private static long likeness(GeneratedFault fault, List<GeneratedFault> drawn) {
    return drawn.stream()
        .flatMap(other -> other.groups().stream())
        .filter(fault.groups()::contains)
        .count();
  }
}
