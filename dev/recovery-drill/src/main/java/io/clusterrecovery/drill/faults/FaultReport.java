package io.clusterrecovery.drill.faults;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Prints and saves each result as it comes, and sums them up. */
final class FaultReport {
  private static final String RESULTS = "results.tsv";

  private final Path folder;
  private final PrintStream out;
  private final List<Verdict> verdicts = new ArrayList<>();
  private int healthyRuns;
  private int falseAlarms;

  FaultReport(Path folder, PrintStream out) {
    if (Files.exists(folder.resolve(RESULTS))) {
      throw new IllegalArgumentException(folder + " holds a report already; name another folder");
    }
    this.folder = folder;
    this.out = out;
  }

  /** {@return the ids of the faults in the report of an earlier drill} */
  static List<String> triedIn(Path folder) {
    try {
      return Files.readAllLines(folder.resolve(RESULTS)).stream()
          .map(line -> line.split("\t", -1)[0].strip())
          .toList();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "--except needs a folder with a readable %s: %s".formatted(RESULTS, folder), e);
    }
  }

  void saveCatalog(List<? extends GeneratedFault> catalog) throws IOException {
    Path file =
        Files.write(
            folder.resolve("catalog.txt"), catalog.stream().map(GeneratedFault::id).toList());
    out.printf("The lab has %d faults: %s%n", catalog.size(), file);
  }

  void addHealthy(Screen screen) throws IOException {
    healthyRuns++;
    Path file =
        Files.writeString(folder.resolve("healthy-%02d.txt".formatted(healthyRuns)), screen.text());
    if (screen.status() != 0) {
      falseAlarms++;
      out.println("FALSE ALARM: " + file);
    }
  }

  /** Adds a result. The details go into a file of their own. */
  void add(String id, Verdict verdict, Duration taken, String details) throws IOException {
    verdicts.add(verdict);
    String file = "%03d.txt".formatted(verdicts.size());
    Files.writeString(
        folder.resolve(file), "fault: %s\nverdict: %s\n%s".formatted(id, verdict.label(), details));
    Files.writeString(
        folder.resolve(RESULTS),
        String.join("\t", id, verdict.label(), file) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
    out.printf("%s  %-18s %3d s  %s%n", file, verdict.label(), taken.toSeconds(), id);
  }

  int tried() {
    return verdicts.size();
  }

  long harmful() {
    return verdicts.stream().filter(Verdict::isHarmful).count();
  }

  /**
   * {@return whether so many in ten harmful faults are named, and no result is dangerous or lost}
   */
  boolean meetsGoal(int namedInTen) {
    return falseAlarms == 0
        && count(Verdict.NAMED) * 10L >= harmful() * namedInTen
        && Collections.disjoint(
            verdicts, List.of(Verdict.CALLED_HEALTHY, Verdict.LOSES_DATA, Verdict.NOT_JUDGED));
  }

  void printSummary() {
    out.printf("%n%d of %d harmful faults are named.%n", count(Verdict.NAMED), harmful());
    for (Verdict verdict : Verdict.values()) {
      out.printf("%5d %s%n", count(verdict), verdict.label().toLowerCase(Locale.ROOT));
    }
    if (healthyRuns > 0) {
      out.printf("%5d false alarms in %d diagnoses of the healthy lab%n", falseAlarms, healthyRuns);
    }
    out.println("The screens are in " + folder);
  }

  private int count(Verdict verdict) {
    return Collections.frequency(verdicts, verdict);
  }
}
