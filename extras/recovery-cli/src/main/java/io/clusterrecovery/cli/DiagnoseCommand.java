package io.clusterrecovery.cli;

import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.site.Diagnosis;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "diagnose",
    sortOptions = false,
    description = {
      "Say what is wrong with a control plane, and what to run next. Start here.",
      "Changes nothing. The exit status is 0 if health is proven, and 1 otherwise."
    })
final class DiagnoseCommand implements Callable<Integer> {
  private static final int FOUND = 1;

  @Parameters(paramLabel = SiteArgument.LABEL, description = SiteArgument.DESCRIPTION)
  SiteArgument site = new SiteArgument("", Path.of(""));

  @Option(
      names = "--snapshot",
      paramLabel = "FILE",
      description = "Your newest snapshot, so that the advice can compare and use it.")
  @Nullable Path snapshot;

  @Option(
      names = "--lost",
      split = RemedyArguments.COMMA,
      splitSynopsisLabel = ",",
      paramLabel = "MASTER",
      description = "A master that is lost for good.")
  List<String> lost = List.of();

  @Option(
      names = "--hash-large-databases",
      description = "Compare the members' keys also above 256 MiB. This can hold up writes.")
  boolean hashLarge;

  @Option(names = "--details", description = "Show all errors, also of parts that only wait.")
  boolean details;

  @Mixin SnapshotKey key = new SnapshotKey();
  @Mixin SshOptions ssh = new SshOptions();
  @Mixin ScopeOptions scope = ssh.scope;
  @Mixin Output output = new Output();

  @Override
  public Integer call() {
    return QuickObservation.run(this::diagnoseAndShow);
  }

  private Diagnosis diagnose(ClusterDescription written, Optional<Path> file) {
    // After a discovery, the diagnosis searches only if it has to.
    ClusterDescription cluster =
        site.isFile() ? SiteArgument.search(written, output.command) : written;
    ClusterDiagnoser.Builder diagnoser =
        ClusterDiagnoser.on(cluster).lost(lost.toArray(String[]::new));
    file.ifPresent(diagnoser::snapshot);
    if (hashLarge) {
      diagnoser.hashLargeDatabases();
    }
    return diagnoser.build().diagnose();
  }

  private int diagnoseAndShow() {
    Optional<Path> file = RemedyArguments.snapshot(snapshot).map(key::open);
    if (file.filter(ClusterBackups::isBackup).isPresent()) {
      throw new IllegalArgumentException(
          "a diagnosis decrypts no backup. Leave out --snapshot: with a site file, it finds the newest backup in the store");
    }
    ClusterReader reader = ssh.reader();
    try (ClusterDescription written = output.await(() -> site.read(reader, file))) {
      Diagnosis found = output.await(() -> diagnose(written, file));
      if (output.json) {
        output.out().println(Facts.json(Facts.parse(found.toJsonIn(output.words()))));
      } else {
        output
            .out()
            .println(details ? found.detailsIn(output.words()) : found.textIn(output.words()));
      }
      return found.isHealthy() ? 0 : FOUND;
    }
  }
}
