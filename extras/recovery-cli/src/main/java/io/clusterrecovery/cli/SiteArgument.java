package io.clusterrecovery.cli;

import io.clusterrecovery.Master;
import io.clusterrecovery.backup.ClusterBackups;
import io.clusterrecovery.backup.EncryptedSnapshot;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The argument that names a cluster: a site file, or a host.
 *
 * @param path where the file is, if the argument is one
 */
public record SiteArgument(String typed, Path path) {
  static final String LABEL = "HOST|SITE.yaml";
  static final String DESCRIPTION = "A master, as ssh calls it, or a site file.";

  /**
   * {@return the cluster of a site file or a master, reached as the user's SSH configuration says}
   */
  public static ClusterDescription open(String typed) {
    return new PromptAccess().open(typed);
  }

  /** A file that does not exist is still a file if its name says so. */
  boolean isFile() {
    return (Files.exists(path) && !Files.isDirectory(path))
        || typed.matches("(?i).*([/\\\\].*|\\.ya?ml|\\.json)|");
  }

  /**
   * {@return the cluster}
   *
   * @param snapshot names the members if the host cannot
   */
  ClusterDescription open(ClusterReader reader, Optional<Path> snapshot) {
    return open(reader, snapshot, CommandSpec.create());
  }

  /** {@return the cluster with its present masters, and those of the file that a command names} */
  ClusterDescription open(ClusterReader reader, Optional<Path> snapshot, CommandSpec command) {
    ClusterDescription written = read(reader, snapshot);
    try {
      return search(written, command);
    } catch (RuntimeException e) {
      written.close();
      throw e;
    }
  }

  /** {@return a cluster as it was {@linkplain #read read}, with its present masters} */
  static ClusterDescription search(ClusterDescription written, CommandSpec command) {
    List<Master> fresh = RemedyArguments.masters(valuesOf(command, RemedyArguments.NEW));
    return QuickObservation.run(
        () -> written.withPresentMasters(valuesOf(command, "MASTER"), fresh));
  }

  private static List<String> valuesOf(CommandSpec command, String label) {
    return command.args().stream()
        .filter(argument -> argument.paramLabel().equals(label))
        .flatMap(argument -> argument.stringValues().stream())
        .toList();
  }

  /** {@return the cluster as it is written} For a file, this connects to nothing. */
  ClusterDescription read(ClusterReader reader, Optional<Path> snapshot) {
    snapshot
        .filter(file -> !ClusterBackups.isBackup(file) && !EncryptedSnapshot.isNamedSo(file))
        .ifPresent(reader::snapshot);
    return isFile() ? reader.read(path) : reader.discover(typed);
  }
}
