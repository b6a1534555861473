package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Answers commands on a host of the model, by the name of the script or program. An unknown name
 * throws, so that no new script is passed over.
 */
final class ModelShell {
  private static final ModelShell SHELL = new ModelShell();

  static {
    HealthAnswers.addTo(SHELL);
    RecordAnswers.addTo(SHELL);
    DataAnswers.addTo(SHELL);
    MoveAnswers.addTo(SHELL);
    CopyAnswers.addTo(SHELL);
    InventoryAnswers.addTo(SHELL);
    SystemAnswers.addTo(SHELL);
  }

  private final Map<String, Function<Call, CommandResult>> answers = new HashMap<>();

  private ModelShell() {}

  static CommandResult run(ModelWorld world, Machine machine, Command command) {
    String name = HostScripts.nameOf(command);
    Function<Call, CommandResult> answer = SHELL.answers.get(name);
    if (answer == null) {
      throw new IllegalStateException(
          "the model does not know this script: " + name + " (" + command + ")");
    }
    return answer.apply(new Call(world, machine, command));
  }

  /** Adds a command that can fail. */
  void answer(String name, Function<Call, CommandResult> answer) {
    if (answers.put(name, answer) != null) {
      throw new IllegalStateException(name + " has two answers");
    }
  }

  /** Adds a command that succeeds with this output. */
  void print(String name, Function<Call, String> output) {
    answer(name, output.andThen(ModelShell::printed));
  }

  /** Adds a command that succeeds without output. */
  void perform(String name, Consumer<Call> effect) {
    print(
        name,
        call -> {
          effect.accept(call);
          return "";
        });
  }

  static CommandResult printed(String out) {
    return new CommandResult(0, out, "", Duration.ZERO);
  }

  /** One command on one machine. */
  record Call(ModelWorld world, Machine machine, Command command) {
    /** {@return the words after the program, or after the last {@code sh -c SCRIPT NAME}} */
    List<String> arguments() {
      List<String> words = command.arguments();
      boolean program = HostScripts.nameOf(command).equals(words.get(0));
      return words.stream().skip(program ? 1 : words.lastIndexOf("-c") + 3).toList();
    }

    /** {@return {@code $1}, {@code $2} and so on} */
    String argument(int position) {
      return arguments().get(position - 1);
    }

    long number(int position) {
      return Long.parseLong(argument(position));
    }

    String stdin() {
      return new String(requireNonNull(command.stdin()).reveal(), UTF_8);
    }
  }
}
