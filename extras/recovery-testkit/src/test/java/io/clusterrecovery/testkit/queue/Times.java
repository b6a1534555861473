package io.clusterrecovery.testkit.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where the times of test classes are written down. */
final class Times {
  private static final Pattern CASE =
      Pattern.compile(" classname=\"([^\"$]+)[^\"]*\" time=\"([0-9.,]+)\"");

  private Times() {}

  /** Reads what {@link #write} wrote; nothing where there is no such file, or another's. */
  static Map<String, Double> read(Path file) throws IOException {
    Map<String, Double> times = new HashMap<>();
    if (Files.exists(file)) {
      for (String line : Files.readAllLines(file)) {
        Matcher parts = Pattern.compile("([0-9.]+)\t(\\S+)").matcher(line);
        if (parts.matches()) {
          times.put(parts.group(2), Double.valueOf(parts.group(1)));
        }
      }
    }
    return times;
  }

  /** Keeps the times of what this run did not have. */
  static void write(Path file, List<ClassTime> times) throws IOException {
    Map<String, Double> all = read(file);
    times.forEach(each -> all.put(each.name(), each.seconds()));
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.write(
        file,
        all.entrySet().stream()
            .map(each -> String.format(Locale.ROOT, "%.1f\t%s", each.getValue(), each.getKey()))
            .toList());
  }

  /** Where JUnit reports on a batch of unit tests. */
  static Path reportOf(Batch batch) {
    return batch
        .module()
        .folder()
        .resolve("target/lab-tests/" + batch.simpleName() + "/TEST-junit-jupiter.xml");
  }

  /** The time of each class in a batch of unit tests; 0 if its JVM has left no report. */
  static List<ClassTime> ofUnitTests(Batch batch) throws IOException {
    Map<String, Double> seconds = new HashMap<>();
    if (Files.exists(reportOf(batch))) {
      Matcher test = CASE.matcher(Files.readString(reportOf(batch)));
      while (test.find()) {
        seconds.merge(test.group(1), Double.valueOf(test.group(2).replace(",", "")), Double::sum);
      }
    }
    return batch.classes().stream()
        .map(each ->
            new ClassTime(
                each.name(), seconds.getOrDefault(each.name(), 0.0), Reason.in(each.source())))
        .toList();
  }
}
