package io.clusterrecovery.testkit.queue;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Says of each test class how it ended, in a line of at most 80 columns, and why it failed. */
final class Progress {
  private static final int SHOWN_LINES = 40;

  private final Path root;
  private final int all;
  private final PrintStream screen;
  private final List<ClassTime> times = new ArrayList<>();
  private final List<String> failed = new ArrayList<>();

  Progress(Path root, int all, PrintStream screen) {
    this.root = root;
    this.all = all;
    this.screen = screen;
  }

  synchronized List<ClassTime> times() {
    return List.copyOf(times);
  }

  synchronized boolean allHeld() {
    return failed.isEmpty();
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
      failed.add(file);
      printCause(output, file);
    }
  }

  /** Shows the first test that failed; without one, the end of the output. */
  private void printCause(Path output, String file) throws IOException {
    // Whatever a test has printed is shown, also what is no valid UTF-8.
    String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
    List<String> lines = text.lines().toList();
    int first =
        IntStream.range(0, lines.size())
            .filter(line -> lines.get(line).endsWith(":: FAILED"))
            .findFirst()
            .orElse(Math.max(0, lines.size() - SHOWN_LINES));
    screen.println("  From " + file + ":");
    lines.stream().skip(first).limit(SHOWN_LINES).forEach(line -> screen.println("  | " + line));
  }

  synchronized void printFailed() {
    if (!failed.isEmpty()) {
      screen.printf("%nTests that failed, with their output:%n");
      failed.forEach(file -> screen.println("  " + file));
    }
  }
}
