package io.clusterrecovery.internal.shared.text;

import java.time.Duration;

/** Ages for people. */
public final class Ages {
  private Ages() {}

  public static String words(Duration age) {
    if (age.toHours() >= 72) {
      return age.toDays() + " days";
    }
    return age.toMinutes() >= 120 ? age.toHours() + " hours" : age.toMinutes() + " min";
  }

  /** {@return the same, but in seconds below two minutes} */
  public static String finely(Duration age) {
    return age.toMinutes() < 2 ? Math.max(0, age.toSeconds()) + " s" : words(age);
  }
}
