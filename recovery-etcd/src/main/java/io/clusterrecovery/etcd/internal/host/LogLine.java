package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.internal.shared.text.LogQuotes;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One line of a component's log.
 *
 * @param at by the host's clock
 */
public record LogLine(Instant at, String text) {
  /** The journal's {@code short-unix}, or the format of the kubelet's files. */
  private static final Pattern STAMPED =
      Pattern.compile("(?:(\\d{1,12})\\.\\d+ \\S+ \\S+:|(\\d{4}-\\S+) std(?:out|err) [FP]) (.*)");

  /** The headers of klog (Kubernetes) and of logrus (containerd, CRI-O). */
  private static final Pattern HEADER =
      Pattern.compile("^[IWEF]\\d{4} [\\d:.]+ +\\d+ \\S+] |^time=\"[^\"]*\" level=\\w+ msg=");

  private static final Pattern JSON_FIELD =
      Pattern.compile("\"([\\w-]+)\":\"((?:[^\"\\\\]++|\\\\.)*+)");
  private static final Set<String> SENTENCE = Set.of("msg", "error", "err");
  private static final Set<String> ROUTINE =
      Set.of("level", "ts", "caller", "logger", "stacktrace");

  /** {@return the lines that have a time} */
  public static List<LogLine> parse(List<String> printed) {
    return printed.stream().flatMap(LogLine::parseOne).toList();
  }

  private static Stream<LogLine> parseOne(String printed) {
    Matcher stamped = STAMPED.matcher(printed);
    if (!stamped.matches()) {
      return Stream.empty();
    }
    try {
      Instant at =
          stamped.group(1) == null
              ? OffsetDateTime.parse(stamped.group(2)).toInstant()
              : Instant.ofEpochSecond(Long.parseLong(stamped.group(1)));
      return Stream.of(new LogLine(at, stamped.group(3)));
    } catch (DateTimeParseException e) {
      return Stream.empty();
    }
  }

  /** {@return the line without its header, fit to be quoted} */
  public String message() {
    String message =
        text.startsWith("{") && text.contains("\"msg\":\"")
            ? ofJson()
            : HEADER.matcher(text).replaceFirst("");
    return LogQuotes.clean(message.replaceAll("\\\\+\"", "'"));
  }

  private String ofJson() {
    StringJoiner sentence = new StringJoiner(": ");
    StringJoiner fields = new StringJoiner(", ", " (", ")").setEmptyValue("");
    Matcher field = JSON_FIELD.matcher(text);
    while (field.find()) {
      if (SENTENCE.contains(field.group(1))) {
        sentence.add(field.group(2));
      } else if (!ROUTINE.contains(field.group(1)) && !field.group(2).isEmpty()) {
        fields.add(field.group(1) + "=" + field.group(2));
      }
    }
    return sentence + fields.toString();
  }

  @Override
  public String toString() {
    return message();
  }
}
