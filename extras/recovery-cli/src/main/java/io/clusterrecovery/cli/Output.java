package io.clusterrecovery.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.ConsoleProgress;
import io.clusterrecovery.internal.shared.Vocabulary;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.function.Supplier;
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

  Vocabulary words() {
    return new RecoverVocabulary(command);
  }

  PrintWriter out() {
    return escaping(command.commandLine().getOut());
  }

  PrintWriter err() {
    return escaping(command.commandLine().getErr());
  }

  /** {@return what shows the progress to people; with JSON, not where programs read} */
  ConsoleProgress progress() {
    PrintStream to = json ? System.err : System.out;

    return (Terminal.isThere() ? ConsoleProgress.terminal(to) : ConsoleProgress.to(to))
        .withWords(words());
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
    out().println(wordAdvice(Facts.parse(document), words()));
  }

  /** Prints the failure for a program, if one has asked for JSON. */
  void printFailure(Failure failure) {
    printFailure(failure, json, command.commandLine());
  }

  static void printFailure(Failure failure, boolean json, CommandLine command) {
    if (json) {
      escaping(command.getOut())
          .println(
              wordAdvice(
                  Facts.parse(Facts.json(failure)),
                  new RecoverVocabulary(command.getCommandSpec())));
    }
  }

  private static String wordAdvice(JsonNode document, Vocabulary words) {
    for (JsonNode refusal : document.findParents("next")) {
      ((ObjectNode) refusal).put("next", words.apply(refusal.path("next").asText()));
    }
    return Facts.json(document);
  }

  void print(Facts facts) {
    out().println(json ? facts.json() : facts);
  }
}
