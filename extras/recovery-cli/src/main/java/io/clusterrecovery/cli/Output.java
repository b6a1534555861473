package io.clusterrecovery.cli;

import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Where a command prints its result. No control character but line ends and tabs gets through. */
final class Output {
  @Spec(Spec.Target.MIXEE)
  CommandSpec command = CommandSpec.create();

  @Option(names = "--json", description = "Print JSON.")
  boolean json;

  PrintWriter out() {
    return escaping(command.commandLine().getOut());
  }

  PrintWriter err() {
    return escaping(command.commandLine().getErr());
  }

  static PrintWriter escaping(PrintWriter to) {
    return new PrintWriter(new EscapingWriter(to), true);
  }

  void print(Facts facts) {
    out().println(json ? facts.json() : facts);
  }
}
