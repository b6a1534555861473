package io.clusterrecovery.testkit.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.io.PrintStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * The classes of one CI run: those with the tag {@code core}, and one slice of the others. A
 * class's slice depends only on its name, so it keeps its turn when other classes come or go.
 *
 * @param number from 0 to {@code COUNT - 1}
 */
record Slice(int number, List<LabClass> chosen, List<LabClass> leftOut) {
  static final String CORE = "core";

  /** A prime, so that each slice meets each of the older releases, which take turns too. */
  static final int COUNT = 19;

  /** Spreads the long classes evenly, which a checksum does not. */
  static final String PINS = ".ci/slices.properties";

  /** Consecutive turns give consecutive slices. Classes that share a lab stay together. */
  static Slice of(List<LabClass> classes, int turn) {
    Properties pins = readPins();
    int number = turn % COUNT;
    List<LabClass> chosen =
        classes.stream()
            .filter(each -> each.isTagged(CORE) || numberOf(keyOf(each), pins) == number)
            .toList();
    return new Slice(
        number, chosen, classes.stream().filter(each -> !chosen.contains(each)).toList());
  }

  static String keyOf(LabClass each) {
    return each.module().name() + "/" + each.sharedLab().orElse(each.simpleName());
  }

  private static long numberOf(String key, Properties pins) {
    if (pins.containsKey(key)) {
      return Long.parseLong(pins.getProperty(key).strip());
    }
    CRC32 checksum = new CRC32();
    checksum.update(key.getBytes(UTF_8));
    return checksum.getValue() % COUNT;
  }

  static Properties readPins() {
    try (Reader text = Files.newBufferedReader(Checkout.file(PINS))) {
      Properties pins = new Properties();
      pins.load(text);
      return pins;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void printLeftOut(PrintStream screen) {
    screen.printf(
        "%nThis run had the core and slice %d (of 0 to %d). It left out %d classes:%n",
        number, COUNT - 1, leftOut.size());
    leftOut.stream()
        .collect(
            Collectors.groupingBy(
                each -> each.module().name(),
                TreeMap::new,
                Collectors.mapping(LabClass::simpleName, Collectors.joining(" "))))
        .forEach((module, names) -> screen.printf("  %s: %s%n", module, names));
    if (leftOut.stream().anyMatch(LabClass::isUnitTest)) {
      screen.println("The unit tests among them run with fewer rounds, in --quick or in the rest.");
    }
  }
}
