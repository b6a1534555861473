package io.clusterrecovery.chaos;

import static io.clusterrecovery.drill.OptionValue.number;
import static io.clusterrecovery.drill.OptionValue.value;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The command line of the drill of many clusters.
 *
 * @param programs the folder with etcd's programs
 * @param folder where all files go
 * @param clusters how many clusters of plain processes are recovered
 * @param labs how many labs are recovered besides
 * @param kills how often something is killed
 * @param seed what the moments of the kills, and what is killed, come from
 * @param simulated whether only the sizes are measured, with clusters in memory
 */
record ManyOptions(
    Path programs, Path folder, int clusters, int labs, int kills, long seed, boolean simulated) {
  private static final int MOST_CLUSTERS = 50;
  private static final int MOST_LABS = 5;
  private static final int MOST_SIMULATED = 1_000;
  private static final int MOST_KILLS = 10_000;

  /** The command line, or why it is wrong as an {@link IllegalArgumentException}. */
  static ManyOptions parse(List<String> arguments) {
    Deque<String> left = new ArrayDeque<>(arguments);
    Path programs = Path.of(left.pop());
    Path folder = Path.of(left.pop()).toAbsolutePath();
    String clusters = "";
    int labs = 0;
    int kills = 0;
    long seed = ThreadLocalRandom.current().nextInt(1_000_000);
    boolean simulated = false;
    while (!left.isEmpty()) {
      String option = left.pop();
      switch (option) {
        case "--clusters" -> clusters = value(option, left);
        case "--labs" -> labs = number(option, value(option, left), 0, MOST_LABS);
        case "--kills" -> kills = number(option, value(option, left), 0, MOST_KILLS);
        case "--seed" -> seed = number(option, value(option, left), 0, Integer.MAX_VALUE);
        case "--simulated" -> simulated = true;
        default -> throw new IllegalArgumentException(option + " does not go with --clusters");
      }
    }
    if (simulated && kills + labs > 0) {
      throw new IllegalArgumentException("--kills and --labs do not go with --simulated");
    }
    if (clusters.isEmpty()) {
      throw new IllegalArgumentException("say how many clusters there are: --clusters N");
    }
    int most = simulated ? MOST_SIMULATED : MOST_CLUSTERS;
    return new ManyOptions(
        programs, folder, number("--clusters", clusters, 1, most), labs, kills, seed, simulated);
  }
}
