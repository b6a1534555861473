package io.clusterrecovery.bench;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The phases of one side, each with its medians over all rounds. */
final class PhaseTable {
  private final String side;
  private final Map<String, List<Phase>> rounds = new LinkedHashMap<>();

  PhaseTable(String side) {
    this.side = side;
  }

  void addRound(List<Phase> phases) {
    phases.forEach(
        phase -> rounds.computeIfAbsent(phase.name(), name -> new ArrayList<>()).add(phase));
  }

  /** {@return a head, and the phases in the order of their begin} */
  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("  begins    takes  phase of " + side));
    rounds.values().stream()
        .map(PhaseTable::median)
        .sorted(Comparator.comparingDouble(Phase::begin))
        .map(PhaseTable::line)
        .forEach(lines::add);
    return lines;
  }

  private static Phase median(List<Phase> same) {
    return new Phase(
        same.get(0).name(),
        Duel.median(same.stream().map(Phase::begin).toList()),
        Duel.median(same.stream().map(Phase::seconds).toList()));
  }

  private static String line(Phase phase) {
    return String.format(
        Locale.ROOT, "%6.1f s %6.1f s  %s", phase.begin(), phase.seconds(), phase.name());
  }
}
