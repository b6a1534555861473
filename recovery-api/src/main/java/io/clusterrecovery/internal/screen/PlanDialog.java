package io.clusterrecovery.internal.screen;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.failure.Refusals;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;

/** Shows a plan on the standard output, and takes a person's answer from the standard input. */
@SuppressWarnings("SystemOut") // the caller has asked for a dialog there
public final class PlanDialog {
  public static final String QUESTION = "Type yes to carry out this plan: ";

  private static volatile WeakReference<Object> printed = new WeakReference<>(null);

  private PlanDialog() {}

  /** See {@link RecoveryStep#confirmAndRun()}. */
  public static <R> R confirmAndRun(RecoveryStep<R> step) {
    Plan plan = step.plan();
    confirm(plan.toString(), plan.operation(), plan.refusals());
    R result = step.run(plan);
    print(result, String.valueOf(result));
    return result;
  }

  /** Shows a plan, and throws unless it has no refusals and the person types yes. */
  public static void confirm(String plan, String subject, List<Refusal> refusals) {
    System.out.println(plan);
    if (!refusals.isEmpty()) {
      throw new RefusedException(refusals);
    }
    System.out.print(QUESTION);
    System.out.flush();
    Optional<String> answer = readAnswer();
    if (answer.isEmpty()) {
      System.out.println();
      throw Refusals.refused(
          Code.NOT_CONFIRMED,
          "The question about '%s' got no answer.".formatted(subject),
          "Repeat the call, and type yes. Without a person, make the plan and run it yourself.");
    }
    if (!answer.get().equals("yes")) {
      throw Refusals.refused(
          Code.NOT_CONFIRMED,
          "The answer about '%s' was not yes.".formatted(subject),
          "Repeat the call when you want to carry the plan out.");
    }
  }

  /** {@return where the dialog is shown} */
  public static PrintStream screen() {
    return System.out;
  }

  /** Shows a result. */
  public static void print(Object result, String text) {
    System.out.println(Printable.lines(text));
    printed = new WeakReference<>(result);
  }

  /**
   * {@return the next line; empty if the input has ended or failed} Leaves later lines for later
   * questions.
   */
  public static Optional<String> readAnswer() {
    StringBuilder answer = new StringBuilder();
    try {
      int next = System.in.read();
      if (next < 0) {
        return Optional.empty();
      }
      for (; next >= 0 && next != '\n'; next = System.in.read()) {
        answer.append((char) next);
      }
      return Optional.of(answer.toString().strip());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** {@return the result that was printed last, once} A prompt need not print that result again. */
  public static Optional<Object> takePrintedResult() {
    Object result = printed.get();
    printed.clear();
    return Optional.ofNullable(result);
  }
}
