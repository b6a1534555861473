package io.clusterrecovery.cli;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.BackupPruner;
import io.clusterrecovery.backup.ClusterBackups;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "prune",
    sortOptions = false,
    description = {
      "Delete old backups of this cluster. Shows the plan and asks.",
      "A backup stays if one of the two options keeps it, or the store has locked it. The newest good one always stays."
    })
final class BackupPruneCommand extends BackupSubcommand {
  @Option(names = "--keep", paramLabel = "COUNT", description = "Keep so many of the newest.")
  @Nullable Integer count;

  @Option(
      names = "--keep-within",
      paramLabel = "TIME",
      description = "Keep those that are younger, such as 30d.")
  @Nullable Duration within;

  @Option(names = "--plan", description = "Show the plan, and delete nothing.")
  boolean planOnly;

  @Option(names = "--yes", description = "Delete without a question, as a timer must.")
  boolean yes;

  @Override
  int call(ClusterBackups backups) {
    BackupPruner.Builder settings = backups.pruner();
    Optional.ofNullable(count).ifPresent(settings::keep);
    Optional.ofNullable(within).ifPresent(settings::keepWithin);
    BackupPruner pruner = settings.build();
    if (yes && !planOnly) {
      return done(run().carryOut(pruner));
    }
    Plan plan = RunContext.standalone().plan(pruner);
    if (!plan.refusals().isEmpty()) {
      throw new RefusedException(plan.refusals());
    }
    if (output.json && planOnly) {
      output.printJson(plan.toJson());
      return 0;
    }
    PrintWriter screen = output.json ? output.err() : output.out();
    show(plan, screen);
    if (planOnly || plan.satisfied()) {
      return planOnly ? 0 : done(List.of());
    }
    if (!Terminal.isThere()) {
      throw new IllegalArgumentException(
          "there is no terminal to ask at. Read the plan, then add: --yes");
    }
    if (!Terminal.agrees("Type yes to delete these: ", screen)) {
      throw refused(
          Code.NOT_CONFIRMED,
          "The plan was not accepted, so nothing was deleted.",
          "Run the command again to see a new plan.");
    }
    return done(run(plan).carryOut(pruner, plan));
  }

  /** The plan's own table has no room for a name and its reason in 80 columns. */
  private static void show(Plan plan, PrintWriter screen) {
    screen.println(Facts.wrapped("Backups of this cluster in ", plan.target() + ":", "  "));
    Map<String, List<String>> groups = new LinkedHashMap<>();
    plan.facts()
        .forEach(fact ->
            groups.computeIfAbsent(fact.name(), any -> new ArrayList<>()).add(fact.value()));
    groups.put(
        "to do",
        plan.satisfied() ? List.of("nothing") : plan.changes().stream().map(Change::what).toList());
    groups.forEach((title, lines) -> {
      screen.println(Facts.wrapped("", title + ":", "  "));
      lines.forEach(line -> screen.println(Facts.wrapped("  ", line, "    ")));
    });
    plan.warnings()
        .forEach(warning -> screen.println(Facts.wrapped("WARNING: ", warning, " ".repeat(9))));
  }

  private int done(List<String> deleted) {
    output.print(
        new Facts()
            .field("outcome", deleted.isEmpty() ? Outcome.UNCHANGED : Outcome.DONE)
            .addAll("deleted", "deleted", deleted));
    return 0;
  }
}
