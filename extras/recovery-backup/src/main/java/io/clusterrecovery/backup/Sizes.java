package io.clusterrecovery.backup;

import java.time.Duration;

/** Lengths and ages for people. */
final class Sizes {
  private Sizes() {}

  static String words(long bytes) {
    return bytes < 10 << 20
        ? "%s KiB".formatted((bytes + 1023) >> 10)
        : "%s MiB".formatted(bytes >> 20);
  }

  static String words(Duration age) {
    if (age.toHours() >= 72) {
      return age.toDays() + " days";
    }
    return age.toMinutes() >= 120 ? age.toHours() + " hours" : age.toMinutes() + " min";
  }
}
