package io.clusterrecovery.internal.text;

import io.clusterrecovery.TimeShare;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The systems' shares of a run's time, as one text. Timelines hold the text, so its form never
 * changes.
 */
public final class TimeText {
  private static final String BEGIN = "time taken by: ";
  private static final String MILLIS = " ms";

  private TimeText() {}

  public static String of(List<TimeShare> shares) {
    return shares.stream()
        .map(share -> share.system().replace(',', ' ') + " " + share.millis() + MILLIS)
        .collect(Collectors.joining(", ", BEGIN, ""));
  }

  public static boolean isOne(String text) {
    return text.startsWith(BEGIN) && text.endsWith(MILLIS);
  }

  /** Reads a text that {@link #isOne is one}. */
  public static List<TimeShare> read(String text) {
    return Arrays.stream(text.substring(BEGIN.length()).split(", ", -1))
        .map(share -> share.substring(0, share.length() - MILLIS.length()))
        .map(
            share -> {
              int end = share.lastIndexOf(' ');
              return new TimeShare(
                  share.substring(0, end), Long.parseLong(share.substring(end + 1)));
            })
        .toList();
  }

  /** {@return the shares for people} */
  public static String words(List<TimeShare> shares) {
    return shares.stream()
        .map(s -> s.system() + " " + Durations.words(Duration.ofMillis(s.millis())))
        .collect(Collectors.joining(", "));
  }
}
