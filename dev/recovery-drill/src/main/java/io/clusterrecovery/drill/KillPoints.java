package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The points at which the recovery of a platform can be killed, from a list beside this class. A
 * point that is there with one source only has that source behind it.
 */
final class KillPoints {
  private KillPoints() {}

  /** {@return the points of a restore from a snapshot} */
  static List<KillPoint> of(ListedPlatform platform) {
    return of(platform, DrillOptions.Source.SNAPSHOT);
  }

  static List<KillPoint> of(ListedPlatform platform, DrillOptions.Source source) {
    String file = "kill-points-" + platform.parts().killPoints(platform.name()) + ".txt";
    try (InputStream in = requireNonNull(KillPoints.class.getResourceAsStream(file), file);
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, UTF_8))) {
      return lines
          .lines()
          .map(line -> line.split(" ", 2))
          .filter(words -> words.length == 1 || words[1].equals(source.option()))
          .map(words -> KillPoint.parse(words[0]))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Points dealt out to as few drills as can be, so that those of one lie far from each other. */
  static List<List<KillPoint>> dealt(List<KillPoint> points, int perDrill) {
    int drills = (points.size() + perDrill - 1) / perDrill;
    return IntStream.rangeClosed(1, drills).mapToObj(i -> shard(points, i, drills)).toList();
  }

  /** Every n-th point, beginning with the i-th. */
  static List<KillPoint> shard(List<KillPoint> points, int i, int n) {
    return IntStream.range(0, points.size())
        .filter(index -> index % n == i - 1)
        .mapToObj(points::get)
        .toList();
  }
}
