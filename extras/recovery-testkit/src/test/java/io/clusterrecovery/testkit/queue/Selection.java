package io.clusterrecovery.testkit.queue;

import static io.clusterrecovery.testkit.queue.LabClass.LONG;
import static io.clusterrecovery.testkit.queue.LabClass.RELEASED;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which test classes a run has. Their names and tags decide, so that a command means the
 * same for each commit.
 *
 * @param without what this machine lacks: {@code lab}, {@code released}
 * @param only simple names of the classes to run; empty for all of the suite
 */
record Selection(Suite suite, Set<String> without, Set<String> only) {
  enum Suite {
    /**
     * The ordinary unit tests: {@code bin/test --quick}, and the first part of {@code bin/test}.
     */
    QUICK,
    /** The second part of {@code bin/test}: all other tests that are not tagged {@code long}. */
    FIXED,
    /** Each class of which those two have left something out: tests, rounds or older releases. */
    LONG,
    /** The SSH and systemd tests, which {@code bin/test --long} repeats on a second host system. */
    HOSTS
  }

  Selection(Suite suite) {
    this(suite, Set.of(), Set.of());
  }

  /** Reads the system properties that {@code bin/test} sets. */
  static Selection ofSystemProperties() {
    return new Selection(
        Suite.valueOf(System.getProperty("suite")), words("without"), words("only"));
  }

  private static Set<String> words(String property) {
    return Arrays.stream(System.getProperty(property, "").split(" ", -1))
        .filter(word -> !word.isEmpty())
        .collect(Collectors.toSet());
  }

  boolean hasLongTests() {
    return suite == Suite.LONG || suite == Suite.HOSTS;
  }

  List<Batch> batches(List<LabClass> classes) {
    List<Batch> batches =
        new ArrayList<>(Batch.of(classes.stream().filter(this::runsWhole).toList()));
    if (only.isEmpty() && !hasLongTests()) {
      boolean quick = suite == Suite.QUICK;
      batches.addAll(
          Batch.byModule(
              classes.stream().filter(each -> each.isUnitTest() && each.isQuick() == quick),
              quick ? Batch.Kind.QUICK : Batch.Kind.REST));
    }
    return batches;
  }

  /** The suffix of this run's files, so that a second run keeps those of the first. */
  String suffix() {
    return switch (suite) {
      case QUICK, FIXED -> "";
      case LONG -> "-long";
      case HOSTS -> "-hosts";
    };
  }

  /** A class that is asked for by name runs even if all of it is tagged {@code long}. */
  List<String> excludedTags(Batch batch) {
    List<String> tags = new ArrayList<>();
    if (!hasLongTests() && !batch.hasClassTagged(LONG)) {
      tags.add(LONG);
    }
    if (without.contains(RELEASED)) {
      tags.add(RELEASED);
    }
    return tags;
  }

  /** Whether it runs with all rounds, in a JVM of its own or of its lab. */
  private boolean runsWhole(LabClass each) {
    if (!only.isEmpty()) {
      return only.contains(each.simpleName());
    }
    if ((without.contains(RELEASED) && each.isTagged(RELEASED))
        || (without.contains("lab") && each.needsLab())) {
      return false;
    }
    return switch (suite) {
      case QUICK -> false;
      case FIXED -> !each.isUnitTest() && !each.isTagged(LONG);
      case LONG -> Stream.of(LONG, RELEASED, "rounds").anyMatch(each::hasTestTagged);
      case HOSTS -> each.testsHosts();
    };
  }
}
