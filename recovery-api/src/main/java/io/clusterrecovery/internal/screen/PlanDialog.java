package io.clusterrecovery.internal.screen;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.failure.Refusals;
import java.io.IOException;
import java.lang.ref.WeakReference;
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
    System.out.println(plan);
    if (!plan.refusals().isEmpty()) {
      throw new RefusedException(plan.refusals());
    }
    System.out.print(QUESTION);
    System.out.flush();
    Optional<String> answer = readAnswer();
    if (answer.isEmpty()) {
      System.out.println();
      throw Refusals.refused(
          Code.NOT_CONFIRMED,
          "The question about '%s' got no answer.".formatted(plan.operation()),
          "Repeat the call, and type yes. Without a person, make the plan and run it yourself.");
    }
    if (!answer.get().equals("yes")) {
      throw Refusals.refused(
          Code.NOT_CONFIRMED,
          "The answer about '%s' was not yes.".formatted(plan.operation()),
          "Repeat the call when you want to carry the plan out.");
    }
    R result = step.run(plan);
    System.out.println(Printable.lines(String.valueOf(result)));
    printed = new WeakReference<>(result);
    return result;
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
