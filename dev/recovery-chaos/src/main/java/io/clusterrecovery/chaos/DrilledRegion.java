package io.clusterrecovery.chaos;

import io.clusterrecovery.drill.LabCluster;
import io.clusterrecovery.drill.LostCluster;
import io.clusterrecovery.drill.ManyOptions;
import io.clusterrecovery.drill.processes.ProcessCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The clusters of the drill. */
final class DrilledRegion implements AutoCloseable {
  private static final String ROW = "%-12s %-45s %7s %13s";

  private final List<DrilledCluster> clusters;

  DrilledRegion(ManyOptions options) {
    // A lab takes longest, so it begins first.
    this.clusters =
        Stream.concat(
                named("lab-", options.labs(), options, LabCluster::new),
                named(
                    "cluster-",
                    options.clusters(),
                    options,
                    folder ->
                        new ProcessCluster(
                            folder.resolve(DrilledCluster.HOSTS), folder, options.programs())))
            .toList();
  }

  private static Stream<DrilledCluster> named(
      String prefix, int count, ManyOptions options, Function<Path, LostCluster> made) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(i -> prefix + i)
        .map(name -> {
          Path folder = options.folder().resolve(name);
          return new DrilledCluster(name, folder, made.apply(folder));
        });
  }

  List<String> names() {
    return clusters.stream().map(DrilledCluster::name).toList();
  }

  void lose() {
    clusters.forEach(DrilledCluster::lose);
  }

  void killed() {
    clusters.forEach(DrilledCluster::killed);
  }

  void look() {
    clusters.forEach(DrilledCluster::look);
  }

  /** {@return whether one is being recovered} */
  boolean isUnderWay() {
    return clusters.stream().anyMatch(DrilledCluster::isUnderWay);
  }

  /** {@return how many recoveries have begun, those that have ended among them} */
  int begun() {
    return (int) clusters.stream().filter(DrilledCluster::hasBegun).count();
  }

  boolean held() {
    return clusters.stream().allMatch(DrilledCluster::held);
  }

  /** {@return a row for each cluster, and what has taken effect twice} */
  String table() {
    String rows = clusters.stream().map(DrilledRegion::row).collect(Collectors.joining("\n"));
    return ROW.formatted("cluster", "result", "killed", "changed twice") + "\n" + rows;
  }

  private static String row(DrilledCluster cluster) {
    Set<String> twice = cluster.twice();
    String result = cluster.result();
    String row =
        ROW.formatted(
            cluster.name(),
            result.length() <= 45 ? result : result.substring(0, 44) + "…",
            cluster.kills(),
            twice.size());
    if (result.length() > 45) {
      row += "\n  " + result;
    }
    return twice.isEmpty() ? row : row + "\n  twice: " + String.join("; ", twice);
  }

  void clean() {
    clusters.forEach(DrilledCluster::clean);
  }

  @Override
  public void close() {
    clusters.forEach(DrilledCluster::close);
  }
}
