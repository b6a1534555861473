package io.clusterrecovery.testkit.queue;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Test classes of a module that run in one JVM. */
record Batch(List<LabClass> classes, Kind kind) {
  private static final double USUAL_SECONDS = 10;
  private static final double SIMULATION_SECONDS = 40;
  private static final int SIMULATIONS_IN_A_JVM = 4;

  enum Kind {
    /** The module's quick tests, with few rounds. */
    QUICK,
    /** Its other unit tests, with few rounds. */
    REST,
    /** One class with all rounds, or those that share a lab. */
    WHOLE
  }

  Batch(List<LabClass> classes) {
    this(classes, Kind.WHOLE);
  }

  /** Simulations are spread over several JVMs, since a busy machine would end a single one. */
  static List<Batch> byModule(Stream<LabClass> classes, Kind kind) {
    return classes
        .collect(
            Collectors.groupingBy(
                each -> List.of(each.module(), each.isTagged(LabClass.SIMULATION)),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .flatMap(each ->
            each.getFirst().isTagged(LabClass.SIMULATION)
                ? each.stream().gather(Gatherers.windowFixed(SIMULATIONS_IN_A_JVM))
                : Stream.of(each))
        .map(each -> new Batch(each, kind))
        .toList();
  }

  /** Keeps the order of the classes. */
  static List<Batch> of(List<LabClass> classes) {
    Map<String, List<LabClass>> byLab = new LinkedHashMap<>();
    for (LabClass each : classes) {
      String key = each.module().name() + "/" + each.sharedLab().orElse(each.name());
      byLab.computeIfAbsent(key, any -> new ArrayList<>()).add(each);
    }
    return byLab.values().stream().map(Batch::new).toList();
  }

  /**
   * Puts those first that take longest, so that no long one is left alone at the end.
   *
   * @param lastTime the seconds that batches took in the last run, as far as there was one
   */
  static List<Batch> longestFirst(List<Batch> batches, Map<String, Double> lastTime) {
    return batches.stream()
        .sorted(
            Comparator.comparingDouble(
                each -> -lastTime.getOrDefault(each.name(), each.declaredSeconds())))
        .toList();
  }

  BuiltModule module() {
    return classes.get(0).module();
  }

  boolean hasClassTagged(String tag) {
    return classes.stream().anyMatch(each -> each.isTagged(tag));
  }

  boolean needsLab() {
    return classes.get(0).needsLab();
  }

  /** Whether it computes for long enough to gain by the JVM's optimising compiler. */
  boolean computes() {
    return kind == Kind.WHOLE ? !needsLab() : hasClassTagged(LabClass.SIMULATION);
  }

  /** The name of its class, of the extension that holds the shared lab, or of its kind. */
  String name() {
    if (kind != Kind.WHOLE) {
      String part = computes() ? "-" + classes.getFirst().simpleName() : "";
      return module().name() + "." + kind.name().toLowerCase(Locale.ROOT) + part;
    }
    LabClass first = classes.get(0);
    return classes.size() == 1 ? first.name() : first.sharedLab().orElseThrow();
  }

  String simpleName() {
    return name().substring(name().lastIndexOf('.') + 1);
  }

  double declaredSeconds() {
    if (kind != Kind.WHOLE) {
      // What a class declares is its time with all rounds.
      double each = computes() ? SIMULATION_SECONDS : kind == Kind.REST ? USUAL_SECONDS : 1;
      return classes.size() * each;
    }
    return classes.stream()
        .map(each -> Reason.in(each.source()).map(reason -> (double) reason.seconds()))
        .mapToDouble(seconds -> seconds.orElse(USUAL_SECONDS))
        .sum();
  }

  Optional<Reason> reason() {
    return classes.size() == 1
        ? Reason.in(classes.get(0).source())
        : Optional.of(new Reason((int) declaredSeconds(), "its classes share a lab"));
  }
}
