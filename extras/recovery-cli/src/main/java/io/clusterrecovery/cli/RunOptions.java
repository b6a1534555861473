package io.clusterrecovery.cli;

import io.clusterrecovery.Runbook;
import io.clusterrecovery.site.ClusterReader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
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

  @Mixin LimitOptions limits = new LimitOptions();
  @Mixin DnsOptions dns = new DnsOptions();

  ClusterReader applyTo(ClusterReader reader) {
    return limits.applyTo(reader).dns(dns::apply);
  }

  Runbook.Builder applyTo(Runbook.Builder book) {
    Optional.ofNullable(decidedBy).ifPresent(book::decidedBy);
    Optional.ofNullable(takeOver).ifPresent(book::takeOver);
    return limits.applyTo(book);
  }
}
