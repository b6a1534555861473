package io.clusterrecovery.chaos;

import io.clusterrecovery.internal.stored.StoredTasks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The outcome of a cluster's recovery, as the client has written it into the cluster's folder.
 *
 * @param recovered whether it is recovered
 * @param stops why it had stopped before, once for each time; a person has started it again then
 */
record Ended(boolean recovered, List<String> stops) {
  static final String BEGUN = "begun";
  static final String FILE = "ended";

  /** {@return whether the client has seen the recovery begin} */
  static boolean isBegun(Path cluster) {
    return Files.exists(cluster.resolve(BEGUN));
  }

  static boolean isThere(Path cluster) {
    return Files.exists(cluster.resolve(FILE));
  }

  static Ended read(Path cluster) {
    try {
      List<String> stops = new ArrayList<>();
      for (int set = 1; Files.exists(cluster.resolve("stopped-" + set)); set++) {
        stops.add(said(cluster.resolve("stopped-" + set)));
      }
      boolean recovered = Files.readString(cluster.resolve(FILE)).startsWith("DONE");
      if (!recovered) {
        stops.add(said(cluster.resolve(FILE)));
      }
      return new Ended(recovered, List.copyOf(stops));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return the tasks with which the recovery's report ends} */
  static List<String> tasks(Path cluster) {
    try {
      return StoredTasks.tasksIn(said(cluster.resolve(FILE)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String said(Path file) throws IOException {
    String text = Files.readString(file);
    return text.substring(text.indexOf('\n') + 1);
  }
}
