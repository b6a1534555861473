package io.clusterrecovery.cli;

import io.clusterrecovery.site.ClusterReader;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The person's answers about hosts that the SDK has found, and leaves alone. */
final class ScopeOptions {

  @Option(
      names = "--own-host",
      paramLabel = "ADDRESS",
      description =
          "A master of this cluster that no known master lists. The SDK may change it and its peers.")
  List<String> own = List.of();

  @Option(
      names = "--foreign-host",
      paramLabel = "ADDRESS",
      description = "A host of another cluster, such as a copy.")
  List<String> foreign = List.of();

  ClusterReader applyTo(ClusterReader reader) {
    own.forEach(reader::ownHost);
    foreign.forEach(reader::foreignHost);
    return reader;
  }

  /** Adds the answers with which a run has begun. */
  void inherit(ScopeOptions begun) {
    own = Stream.concat(own.stream(), begun.own.stream()).toList();
    foreign = Stream.concat(foreign.stream(), begun.foreign.stream()).toList();
  }
}
