package io.clusterrecovery.drill;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the recovery of a drill is to be killed.
 *
 * @param points points of one drill, in turn, or {@code all} by itself; empty for nowhere
 * @param list whether the points are only listed
 * @param shard which part of all points, from 1
 * @param shards of how many
 * @param perDrill at how many points of {@code all} one drill is killed at most
 * @param file what became of each point, added to; or null
 */
record KillOptions(
    List<String> points, boolean list, int shard, int shards, int perDrill, @Nullable Path file) {
  static final KillOptions NOWHERE = new KillOptions(List.of(), false, 1, 1, 1, null);
  private static final String ALL = "all";

  static KillOptions of(DrillArguments given) {
    if (!given.shard.matches("[1-9]\\d{0,3}/[1-9]\\d{0,3}")) {
      throw new IllegalArgumentException("--shard needs I/N, such as 1/4, not " + given.shard);
    }
    int slash = given.shard.indexOf('/');
    int shard = Integer.parseInt(given.shard.substring(0, slash));
    int shards = Integer.parseInt(given.shard.substring(slash + 1));
    if (shard > shards) {
      throw new IllegalArgumentException("there is no part " + shard + " of " + shards);
    }
    if (given.perDrill < 1) {
      throw new IllegalArgumentException(
          "--per-drill needs a number of points, not " + given.perDrill);
    }
    return new KillOptions(
        List.copyOf(given.killAt),
        given.listPoints,
        shard,
        shards,
        given.perDrill,
        given.continued == null ? null : given.continued.toAbsolutePath());
  }

  /** Refuses what does not go together. */
  void requireFitting(@Nullable Path report, boolean keep) {
    boolean all = points.contains(ALL);
    if (all && (report != null || keep)) {
      throw new IllegalArgumentException("--kill-at all has many labs and reports");
    }
    if (all && points.size() > 1) {
      throw new IllegalArgumentException("all points, or these: --kill-at takes one or the other");
    }
    if (!all && (shards > 1 || perDrill > 1 || file != null)) {
      throw new IllegalArgumentException("--shard, --per-drill, --continue need --kill-at all");
    }
  }

  boolean kills() {
    return !points.isEmpty();
  }

  /** The points of each drill, of those that there are. */
  List<List<KillPoint>> of(List<KillPoint> there) {
    if (points.contains(ALL)) {
      return KillPoints.dealt(KillPoints.shard(there, shard, shards), perDrill);
    }
    List<KillPoint> wanted = points.stream().map(KillPoint::parse).toList();
    for (KillPoint point : wanted) {
      if (!there.contains(point)) {
        throw new IllegalArgumentException(
            "there is no point " + point + "; --list-points names them");
      }
    }
    return List.of(wanted);
  }
}
