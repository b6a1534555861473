package io.clusterrecovery.drill.processes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.DrillArguments;
import io.clusterrecovery.drill.DrillReport;
import io.clusterrecovery.drill.Exit;
import io.clusterrecovery.drill.LastingLines;
import io.clusterrecovery.drill.LeftTasks;
import io.clusterrecovery.examples.LibraryLogs;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The drill without a lab: three etcds as processes of this user, of which two get lost. {@code
 * bin/drill} starts it.
 */
public final class ProcessDrill {
  private static final String WHAT_IS_LEFT_OUT =
      """
      This drill needs no root. It runs three real etcds as processes of this user,
      and a simulated AWS. It has no hosts, no SSH, no certificates and no Kubernetes.
      """;

  private static final Duration DEADLINE = Duration.ofMinutes(10);

  private final PrintStream out;
  private final PrintStream told;
  private final ProcessCluster cluster;
  private final Path folder;
  private final boolean details;

  private ProcessDrill(
      PrintStream out, PrintStream told, ProcessCluster cluster, Path folder, boolean details) {
    this.details = details;
    this.out = out;
    this.told = told;
    this.cluster = cluster;
    this.folder = folder;
  }

  /** Runs the drill; see {@code bin/drill --help}. */
  public static void main(String[] words) throws IOException {
    LibraryLogs.onlyWarnings();
    DrillArguments arguments = DrillArguments.parse(List.of(words));
    Path reports = Files.createDirectories(arguments.reportFolder());
    System.exit(
        run(arguments.etcdPrograms(), reports, System.out, arguments.quiet(), arguments.details())
            .status());
  }

  /** Runs the drill. Nothing of it is left but the folder with the reports. */
  static Exit run(Path programs, Path folder, PrintStream screen, boolean quiet, boolean details) {
    PrintStream out = LastingLines.unlessTerminal(screen);
    PrintStream told = quiet ? new PrintStream(OutputStream.nullOutputStream(), false, UTF_8) : out;
    boolean root = System.getProperty("user.name").equals("root");
    told.println(WHAT_IS_LEFT_OUT + (root ? "" : "Run bin/drill as root to see these too.\n"));
    Path data = temporary();
    ProcessCluster cluster = new ProcessCluster(data, folder, programs);
    Thread ending = new Thread(cluster::close, "end etcd");
    Runtime.getRuntime().addShutdownHook(ending); // Ctrl-C leaves nothing either
    try {
      return new ProcessDrill(out, told, cluster, folder, details || quiet).recover();
    } catch (RuntimeException e) {
      out.println("drill: " + FailureText.of(e));
      return Exit.FAILED;
    } finally {
      cluster.close();
      delete(data);
    }
  }

  private Exit recover() {
    told.println("starting three etcds and AWS");
    cluster.found();
    told.println("master-1 and master-2 get lost");
    cluster.loseTwo();
    try (ProcessSite site = cluster.site()) {
      ConsoleProgress progress =
          details ? ConsoleProgress.to(told) : ConsoleProgress.terminal(told);
      Runbook book =
          site.runbook()
              .journal(folder.resolve("journal"))
              .listener(progress)
              .deadline(DEADLINE)
              .build();
      RunbookPlan plan = book.plan();
      told.println("\n" + (details ? plan.toString() : plan.summary()) + "\n");
      progress.skipWarningsOf(plan);
      return reported(book.run(plan));
    }
  }

  private Exit reported(Report run) {
    Exit recovered = Exit.of(run.outcome());
    List<Check> found = new ArrayList<>();
    if (recovered == Exit.HELD) {
      found.addAll(cluster.checks());
      found.add(LeftTasks.check(cluster.tasksLeft(), run.remaining()));
    }
    DrillReport report =
        new DrillReport("processes", Map.of("java", Runtime.version().toString()), run, found);
    report.write(folder.resolve("report.json"));
    report.writePage(folder.resolve("report.html"));
    out.println();
    out.println(details ? report.toString() : report.summary());
    out.println("report: " + folder.resolve("report.html"));
    return recovered == Exit.HELD && !report.held() ? Exit.CHECK_FAILED : recovered;
  }

  private static Path temporary() {
    try {
      return Files.createTempDirectory("cluster-recovery-drill");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void delete(Path folder) {
    try (var files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
