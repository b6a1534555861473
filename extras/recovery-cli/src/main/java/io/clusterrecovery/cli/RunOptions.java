package io.clusterrecovery.cli;

import io.clusterrecovery.Runbook;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of any run. */
final class RunOptions {
  @Option(names = "--decided-by", paramLabel = "NAME", description = "Your name, for the report.")
  @Nullable String decidedBy;

  @Option(
      names = "--take-over",
      paramLabel = "OWNER",
      description = "Take the locks of this owner, whose run works no more.")
  @Nullable String takeOver;

  Runbook.Builder applyTo(Runbook.Builder book) {
    Optional.ofNullable(decidedBy).ifPresent(book::decidedBy);
    Optional.ofNullable(takeOver).ifPresent(book::takeOver);
    return book;
  }
}
