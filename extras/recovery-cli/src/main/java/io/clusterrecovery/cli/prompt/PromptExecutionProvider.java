package io.clusterrecovery.cli.prompt;

import io.clusterrecovery.Report;
import io.clusterrecovery.internal.shared.threads.Questions;
import java.util.Map;
import java.util.function.Consumer;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;

/** Lets jshell find {@link PromptExecution} by its name. */
public final class PromptExecutionProvider implements ExecutionControlProvider {
  static final String NAME = "recovery";

  /** JShell makes a new provider for each {@code /reset}. */
  private static final PromptClassPath CLASS_PATH = new PromptClassPath();

  @Override
  public String name() {
    return NAME;
  }

  /** Greets before JShell compiles its first line, so a person has something to read meanwhile. */
  @Override
  @SuppressWarnings("SystemOut") // a prompt is read where it is printed
  public ExecutionControl generate(ExecutionEnv environment, Map<String, String> parameters) {
    System.out.println("Control-plane recovery: help() lists what you can do here.");
    Consumer<Report> reports = ScriptFailures.watch(environment);
    boolean terminal = Boolean.getBoolean("recover.terminal");
    if (terminal) {
      Questions.setOwner(new PromptTerminal(environment));
    }
    Replays.replaceCommands(environment, CLASS_PATH);
    PromptExecution execution =
        new PromptExecution(new PromptInput(environment, terminal), reports);
    try {
      CLASS_PATH.setUp(JShellInternals.shellOf(environment), execution);
    } catch (ExecutionControl.ExecutionControlException e) {
      throw new IllegalStateException("the prompt cannot use its class path", e);
    }
    return execution;
  }
}
