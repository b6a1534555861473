package io.clusterrecovery.cli;

import io.clusterrecovery.RunHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "report", description = "Show the report of a run. Without a run, list all runs.")
final class ReportCommand implements Callable<Integer> {
  @Mixin Output output = new Output();

  @Parameters(arity = "0..1", paramLabel = "RUN", description = "Its name or its folder.")
  @Nullable String name;

  @Option(
      names = "--bundle",
      paramLabel = "FILE",
      description =
          "Write the run's reports and journal to a new zip archive, for people who help. Stored values are masked.")
  @Nullable Path bundle;

  @Option(
      names = "--details",
      description = "With --json and without a run: give each run's facts as fields.")
  boolean details;

  /** A run in the list of {@code --details}. */
  record Listed(String name, String folder, String state, @Nullable String continueWith) {}

  @Override
  public Integer call() throws Exception {
    if (name == null && bundle != null) {
      throw new IllegalArgumentException(
          "--bundle needs the name of a run. 'recover report' lists all");
    }
    if (name == null) {
      list(StoredRun.all(StoredRun.home()));
      return 0;
    }
    StoredRun run = StoredRun.find(StoredRun.home(), name);
    if (bundle != null) {
      run.bundle(bundle);
      output.print(new Facts().add("file", "written to", bundle.toString()));
      return 0;
    }
    StoredRunReport report = new StoredRunReport(run);
    if (!output.json && report.state().equals(RunHistory.State.NOT_ENDED.name())) {
      report.waysOn().ifPresent(output.out()::println);
    }
    return new Recording(output, new PlanDetail(), false, false)
        .orTasks(
            report.remaining(),
            () -> {
              if (output.json) {
                output.printJson(RunJson.of(report.json(), run, report.next()));
              } else {
                output.out().println(report.text());
              }
              return 0;
            });
  }

  private void list(List<StoredRun> runs) throws IOException {
    if (runs.isEmpty() && !output.json) {
      output.out().println("There are no runs in " + StoredRun.home());
      return;
    }
    if (details && output.json) {
      output.print(new Facts().field("runs", runs.stream().map(ReportCommand::listed).toList()));
      return;
    }
    Facts facts = new Facts();
    for (StoredRun run : runs) {
      facts.add(run.name(), run.name(), new StoredRunReport(run).headline());
    }
    output.print(facts);
    for (StoredRun run : output.json ? List.<StoredRun>of() : runs) {
      new StoredRunReport(run)
          .waysOn()
          .ifPresent(
              ways -> output.out().printf("%nRun %s has not finished.%n%s%n", run.name(), ways));
    }
  }

  private static Listed listed(StoredRun run) {
    StoredRunReport report = new StoredRunReport(run);
    return new Listed(
        run.name(),
        run.folder().toString(),
        report.state(),
        report.next().isEmpty() ? null : report.next());
  }
}
