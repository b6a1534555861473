package io.clusterrecovery.cli;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.backup.AgeKey;
import io.clusterrecovery.backup.BackupOpener;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.ExtractedObjects;
import io.clusterrecovery.backup.ObjectExtractor;
import io.clusterrecovery.site.ClusterDescription;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "extract",
    sortOptions = false,
    customSynopsis = "recover extract SNAPSHOT|BACKUP -o FILE [OPTIONS]",
    description = {
      "Write objects of a snapshot or backup as YAML for kubectl.",
      "Needs no cluster. The status is 1 if it lists a problem, such as a missing object."
    })
final class ExtractCommand implements Callable<Integer> {

  @Parameters(paramLabel = "SNAPSHOT|BACKUP", description = "The file. A snapshot can be packed.")
  Path source = Path.of("");

  @Option(
      names = {"-o", "--output"},
      required = true,
      paramLabel = "FILE",
      description = "The new YAML file. It gets mode 0600.")
  Path file = Path.of("");

  @Option(
      names = {"-n", "--namespace"},
      split = ",",
      paramLabel = "NAME",
      description = "Only these namespaces, with the volumes of their claims.")
  String @Nullable [] namespaces;

  @Option(
      names = "--kind",
      split = ",",
      paramLabel = "KIND",
      description = "Only these kinds, such as Deployment or configmaps.")
  String @Nullable [] kinds;

  @Option(
      names = "--name",
      split = ",",
      paramLabel = "NAME",
      description = "Only objects with these names.")
  String @Nullable [] names;

  @Option(
      names = "--since",
      paramLabel = "OLDER",
      description = "Only objects that are new or changed against this snapshot or backup.")
  @Nullable Path older;

  @Option(names = "--secrets", description = "Write Secrets and Routes with keys too, unencrypted.")
  boolean secrets;

  @Option(
      names = "--encryption-config",
      paramLabel = "FILE",
      description =
          "The API server's EncryptionConfiguration, or OpenShift's static_kuberesources. A backup brings its own.")
  List<Path> configurations = List.of();

  @Option(names = "--age-key", paramLabel = "FILE", description = BackupOptions.KEY)
  @Nullable Path key;

  @Option(names = "--at", paramLabel = "TIME", description = BackupOptions.AT)
  @Nullable Instant at;

  @Option(
      names = "--site",
      paramLabel = "SITE.yaml",
      description = "Take BACKUP from this site's store, and check its signature.")
  @Nullable Path site;

  @Option(
      names = "--overwrite",
      description = "Print a command that also changes objects that exist. Leaves volumes out.")
  boolean overwrite;

  @Option(
      names = "--everything",
      description =
          "Keep the objects and fields that the cluster makes itself. Such a file is for reading.")
  boolean everything;

  @Mixin Output output = new Output();

  @Override
  public Integer call() {
    return Interruption.cleaningUp(() -> output.printFailure(Failure.INTERRUPTED), this::extract);
  }

  private int extract() {
    if (List.of("-", "yaml", "json").contains(String.valueOf(file.getFileName()))) {
      throw new IllegalArgumentException("-o takes the name of a new file, such as objects.yaml");
    }
    if (site == null) {
      ObjectExtractor extractor = ObjectExtractor.from(source);
      Optional.ofNullable(at).ifPresent(extractor::at);
      return write(extractor);
    }
    try (ClusterDescription cluster = ClusterDescription.read(site)) {
      BackupOpener opener =
          ClusterBackups.of(cluster)
              .opener(source.toString())
              .key(SnapshotKey.require(source, key));
      Optional.ofNullable(at).ifPresent(opener::at);
      return write(
          ObjectExtractor.from(
              opener.open(RunContext.builder().listener(EventListener.NONE).build())));
    }
  }

  private int write(ObjectExtractor extractor) {
    Optional.ofNullable(namespaces).ifPresent(extractor::namespaces);
    Optional.ofNullable(kinds).ifPresent(extractor::kinds);
    Optional.ofNullable(names).ifPresent(extractor::names);
    Optional.ofNullable(older).ifPresent(extractor::since);
    Optional.ofNullable(key).map(AgeKey::read).ifPresent(extractor::ageKey);
    configurations.forEach(extractor::encryptionConfiguration);
    RestoreOptions.when(secrets, extractor::includeSecrets);
    RestoreOptions.when(everything, extractor::keepEverything);
    RestoreOptions.when(overwrite, extractor::overwriteExisting);
    ExtractedObjects result = extractor.writeTo(file);
    output.out().println(output.json ? json(result) : result.textIn(output.words()));
    return result.isComplete() ? 0 : 1;
  }

  private String json(ExtractedObjects result) {
    Map<String, List<String>> leftOut = new TreeMap<>();
    result
        .leftOutObjects()
        .forEach((reason, names) -> leftOut.put(output.words().apply(reason), names));
    return new Facts()
        .field("file", result.file().map(Path::toString).orElse(null))
        .field("files", result.files().stream().map(Path::toString).toList())
        .field("complete", result.isComplete())
        .field("written", result.written())
        .field("leftOut", result.leftOut().stream().map(output.words()).toList())
        .field("leftOutObjects", leftOut)
        .field("removedFields", result.removedFields())
        .field("notes", result.notes().stream().map(output.words()).toList())
        .field("problems", result.problems().stream().map(output.words()).toList())
        .field("commands", result.commands())
        .json();
  }
}
