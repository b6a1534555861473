package io.clusterrecovery.cli;

import io.clusterrecovery.PreparedRun;
import io.clusterrecovery.Report;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.cli.StoredRun.Asked;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.site.Remedy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that plans a remedy, asks, and carries it out as a stored run. */
abstract class RemedyCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = SiteArgument.LABEL, description = SiteArgument.DESCRIPTION)
  SiteArgument site = new SiteArgument("", Path.of(""));

  @Mixin RunOptions run = new RunOptions();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;
  @Mixin Acceptance acceptance = new Acceptance();
  @Mixin PlanDetail detail = new PlanDetail();
  @Mixin Output output = new Output();

  @Option(names = "--plan", description = "Show the plan and its fingerprint, and change nothing.")
  boolean planOnly;

  /**
   * {@return the remedy that the arguments ask for}
   *
   * @throws IllegalArgumentException if they do not fit the cluster
   */
  abstract Remedy remedy(ClusterDescription cluster);

  /** {@return the snapshot that is to be restored, if any} */
  Optional<Path> snapshot() {
    return Optional.empty();
  }

  /** {@return whether the run stops before the controllers are released, if nobody can be asked} */
  boolean holdsControllers() {
    return false;
  }

  /** Takes these values in place of those of {@code --new}. */
  void correctNewMasters(List<String> masters) {
    if (!masters.isEmpty()) {
      throw new IllegalArgumentException("this run has no new masters");
    }
  }

  /** Takes this value in place of that of {@code --keep-cluster-of}. */
  void keepClusterOf(String master) {
    OptionSpec option = output.command.findOption("--keep-cluster-of");
    if (option == null) {
      throw new IllegalArgumentException("this run gives up no cluster");
    }
    option.setValue(master);
  }

  /** {@return the options of its restore; empty if it restores nothing} */
  Optional<RestoreOptions> restoreOptions() {
    return Optional.empty();
  }

  /** {@return the masters that it calls lost} */
  List<String> lost() {
    return List.of();
  }

  /** {@return options that {@link #remedy} has chosen by itself, and that a resume must repeat} */
  List<String> chosenOptions() {
    return List.of();
  }

  /** Makes the command do what it did in the release that began a stored run. */
  void resumeAs(StoredRun stored) throws IOException {}

  @Override
  public Integer call() throws Exception {
    try (ClusterDescription written = read();
        Planned planned = plan(written)) {
      return planOnly
          ? detail.show(planned.plan(), output)
          : planned
              .recording()
              .decide(
                  planned.plan(),
                  acceptance,
                  () ->
                      carryOut(
                          planned.cluster(),
                          planned.stored(),
                          planned.recording(),
                          planned.action()));
    }
  }

  /** A plan that nobody has seen yet, with all that its run needs. */
  private record Planned(
      ClusterDescription cluster,
      StoredRun stored,
      Recording recording,
      RunbookPlan plan,
      Supplier<Report> action,
      Runnable release)
      implements AutoCloseable {
    @Override
    public void close() {
      release.run();
    }
  }

  ClusterDescription read() {
    ClusterReader reader = run.applyTo(ssh.reader());
    return output.await(() -> site.read(reader, snapshot()));
  }

  Runbook.Builder runbook(ClusterDescription cluster, Path journal) {
    return remedy(cluster).runbook(journal);
  }

  private Planned plan(ClusterDescription written) {
    ClusterDescription cluster = output.await(() -> SiteArgument.search(written, output.command));
    Recording recording =
        new Recording(output, detail, !planOnly && acceptance.interactive(), holdsControllers());
    StoredRun stored = StoredRun.startingAt(StoredRun.home(), Instant.now());
    Runbook book =
        recording.build(
            run.applyTo(runbook(cluster, stored.journal())).runId(new RunId(stored.name())));
    String accepted = acceptance.fingerprint;
    if (planOnly || accepted == null) {
      RunbookPlan plan = output.await(book::plan);
      return new Planned(cluster, stored, recording, plan, () -> book.run(plan), () -> {});
    }
    PreparedRun prepared = output.await(() -> book.prepareAccepted(accepted));
    return new Planned(cluster, stored, recording, prepared.plan(), prepared::run, prepared::close);
  }

  private int carryOut(
      ClusterDescription cluster, StoredRun stored, Recording recording, Supplier<Report> action)
      throws IOException {
    List<String> arguments =
        new ArrayList<>(output.command.commandLine().getParseResult().originalArgs());
    int end = arguments.contains("--") ? arguments.indexOf("--") : arguments.size();
    arguments.addAll(end, chosenOptions());
    restoreOptions().ifPresent(options -> arguments.addAll(end, options.backup.chosenOptions()));
    Asked asked = new Asked(arguments, Path.of("").toAbsolutePath(), site.path());
    stored.create(asked, cluster.text());
    return recording.show(
        stored, Recording.Part.RECOVERY, recording.record(stored, Recording.Part.RECOVERY, action));
  }
}
