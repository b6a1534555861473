package io.clusterrecovery.ssh.internal;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The limits of a new connection, each from its start.
 *
 * @param answer until the port accepts it
 * @param greeting until an SSH server speaks; this is ssh's ConnectTimeout
 * @param login until the login has ended
 */
public record ConnectLimits(Duration answer, Duration greeting, Duration login) {
  private static final Duration USUAL = Duration.ofSeconds(Defaults.CONNECT_SECONDS);
  private static final Duration LONGEST = Duration.ofMinutes(10);
  private static final Pattern PART = Pattern.compile("(\\d{1,9})([smhdw]?)");
  private static final Map<String, Integer> SECONDS =
      Map.of("m", 60, "h", 3_600, "d", 86_400, "w", 604_800);

  /** The caller's limits come before the configured ConnectTimeout. */
  public static ConnectLimits of(
      Optional<Duration> answer, Optional<Duration> connect, Optional<Duration> configured) {
    Duration greeting = connect.or(() -> configured).orElse(USUAL);
    return new ConnectLimits(
        answer.filter(limit -> limit.compareTo(greeting) < 0).orElse(greeting),
        greeting,
        connect.orElse(Collections.max(List.of(greeting, USUAL))));
  }

  /**
   * {@return a ConnectTimeout such as {@code 1m30s}, unless it is none} See TIME FORMATS in
   * sshd_config(5).
   */
  public static Optional<Duration> parse(String text) {
    long seconds =
        PART.matcher(text.toLowerCase(Locale.ROOT))
            .results()
            .mapToLong(
                part -> Long.parseLong(part.group(1)) * SECONDS.getOrDefault(part.group(2), 1))
            .sum();
    return seconds <= 0
        ? Optional.empty()
        : Optional.of(Duration.ofSeconds(Math.min(seconds, LONGEST.toSeconds())));
  }
}
