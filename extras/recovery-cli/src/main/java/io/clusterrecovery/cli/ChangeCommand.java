package io.clusterrecovery.cli;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that changes masters, and restores nothing. */
abstract class ChangeCommand extends RemedyCommand {
  @Option(
      names = "--compare-with",
      paramLabel = "FILE",
      description =
          "A snapshot, which is not restored. It names masters that HOST does not know, and tells your cluster from an empty one.")
  @Nullable Path compared;

  @Mixin SnapshotKey key = new SnapshotKey();

  private Optional<Path> opened = Optional.empty();

  @Override
  Optional<Path> snapshot() {
    opened = opened.or(() -> RemedyArguments.snapshot(compared).map(key::open));
    return opened;
  }
}
