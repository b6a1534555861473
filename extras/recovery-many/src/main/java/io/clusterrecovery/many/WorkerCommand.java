package io.clusterrecovery.many;

import io.clusterrecovery.cli.OptionValues;
import io.clusterrecovery.temporal.RecoveryWorker;
import io.clusterrecovery.temporal.internal.command.Arguments;
import io.clusterrecovery.temporal.internal.command.Screen;
import io.clusterrecovery.temporal.internal.command.ServerOptions;
import io.clusterrecovery.temporal.internal.command.UsageException;
import io.grpc.StatusRuntimeException;
import io.temporal.worker.WorkerFactory;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Starts a worker over site files. Checks the files, the journal and Temporal before. */
final class WorkerCommand {
  private static final String USAGE =
      """
      usage: bin/many worker --sites DIR [--journal URL] [OPTIONS]

      Recovers the clusters of the sets that people start, until it is ended. Run at
      least two workers with the same files, on machines that reach all hosts.

        --sites DIR             has a site file for each cluster: NAME.yaml
        --journal URL           keep the journals in this PostgreSQL database, such
                                as jdbc:postgresql://HOST/DATABASE?user=NAME. The
                                password comes from PGPASSWORD or ~/.pgpass.
                                Without it, no other worker can continue a recovery
        --ssh-config FILE       the SSH configuration, in place of yours
        --queue NAME            the task queue; 'recoveries' by default
        --json                  print the start, or its failure, as JSON

      """
          + ServerOptions.USAGE
          + """

          exit status: 2 wrong usage, 5 Temporal or the database does not answer
          """;

  private static final Set<String> OPTIONS =
      Set.of("--sites", "--journal", "--ssh-config", "--queue", "--json");

  private WorkerCommand() {}

  /**
   * {@return 0 if the worker runs, in threads that keep the process alive; else the exit status}
   */
  static int start(List<String> typed, Map<String, String> environment, PrintStream out) {
    if (typed.contains("--help")) {
      out.print(USAGE);
      return 0;
    }
    Screen screen = new Screen(out, typed.contains("--json"));
    Arguments arguments;
    try {
      arguments = Arguments.parse(typed, OPTIONS);
    } catch (UsageException e) {
      return screen.printUsage(USAGE, String.valueOf(e.getMessage()));
    }
    if (!arguments.words().equals(List.of("worker")) || !arguments.has("--sites")) {
      return screen.printUsage(USAGE, "worker takes --sites DIR, and no further word");
    }
    ServerOptions server = new ServerOptions(arguments, environment);
    try {
      start(arguments, Journals.at(arguments.value("--journal"), environment), server, screen);
      return 0;
    } catch (UsageException e) {
      return screen.printFailure(Screen.Failure.USAGE, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return screen.printFailure(Screen.Failure.FAILED, String.valueOf(e.getMessage()));
    } catch (StatusRuntimeException e) {
      return screen.printFailure(Screen.Failure.FAILED, server.explain(e));
    }
  }

  private static void start(
      Arguments arguments, Journals journals, ServerOptions server, Screen screen)
      throws IOException {
    SiteFolder sites =
        new SiteFolder(
            OptionValues.path(arguments.value("--sites").orElseThrow()).toAbsolutePath(),
            arguments.value("--ssh-config").map(OptionValues::path),
            journals);
    List<String> clusters = sites.names();
    List<String> warnings = new ArrayList<>(sites.problems());
    journals.prepare();
    journals.warning().ifPresent(warnings::add);
    WorkerFactory workers = WorkerFactory.newInstance(server.connect());
    RecoveryWorker.register(workers.newWorker(arguments.queue()), sites);
    workers.start();
    screen.printWorker(arguments.queue(), server.toString(), clusters, warnings);
  }
}
