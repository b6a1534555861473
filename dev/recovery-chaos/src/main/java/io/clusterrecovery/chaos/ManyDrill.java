package io.clusterrecovery.chaos;

import io.clusterrecovery.Clock;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.bench.PartMissingException;
import io.clusterrecovery.drill.DrillArguments;
import io.clusterrecovery.drill.Exit;
import io.clusterrecovery.drill.ManyOptions;
import io.clusterrecovery.examples.LibraryLogs;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * The drill of a region that fails: many clusters are recovered on Temporal, while its server, its
 * workers and its client are killed at random. {@code bin/drill --clusters} starts it.
 */
public final class ManyDrill {
  private static final Duration LOOK = Duration.ofMillis(100);
  private static final int MOST_MILLIS_BETWEEN_KILLS = 10_000;
  private static final int MOST_MILLIS_AT_LAST = 4_000;
  private static final Duration FOR_EACH_CLUSTER = Duration.ofMinutes(10);

  private final DrilledRegion region;
  private final List<Part> parts;
  private final Part client;
  private final PrintStream out;

  private ManyDrill(DrilledRegion region, TemporalServer server, Path folder, PrintStream out) {
    this.region = region;
    this.out = out;
    List<String> known = List.of(server.address(), folder.toString());
    this.client =
        Part.java(
            "client",
            DrillClient.class,
            Stream.concat(known.stream(), region.names().stream()).toList(),
            folder);
    this.parts =
        List.of(
            server.process(),
            client,
            Part.java("worker-1", DrillWorker.class, known, folder),
            Part.java("worker-2", DrillWorker.class, known, folder));
  }

  /** Runs the drill; see {@link ManyOptions}. */
  public static void main(String[] arguments) {
    LibraryLogs.onlyWarnings();
    System.exit(run(List.of(arguments), System.out).status());
  }

  static Exit run(List<String> arguments, PrintStream out) {
    try {
      ManyOptions options = ManyOptions.of(DrillArguments.parse(arguments));
      Files.createDirectories(options.folder());
      if (options.simulated()) {
        out.println(SimulatedRegion.recover(options.clusters(), options.folder()));
        return Exit.HELD;
      }
      return recover(options, out);
    } catch (IllegalArgumentException e) {
      out.println("drill: " + e.getMessage());
      return Exit.USAGE;
    } catch (PartMissingException e) {
      out.println("drill: " + e.getMessage());
      return Exit.PART_MISSING;
    } catch (IOException | RuntimeException e) {
      out.println("drill: " + FailureText.of(e));
      return Exit.FAILED;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Exit.FAILED;
    }
  }

  private static Exit recover(ManyOptions options, PrintStream out) throws InterruptedException {
    out.println("seed " + options.seed() + ", files in " + options.folder());
    try (TemporalServer server = TemporalServer.in(options.folder());
        DrilledRegion region = new DrilledRegion(options)) {
      ManyDrill drill = new ManyDrill(region, server, options.folder(), out);
      Runtime.getRuntime().addShutdownHook(new Thread(region::close, "end the clusters"));
      try {
        out.println(
            "founding %d clusters, which lose two masters each"
                .formatted(drill.region.names().size()));
        region.lose();
        drill.killAndWait(options.kills(), new Random(options.seed()));
      } finally {
        drill.end();
      }
      out.println(region.table());
      if (!region.held()) {
        return Exit.CHECK_FAILED;
      }
      region.clean(); // the files of a drill that failed are there to be read
      return Exit.HELD;
    }
  }

  /**
   * Returns when the client has seen the end of each cluster. Each cluster gets its share of the
   * kills, so they wait for slow recoveries; while the last ones run, they come faster.
   */
  private void killAndWait(int kills, Random random) throws InterruptedException {
    Clock clock = Clock.system();
    int clusters = region.names().size();
    Duration limit = FOR_EACH_CLUSTER.multipliedBy(clusters);
    Duration end = clock.elapsed().plus(limit);
    Duration next = clock.elapsed();
    int killed = 0;
    parts.forEach(Part::start);
    while (!client.hasSucceeded()) {
      if (clock.elapsed().compareTo(end) > 0) {
        throw new IllegalStateException("the clusters were not recovered within " + limit);
      }
      int begun = region.begun();
      int most = kills * begun / clusters;
      if (killed < most && region.isUnderWay() && clock.elapsed().compareTo(next) > 0) {
        Part part = parts.get(random.nextInt(parts.size()));
        part.kill();
        region.killed();
        killed++;
        out.println("%3d killed the %s".formatted(killed, part));
        int millis = begun == clusters ? MOST_MILLIS_AT_LAST : MOST_MILLIS_BETWEEN_KILLS;
        next = clock.elapsed().plusMillis(random.nextInt(millis));
      }
      parts.forEach(Part::start);
      region.look();
      clock.pause(LOOK);
    }
    region.look();
    if (killed < kills) {
      throw new IllegalStateException(
          "all clusters had ended after %d of %d kills".formatted(killed, kills));
    }
    out.println("%d kills".formatted(killed));
  }

  private void end() {
    parts.forEach(Part::end);
    region.close();
  }
}
