package io.clusterrecovery.bench;

import io.clusterrecovery.drill.CommandLines;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code bin/bench}, as it was typed. {@link BenchOptions} checks it. */
@Command(
    name = "bin/bench",
    separator = " ",
    sortOptions = false,
    customSynopsis = {
      "bin/bench FIGURE [--json FILE] [--rounds N] [--size MIB] [--only WORD]...",
      "                 [--round-trip MS] [--traffic]"
    },
    description =
        """

        Measures both sides in turn in one run, and compares the median of the rounds'
        ratios with a goal. A ratio is the SDK's time divided by the other side's time.

          backup   a backup into a folder, against etcdctl snapshot save, zstd and age;
                   and the heap for taking and for verifying one
          csr      six certificate requests of ours among 2,000, against kubectl
          diagnose recover diagnose with two silent hosts, and with a hanging command
          expand   one member more, from its add to its vote, against etcdctl and a
                   start by hand
          extract  one namespace as YAML, against etcdutl, a scratch etcd and API
                   server, and kubectl
          follow   a snapshot out of a day's million changes, against their replay into
                   etcd, and from S3; and the follower at 1,000 changes a second
          inspect  a snapshot of etcd, against etcdutl snapshot status and sha256sum
          many     ten recoveries at once, on delayed fakes, against one
          readmit  500 silent nodes with three requests each, against 50
          recover  the time until the API serves, and the whole recovery of three
                   masters with two lost, against an expert's script, with their phases
          restore  quorum on a host that has the snapshot, against etcdutl, one look at
                   all voters and a start by hand
          startup  the shell's prompt and its first answer, against jshell
          upload   a snapshot to a host, against scp, on loopback and on slower lines
        """,
    footer =
        """

        Exit status: 0 all goals reached, 1 a goal missed, 2 wrong usage, 3 a part is
        missing, 5 a measurement failed, 130 interrupted\
        """)
final class BenchArguments {
  @Parameters(hidden = true)
  List<String> figures = new ArrayList<>();

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description =
          "writes the results there too, an array of {figure, ours, theirs, unit, ratio,"
              + " goal, holds, rounds}")
  @Nullable Path json;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "how often both sides are measured (default 5)")
  int rounds = 5;

  @Option(
      names = "--size",
      paramLabel = "MIB",
      description = "how large the file, or the database, is (default 1024)")
  int size = 1024;

  @Option(
      names = "--only",
      paramLabel = "WORD",
      description = "only figures with that word in their name")
  List<String> only = new ArrayList<>();

  @Option(
      names = "--round-trip",
      paramLabel = "MS",
      description = "for diagnose and recover: how far both sides are from the lab (default 0)")
  int roundTrip;

  @Option(
      names = "--traffic",
      description = "for diagnose and recover: also count the SDK's commands and connections")
  boolean traffic;

  @Option(
      names = {"-h", "--help"},
      description = "print this text")
  boolean help;

  private BenchArguments() {}

  /** {@return the command line, or why it is wrong as an {@link IllegalArgumentException}} */
  static BenchArguments parse(List<String> words) {
    BenchArguments arguments = new BenchArguments();
    CommandLines.parse(arguments, words);
    return arguments;
  }

  /** {@return the text of {@code --help}} */
  static String usage() {
    return new CommandLine(new BenchArguments()).getUsageMessage();
  }
}
