package io.clusterrecovery.chaos;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.LeftTasks;
import io.clusterrecovery.drill.LostCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One cluster of the drill, from its loss to the checks after its recovery. */
final class DrilledCluster implements AutoCloseable {
  /** Where a cluster of plain processes has the files of its hosts. */
  static final String HOSTS = "hosts";

  private final String name;
  private final Path folder;
  private final LostCluster cluster;
  private int kills;
  private @Nullable List<Check> checks;
  private List<String> changes = List.of();

  /**
   * Describes one; nothing runs yet.
   *
   * @param folder what is known of it, for all processes
   */
  DrilledCluster(String name, Path folder, LostCluster cluster) {
    this.name = name;
    this.folder = folder;
    this.cluster = cluster;
  }

  String name() {
    return name;
  }

  void lose() {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    cluster.found();
    cluster.loseTwo();
  }

  /** Something was killed just now. It counts if this cluster was being recovered. */
  void killed() {
    if (isUnderWay()) {
      kills++;
    }
  }

  boolean hasBegun() {
    return Ended.isBegun(folder);
  }

  boolean isUnderWay() {
    return hasBegun() && !Ended.isThere(folder);
  }

  /** Checks the cluster if it has just ended, and ends its processes then. */
  void look() {
    if (checks == null && Ended.isThere(folder)) {
      checks = Ended.read(folder).recovered() ? checksWithTasks() : List.of();
      changes = cluster.changes();
      writeChanges();
      cluster.close();
    }
  }

  private List<Check> checksWithTasks() {
    Check tasks = LeftTasks.check(cluster.tasksLeft(), Ended.tasks(folder));
    return Stream.concat(cluster.checks().stream(), Stream.of(tasks)).toList();
  }

  private void writeChanges() {
    try {
      Files.write(folder.resolve("changes"), changes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int kills() {
    return kills;
  }

  /** {@return what has taken effect twice or more often} */
  Set<String> twice() {
    Set<String> once = new HashSet<>();
    return changes.stream()
        .filter(change -> !once.add(change))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  boolean held() {
    return checks != null
        && !checks.isEmpty()
        && checks.stream().allMatch(Check::ok)
        && !changes.isEmpty() // or else the logs were not read
        && twice().isEmpty();
  }

  /** {@return how it has ended, in words} */
  String result() {
    if (checks == null) {
      return "not ended";
    }
    Ended ended = Ended.read(folder);
    String stops = ended.stops().isEmpty() ? "" : ", stopped before: " + codes(ended.stops());
    return checks.stream()
        .filter(check -> !check.ok())
        .findFirst()
        .map(check -> "FAIL " + check.id() + ": " + check.found())
        .orElse((ended.recovered() ? "recovered" : "STOPPED") + stops);
  }

  /** A recovery that stops begins with its code. */
  private static String codes(List<String> stops) {
    return String.join(
        ", ", stops.stream().map(said -> said.replaceAll("(?s)[: ].*", "")).toList());
  }

  /** Deletes what the hosts had: nearly all of it is etcd's data. */
  void clean() {
    Path hosts = folder.resolve(HOSTS);
    if (!Files.exists(hosts)) {
      return; // a lab removes its own
    }
    try (Stream<Path> files = Files.walk(hosts)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    cluster.close();
  }
}
