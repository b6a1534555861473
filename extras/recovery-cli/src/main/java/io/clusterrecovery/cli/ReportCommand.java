package io.clusterrecovery.cli;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "report", description = "Show the report of a run. Without a run, list all runs.")
final class ReportCommand implements Callable<Integer> {
  @Mixin Output output = new Output();

  @Parameters(arity = "0..1", paramLabel = "RUN", description = "Its name or its folder.")
  @Nullable String name;

  @Override
  public Integer call() throws Exception {
    if (name == null) {
      list(StoredRun.all(StoredRun.home()));
      return 0;
    }
    StoredRunReport report = new StoredRunReport(StoredRun.find(StoredRun.home(), name));
    return new Recording(output, false)
        .orTasks(
            report.remaining(),
            () -> {
              output.out().println(output.json ? report.json() : report.text());
              return 0;
            });
  }

  private void list(List<StoredRun> runs) throws IOException {
    if (runs.isEmpty() && !output.json) {
      output.out().println("There are no runs in " + StoredRun.home());
      return;
    }
    Facts facts = new Facts();
    for (StoredRun run : runs) {
      facts.add(run.name(), run.name(), new StoredRunReport(run).headline());
    }
    output.print(facts);
  }
}
