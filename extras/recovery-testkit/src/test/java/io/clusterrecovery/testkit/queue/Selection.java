package io.clusterrecovery.testkit.queue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which test classes a run has.
 *
 * @param full whether tests with the tag {@code full} run too
 * @param without what this machine lacks: {@code lab}, {@code released}
 * @param only simple names of the classes to run; empty for all
 * @param shard which part of the classes runs, from 1 to {@code shards}
 * @param hostTests whether only the SSH and systemd tests run, as on a second host system
 * @param turn chooses the {@link Slice} that runs beside the core; empty to run all
 * @param quick whether the quick tests run, in place of the rest
 */
record Selection(
    boolean full,
    Set<String> without,
    Set<String> only,
    int shard,
    int shards,
    boolean hostTests,
    Optional<Integer> turn,
    boolean quick) {
  Selection(boolean full, Set<String> without, Set<String> only, int shard, int shards) {
    this(full, without, only, shard, shards, false, Optional.empty(), false);
  }

  /** The first shard also analyses the code and runs the quick tests, on both cores. */
  private static final double SECONDS_BEFORE_THE_FIRST_SHARD = 1_200;

  /** Reads the system properties that {@code bin/test} sets. */
  static Selection ofSystemProperties() {
    String[] shard = System.getProperty("shard", "1/1").split("/", -1);
    return new Selection(
        Boolean.getBoolean("full"),
        words("without"),
        words("only"),
        Integer.parseInt(shard[0]),
        Integer.parseInt(shard[1]),
        Boolean.getBoolean("hostTests"),
        Optional.ofNullable(Integer.getInteger("slice")),
        Boolean.getBoolean("quick"));
  }

  private static Set<String> words(String property) {
    return Arrays.stream(System.getProperty(property, "").split(" ", -1))
        .filter(word -> !word.isEmpty())
        .collect(Collectors.toSet());
  }

  List<Batch> batches(List<LabClass> classes) {
    if (quick) {
      return Batch.byModule(classes.stream().filter(LabClass::isQuick), Batch.Kind.QUICK);
    }
    List<LabClass> chosen = slice(classes).map(Slice::chosen).orElseGet(() -> included(classes));
    List<Batch> batches = new ArrayList<>(Batch.of(chosen));
    if (only.isEmpty() && !hostTests) {
      batches.addAll(
          Batch.byModule(
              classes.stream()
                  .filter(each -> each.isUnitTest() && !each.isQuick() && !chosen.contains(each)),
              Batch.Kind.REST));
    }
    return Batch.divide(batches, shards, hostTests ? 0 : SECONDS_BEFORE_THE_FIRST_SHARD)
        .get(shard - 1);
  }

  Optional<Slice> slice(List<LabClass> classes) {
    return turn.map(number -> Slice.of(included(classes), number));
  }

  private List<LabClass> included(List<LabClass> classes) {
    return classes.stream().filter(this::includes).toList();
  }

  /** The suffix of this run's files, so that a second run keeps those of the first. */
  String suffix() {
    return hostTests ? "-hosts" : "";
  }

  /** A class that is asked for by name runs even if all of it is tagged {@code full}. */
  List<String> excludedTags(Batch batch) {
    List<String> tags = new ArrayList<>();
    if (!full && batch.classes().stream().noneMatch(each -> each.isTagged(SlowRule.LONG))) {
      tags.add(SlowRule.LONG);
    }
    if (without.contains("released")) {
      tags.add("released");
    }
    return tags;
  }

  /** Whether it runs whole in a JVM of its own, or of its lab, unless a slice leaves it out. */
  boolean includes(LabClass each) {
    if (!only.isEmpty()) {
      return only.contains(each.simpleName());
    }
    if ((!full && each.isTagged(SlowRule.LONG))
        || (without.contains("released") && each.isTagged("released"))) {
      return false;
    }
    if (hostTests && !each.testsHosts()) {
      return false;
    }
    if (each.needsLab()) {
      return !without.contains("lab");
    }
    return each.isTagged("rounds")
        || each.isTagged("released")
        || (full && each.hasTestTagged(SlowRule.LONG));
  }
}
