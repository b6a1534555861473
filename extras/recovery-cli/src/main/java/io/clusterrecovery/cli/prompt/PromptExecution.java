package io.clusterrecovery.cli.prompt;

import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Report;
import io.clusterrecovery.cli.PromptAccess;
import io.clusterrecovery.internal.screen.PlanDialog;
import io.clusterrecovery.site.Diagnosis;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.function.Consumer;
import java.util.stream.Stream;
import jdk.jshell.execution.DirectExecutionControl;
import org.jspecify.annotations.Nullable;

/**
 * Runs what is typed in the prompt's own thread, and interrupts it at Ctrl-C. An operation of the
 * SDK then ends at a safe point, says what was changed, and its result is kept. JShell's own way is
 * to kill the thread, which may be in the middle of a change.
 */
final class PromptExecution extends DirectExecutionControl {
  private static final int INTERRUPTED = 130;

  /** The length to which JShell cuts a value in its usual mode, {@code /set truncation normal}. */
  private static final int LONGEST = 1000;

  private static final String SDK = "io.clusterrecovery.";
  private static final String SHOWN = "(shown above)";

  private final PromptInput input;
  private final Consumer<Report> reports;
  private @Nullable Thread running;
  private boolean asked;

  PromptExecution(PromptInput input, Consumer<Report> reports) {
    this.reports = reports;
    this.input = input;
  }

  @Override
  protected String invoke(Method typed) throws Exception {
    try {
      Replays.requireNewLine();
    } catch (RefusedException e) {
      // JShell shows only the exceptions of the typed code.
      throw new InvocationTargetException(e);
    }
    begin(Thread.currentThread());
    Runnable restoreInput = input.install();
    Runnable hideWaits = PromptAccess.showWaits();
    try {
      Object value = typed.invoke(null);
      if (value instanceof Report report) {
        reports.accept(report);
      }
      return PlanDialog.takePrintedResult().filter(result -> result.equals(value)).isPresent()
          ? SHOWN
          : shown(value);
    } finally {
      restoreInput.run();
      hideWaits.run();
      begin(null);
      PromptCompletion.answered();
      // What is typed next was not interrupted.
      Thread.interrupted();
    }
  }

  /**
   * JShell cuts long values off, and an assigned one after 80 characters. A plan that is cut off is
   * none to decide on.
   */
  @SuppressWarnings("SystemOut") // a prompt is read where it is printed
  private static String shown(@Nullable Object value) {
    String text =
        Printable.lines(
            value instanceof Diagnosis found ? found.textForPrompt() : valueString(value));
    if (value == null
        || (text.length() <= LONGEST && !text.contains("\n"))
        || !value.getClass().getName().startsWith(SDK)) {
      return text;
    }
    System.out.println(text);
    return SHOWN;
  }

  /** The SDK's message has cause and advice, which a stack trace would push off the screen. */
  @Override
  protected String throwConvertedInvocationException(Throwable failure)
      throws RunException, InternalException {
    if (!(failure instanceof RecoveryException) && !isWrongSetting(failure)) {
      return super.throwConvertedInvocationException(failure);
    }
    throw new UserException(
        failure.getMessage(),
        failure.getClass().getName(),
        Stream.of(failure.getStackTrace())
            .filter(frame -> frame.getClassName().startsWith("REPL."))
            .toArray(StackTraceElement[]::new));
  }

  /** {@return whether the SDK has rejected an argument or a call, such as a mistyped master} */
  private static boolean isWrongSetting(Throwable failure) {
    return (failure instanceof IllegalArgumentException || failure instanceof IllegalStateException)
        && failure.getCause() == null
        && Stream.of(failure.getStackTrace())
            .limit(1)
            .anyMatch(frame -> frame.getClassName().startsWith(SDK));
  }

  private synchronized void begin(@Nullable Thread thread) {
    running = thread;
    asked = false;
  }

  /** Something that does not listen can only be ended together with the prompt. */
  @Override
  @SuppressWarnings("SystemOut") // a prompt is read where it is printed
  public synchronized void stop() {
    if (running == null) {
      return;
    }
    if (asked) {
      Runtime.getRuntime().halt(INTERRUPTED);
    }
    asked = true;
    running.interrupt();
    System.out.println();
    System.out.println(
        "INTERRUPTED: this ends at the next safe point. Ctrl-C again ends the prompt.");
  }
}
