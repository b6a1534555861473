package io.clusterrecovery.drill;

import static io.clusterrecovery.drill.CommandLines.within;

import java.nio.file.Path;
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
public record ManyOptions(
    Path programs, Path folder, int clusters, int labs, int kills, long seed, boolean simulated) {
  private static final int MOST_CLUSTERS = 50;
  private static final int MOST_LABS = 5;
  private static final int MOST_SIMULATED = 1_000;
  private static final int MOST_KILLS = 10_000;

  /** {@return the options, or why they are wrong as an {@link IllegalArgumentException}} */
  public static ManyOptions of(DrillArguments given) {
    if (given.quiet) {
      throw new IllegalArgumentException("--quiet does not go with --clusters");
    }
    if (given.simulated && given.kills + given.labs > 0) {
      throw new IllegalArgumentException("--kills and --labs do not go with --simulated");
    }
    if (given.clusters == null) {
      throw new IllegalArgumentException("say how many clusters there are: --clusters N");
    }
    return new ManyOptions(
        given.etcdPrograms(),
        given.reportFolder(),
        within("--clusters", given.clusters, 1, given.simulated ? MOST_SIMULATED : MOST_CLUSTERS),
        within("--labs", given.labs, 0, MOST_LABS),
        within("--kills", given.kills, 0, MOST_KILLS),
        given.seed == null
            ? ThreadLocalRandom.current().nextInt(1_000_000)
            : within("--seed", given.seed, 0, Integer.MAX_VALUE),
        given.simulated);
  }
}
