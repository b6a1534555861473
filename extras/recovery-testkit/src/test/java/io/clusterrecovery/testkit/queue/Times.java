package io.clusterrecovery.testkit.queue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Where the times of test classes are written down. */
final class Times {
  private static final Pattern SUITE =
      Pattern.compile("<testsuite [^>]*?\\bname=\"([^\"]+)\"[^>]*?\\btime=\"([0-9.,]+)\"");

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

  static void write(Path file, List<ClassTime> times) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    Files.write(
        file,
        times.stream()
            .map(each -> String.format(Locale.ROOT, "%.1f\t%s", each.seconds(), each.name()))
            .toList());
  }

  /** What surefire reported of the unit tests of a module. */
  static List<ClassTime> ofUnitTests(BuiltModule module) throws IOException {
    Path reports = module.folder().resolve("target/surefire-reports");
    if (!Files.isDirectory(reports)) {
      return List.of();
    }
    List<ClassTime> times = new ArrayList<>();
    try (Stream<Path> files = Files.list(reports)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".xml")).toList()) {
        Matcher suite = SUITE.matcher(Files.readString(file));
        if (suite.find()) {
          String name = suite.group(1);
          double seconds = Double.parseDouble(suite.group(2).replace(",", ""));
          times.add(new ClassTime(name, seconds, Reason.in(module.source(name))));
        }
      }
    }
    return times;
  }
}
