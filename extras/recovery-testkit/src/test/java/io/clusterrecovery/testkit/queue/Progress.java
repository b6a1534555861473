package io.clusterrecovery.testkit.queue;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** Says of each test class how it ended, in a line of at most 80 columns, and why it failed. */
final class Progress {
  private static final int SHOWN_LINES = 40;

  /** All failures share these lines at the end, so that the last screen of a log names them. */
  private static final int LAST_LINES = 13;

  private final Path root;
  private final int all;
  private final PrintStream screen;
  private final List<ClassTime> times = new ArrayList<>();
  private final Map<String, List<String>> causeByFile = new LinkedHashMap<>();
  private final List<String> failedTests = new ArrayList<>();
  private final List<String> failedClasses = new ArrayList<>();

  Progress(Path root, int all, PrintStream screen) {
    this.root = root;
    this.all = all;
    this.screen = screen;
  }

  synchronized List<ClassTime> times() {
    return List.copyOf(times);
  }

  synchronized boolean allHeld() {
    return causeByFile.isEmpty();
  }

  synchronized void ended(Batch each, boolean held, double seconds, Path output)
      throws IOException {
    times.add(new ClassTime(each.name(), seconds, each.reason()));
    screen.printf(
        Locale.ROOT,
        "%3d/%d  %-6s %4.0f s  %-8s  %s%n",
        times.size(),
        all,
        held ? "ok" : "FAILED",
        seconds,
        each.module().name().replaceFirst("^recovery-", ""),
        each.simpleName()
            + (each.classes().size() > 1 ? ", " + each.classes().size() + " classes" : ""));
    if (!held) {
      String file = root.relativize(output).toString();
      // Whatever a test has printed is shown, also what is no valid UTF-8.
      List<String> lines =
          new String(Files.readAllBytes(output), StandardCharsets.UTF_8).lines().toList();
      lines.stream().filter(Progress::namesFailedTest).forEach(failedTests::add);
      List<String> cause = cause(lines);
      causeByFile.put(file, cause);
      failedClasses.add(each.module().name() + " " + each.simpleName());
      screen.println("  From " + file + ":");
      cause.forEach(line -> screen.println("  | " + line));
    }
  }

  /** {@return the output from the first test that failed; without one, the end of the output} */
  private static List<String> cause(List<String> lines) {
    int first =
        IntStream.range(0, lines.size())
            .filter(line -> namesFailedTest(lines.get(line)))
            .findFirst()
            .orElse(Math.max(0, lines.size() - SHOWN_LINES));
    return lines.stream().skip(first).limit(SHOWN_LINES).toList();
  }

  synchronized void printFailed() {
    if (allHeld()) {
      return;
    }
    // A file's output is shown only from its first failure, which must not hide the others.
    if (failedTests.size() > causeByFile.size()) {
      screen.printf("%n%d tests failed:%n", failedTests.size());
      failedTests.stream()
          .limit(SHOWN_LINES)
          .forEach(
              line -> screen.println("  " + line.replaceAll("^JUnit Jupiter > | :: FAILED$", "")));
    }
    screen.printf("%nTests that failed, with their output:%n");
    int share = Math.max(0, LAST_LINES / causeByFile.size() - 1);
    causeByFile.forEach((file, cause) -> {
      screen.println("  " + file);
      gist(cause, share).forEach(line -> screen.println("  | " + line));
    });
    // The end of a log may be all that somebody sees.
    screen.println("Failed: " + String.join(", ", failedClasses));
  }

  /** Leaves out blank lines, and all stack frames but those of a test class. */
  private static List<String> gist(List<String> cause, int limit) {
    List<String> lines =
        cause.stream()
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .filter(line -> !line.startsWith("at ") || line.matches(".*(IT|Test)\\.java:\\d+\\)"))
            .toList();
    boolean ofATest = !lines.isEmpty() && namesFailedTest(lines.get(0));
    int first = ofATest ? 0 : Math.max(0, lines.size() - limit);
    return lines.stream().skip(first).limit(limit).toList();
  }

  private static boolean namesFailedTest(String line) {
    return line.endsWith(":: FAILED");
  }
}
