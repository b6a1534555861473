package io.clusterrecovery.drill;

import io.clusterrecovery.drill.outages.TotalLoss;
import io.clusterrecovery.drill.outages.TotalLossDrill;
import java.io.PrintStream;
import java.util.List;

/**
 * The command line of {@code bin/drill --lose all}.
 *
 * @param killAt where the recovery is killed, all in one lab
 */
record TotalLossOptions(TotalLoss platform, List<String> killAt) {
  private static final List<String> TAKEN =
      List.of(
          "--lose",
          "--platform",
          "--objects",
          "--kill-at",
          "--list-points",
          "--report",
          "--download");

  /** {@return the options, or why they are wrong as an {@link IllegalArgumentException}} */
  static TotalLossOptions of(DrillArguments typed, List<String> given) {
    if (!"all".equals(typed.lose) || !TAKEN.containsAll(given)) {
      throw new IllegalArgumentException(
          "--lose takes the value all, and only "
              + String.join(", ", TAKEN.subList(1, TAKEN.size())));
    }
    TotalLoss platform =
        typed
            .listedPlatform()
            .parts()
            .totalLoss()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "--lose all needs --platform "
                        + DrillPlatforms.names(parts -> parts.totalLoss().isPresent())));
    List<String> points =
        platform.killPoints().stream()
            .filter(point -> typed.killAt.contains("all") || typed.killAt.contains(point))
            .toList();
    if (points.size() < typed.killAt.size()) {
      throw new IllegalArgumentException(
          "--kill-at needs all, or points that --list-points prints");
    }
    return new TotalLossOptions(platform, points);
  }

  /** Runs the drill, or lists its points. */
  Exit run(DrillArguments typed, PrintStream out) {
    if (typed.listPoints) {
      platform.killPoints().forEach(out::println);
      return Exit.HELD;
    }
    return TotalLossDrill.run(platform, typed.objects, killAt, typed.reportFolder(), out)
        ? Exit.HELD
        : Exit.CHECK_FAILED;
  }
}
