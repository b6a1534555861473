package io.clusterrecovery.etcd.internal.components;

import io.clusterrecovery.etcd.internal.host.LogLine;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Chooses the line of a log that is worth quoting. */
final class LogErrors {
  /**
   * The last words of Go, its flag parsers, klog, zap, logrus, containerd, and capnslog in etcd
   * before 3.5.
   */
  private static final Pattern FATAL =
      Pattern.compile(
          "^(Error|error|panic|fatal error|containerd): |^F\\d{4} |command failed|\"level\":\"(panic|fatal)\"|level=fatal"
              + "|^flag (provided|needs)|^invalid (boolean )?value|failed to verify flags| C \\| |error verifying flags");

  private static final Pattern ERROR =
      Pattern.compile("^E\\d{4} |\"level\":\"error\"|level=error| E \\| ");

  /** A healthy API server also warns of the connections that it has canceled itself. */
  private static final Pattern WARNING =
      Pattern.compile("^W\\d{4} (?!.*canceled)|\"level\":\"warn\"|level=warn| W \\| ");

  /** client-go's reflector tries again within a minute (tools/cache/reflector.go). */
  private static final Pattern NO_NODES = Pattern.compile("(?i)failed to list \\*v1\\.(Node|Pod):");

  /** The lines of Go's stack traces (runtime/traceback.go). */
  private static final Pattern STACK =
      Pattern.compile(
          "^(goroutine \\d|created by |\\s|\\S+\\(.*\\)$|\\S+\\.(go|s):\\d+|\\w{2,6} +0x)");

  private LogErrors() {}

  /** {@return whether a component has failed to list Nodes or Pods in the last minute} */
  static boolean missesApi(List<LogLine> lines, Instant now) {
    return !matching(between(lines, now.minusSeconds(60), Instant.MAX), NO_NODES).isEmpty();
  }

  static Optional<LogLine> fatal(List<LogLine> lines) {
    return last(matching(lines, FATAL));
  }

  /** {@return the line that best tells why a run has ended} */
  static Optional<LogLine> lastWords(List<LogLine> lines) {
    return fatal(lines)
        .or(() -> last(matching(lines, ERROR)))
        .or(() -> last(lines.stream().filter(line -> !STACK.matcher(line.text()).find()).toList()));
  }

  /** {@return the newest line of the most repeated error; or of a warning, if that is repeated} */
  static Optional<LogLine> mostRepeated(List<LogLine> lines) {
    return mostRepeated(matching(lines, ERROR), 1)
        .or(() -> mostRepeated(matching(lines, WARNING), 3));
  }

  /** Lines that differ only in numbers are the same error. */
  private static Optional<LogLine> mostRepeated(List<LogLine> lines, int least) {
    return lines.stream()
        .collect(
            Collectors.groupingBy(
                line -> line.text().replaceAll("\\d+", ""),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .filter(same -> same.size() >= least)
        .reduce((earlier, later) -> later.size() >= earlier.size() ? later : earlier)
        .flatMap(LogErrors::last);
  }

  static List<LogLine> matching(List<LogLine> lines, Pattern pattern) {
    return lines.stream().filter(line -> pattern.matcher(line.text()).find()).toList();
  }

  static List<LogLine> between(List<LogLine> lines, Instant from, Instant until) {
    return lines.stream()
        .filter(line -> !line.at().isBefore(from) && !line.at().isAfter(until))
        .toList();
  }

  static <T> Optional<T> last(List<T> all) {
    return all.stream().reduce((earlier, later) -> later);
  }
}
