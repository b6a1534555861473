package io.clusterrecovery.cli;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Reads paths and times as people type them. */
public final class OptionValues {
  /** Seconds by the names of a unit. */
  private static final Map<String, Long> UNITS =
      Map.of(
          "w|weeks?", 604_800L,
          "d|days?", 86_400L,
          "h|hrs?|hours?", 3_600L,
          "m|mins?|minutes?", 60L,
          "s|secs?|seconds?", 1L);

  private static final Pattern PART = Pattern.compile("\\G(\\d{1,9}(?:\\.\\d{1,9})?)([a-z]+)");

  private OptionValues() {}

  /** Lets a command line read its values in this way, and its paths relative to a folder. */
  static void register(CommandLine line, Path folder) {
    line.registerConverter(Path.class, text -> folder.resolve(path(text)));
    line.registerConverter(Duration.class, OptionValues::duration);
    line.registerConverter(Instant.class, OptionValues::moment);
    line.setCaseInsensitiveEnumValuesAllowed(true);
  }

  /** {@return the path, with the home for a leading {@code ~}} A shell leaves that in --a=~/b. */
  public static Path path(String text) {
    boolean home = text.equals("~") || text.startsWith("~/");
    return home ? Path.of(System.getProperty("user.home"), text.substring(1)) : Path.of(text);
  }

  /**
   * Such as {@code 2027-01-10T09:30:00Z} or {@code 2027-01-10 10:30+01:00}. Without a zone, a
   * person could mean a moment hours after the one that is restored.
   */
  static Instant moment(String text) {
    String time =
        text.strip()
            .toUpperCase(Locale.ROOT)
            .replaceFirst("(?<=^\\d{4}-\\d\\d-\\d\\d) +", "T")
            .replace(" ", "")
            .replace("UTC", "Z")
            .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
    try {
      return OffsetDateTime.parse(time).toInstant();
    } catch (DateTimeParseException e) {
      throw new TypeConversionException(
          "'%s' is no moment with a date and a zone. Write it like 2027-01-10T09:30:00Z or 2027-01-10T10:30+01:00"
              .formatted(text));
    }
  }

  /** Such as {@code 72h}, {@code 1d12h}, {@code 1.5h}, {@code 90min} or {@code PT72H}. */
  static Duration duration(String text) {
    String time = text.replace(" ", "").toLowerCase(Locale.ROOT);
    try {
      return time.startsWith("p") ? Duration.parse(time) : sum(time, text);
    } catch (DateTimeParseException | ArithmeticException e) {
      throw noTime(text);
    }
  }

  private static Duration sum(String time, String text) {
    BigDecimal seconds = BigDecimal.ZERO;
    int end = 0;
    for (Matcher part = PART.matcher(time); part.find(); end = part.end()) {
      long unit =
          UNITS.entrySet().stream()
              .filter(each -> part.group(2).matches(each.getKey()))
              .findFirst()
              .orElseThrow(() -> noTime(text))
              .getValue();
      seconds = seconds.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
    }
    if (end == 0 || end < time.length()) {
      throw noTime(text);
    }
    return Duration.ofMillis(seconds.movePointRight(3).toBigInteger().longValueExact());
  }

  private static TypeConversionException noTime(String text) {
    return new TypeConversionException("'%s' is no time. Write it like 72h or 3d".formatted(text));
  }
}
