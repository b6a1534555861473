package io.clusterrecovery.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.ConsoleProgress;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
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

  /** {@return what shows the progress to people; with JSON, not where programs read} */
  ConsoleProgress progress() {
    PrintStream to = json ? System.err : System.out;
    // Texts go to the other stream as texts, so that its encoding counts.
    PrintStream stream =
        new PrintStream(to, true, UTF_8) {
          @Override
          public void print(@Nullable String text) {
            to.print(text);
          }

          @Override
          public void println(@Nullable String text) {
            to.println(OptionWords.of(String.valueOf(text)));
          }
        };
    return Terminal.isThere() ? ConsoleProgress.terminal(stream) : ConsoleProgress.to(stream);
  }

  /** Does work that only reads, and tells people meanwhile what it waits for. */
  <T> T await(Supplier<T> work) {
    return json
        ? work.get()
        : new WaitingLine(command.commandLine().getErr(), Terminal.isThere()).showDuring(work);
  }

  static PrintWriter escaping(PrintWriter to) {
    return new PrintWriter(new EscapingWriter(to), true);
  }

  /** Prints a document of JSON, with its advice in the words of the command. */
  void printJson(String document) {
    out().println(inOptionWords(Facts.parse(document)));
  }

  /** Prints the failure for a program, if one has asked for JSON. */
  void printFailure(Failure failure) {
    printFailure(failure, json, command.commandLine());
  }

  static void printFailure(Failure failure, boolean json, CommandLine command) {
    if (json) {
      escaping(command.getOut()).println(inOptionWords(Facts.parse(Facts.json(failure))));
    }
  }

  private static String inOptionWords(JsonNode document) {
    for (JsonNode refusal : document.findParents("next")) {
      ((ObjectNode) refusal).put("next", OptionWords.of(refusal.path("next").asText()));
    }
    return Facts.json(document);
  }

  void print(Facts facts) {
    out().println(json ? facts.json() : facts);
  }
}
