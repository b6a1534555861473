package io.clusterrecovery.cli;

import io.clusterrecovery.aws.DnsUpdaterBuilder;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The records that a run may change although the plan would refuse them. */
final class DnsOptions {
  @Option(
      names = "--accept-dns-alias",
      paramLabel = "RECORD",
      description = "Make this alias a plain record.")
  List<String> aliases = List.of();

  @Option(
      names = "--accept-dns-several-values",
      paramLabel = "RECORD",
      description = "Replace all values of this record by one.")
  List<String> severalValues = List.of();

  @Option(
      names = "--accept-dns-foreign",
      paramLabel = "RECORD",
      description = "Change this record, which belongs to no lost master or to another program.")
  List<String> foreign = List.of();

  @Option(
      names = "--accept-dns-routed",
      paramLabel = "RECORD=SET",
      description = "Change this set of a weighted or otherwise routed record.")
  Map<String, String> routed = Map.of();

  void apply(DnsUpdaterBuilder dns) {
    aliases.forEach(dns::acceptAlias);
    severalValues.forEach(dns::acceptSeveralValues);
    foreign.forEach(dns::acceptForeign);
    routed.forEach(dns::acceptRouted);
  }
}
