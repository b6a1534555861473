package io.clusterrecovery.aws.internal.calls;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Testimony;
import io.clusterrecovery.Witness;
import java.time.Duration;
import java.util.function.Supplier;

/** The calls to AWS for a {@link Witness}: in time, and with every failure in words. */
public final class AwsTestimony {
  /**
   * The limit of one call. A client's first call also loads the AWS SDK and gets credentials, and a
   * witness that gives up cannot stop a restore beside a living cluster.
   */
  public static final Duration CALL_LIMIT = Duration.ofSeconds(15);

  // A restore waits 20 seconds for a witness, and would not learn the reason after that.
  private static final Duration LIMIT = Duration.ofSeconds(19);

  private AwsTestimony() {}

  public static RunContext run() {
    return RunContext.builder().deadline(LIMIT).build();
  }

  /** The answer, or why there is none. */
  public static Testimony orReason(String source, Supplier<Testimony> question) {
    try {
      return question.get();
    } catch (RecoveryException e) {
      return Testimony.unasked(source)
          .because("could not be asked: " + reason(e).replaceFirst("\\.$", ""));
    }
  }

  public static String reason(RecoveryException failure) {
    return reason(failure.found(), failure.next());
  }

  public static String reason(Refusal refusal) {
    return reason(refusal.found(), refusal.next());
  }

  // A detail goes on in parentheses or in a list, so it does not end as a sentence does.
  private static String reason(String found, String next) {
    return (found + " " + next).replaceFirst("\\.$", "");
  }
}
