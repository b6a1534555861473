package io.clusterrecovery.internal.text;

import java.time.Duration;
import java.util.Locale;

public final class Durations {
  private Durations() {}

  public static String words(Duration time) {
    long millis = time.toMillis();
    if (millis < 1_000) {
      return millis + " ms";
    }
    if (millis < 60_000) {
      return "%s.%s s".formatted(millis / 1_000, millis % 1_000 / 100);
    }
    return String.format(Locale.ROOT, "%s min %02d s", time.toMinutes(), time.toSecondsPart());
  }
}
