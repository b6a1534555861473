package io.clusterrecovery.many;

import io.clusterrecovery.aws.AwsHttp;
import io.clusterrecovery.cli.prompt.LibraryLogs;
import io.clusterrecovery.temporal.internal.command.ManyCommand;
import java.util.List;
import java.util.Map;

/** The entry of {@code bin/many}: a worker, or else {@link ManyCommand}. */
final class Many {
  /** A worker's log has the steps of each cluster, and says when Temporal is out of reach. */
  private static final Map<String, String> WORKER_LOG =
      Map.of(
          "showDateTime", "true",
          "dateTimeFormat", "yyyy-MM-dd'T'HH:mm:ssXXX",
          "showShortLogName", "true",
          "log.cluster", "info",
          "log.io.temporal.internal.worker", "warn");

  private Many() {}

  public static void main(String[] arguments) {
    LibraryLogs.onlyWarnings();
    AwsHttp.installAsDefault();
    List<String> typed = List.of(arguments);
    if (!isWorker(typed)) {
      ManyCommand.main(arguments);
      return;
    }
    WORKER_LOG.forEach(
        (key, value) -> System.getProperties().putIfAbsent("org.slf4j.simpleLogger." + key, value));
    int status = WorkerCommand.start(typed, System.getenv(), System.out);
    if (status != 0) {
      System.exit(status);
    }
  }

  /** A set may be named "worker" too. */
  static boolean isWorker(List<String> typed) {
    return typed.contains("worker")
        && (typed.stream().anyMatch(word -> word.startsWith("--sites"))
            || List.of("worker", "--help", "--json").containsAll(typed));
  }
}
