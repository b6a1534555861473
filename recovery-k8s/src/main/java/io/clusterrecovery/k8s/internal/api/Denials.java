package io.clusterrecovery.k8s.internal.api;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a client that is not allowed from an API server that is just starting, which refuses
 * everybody until it has read the permissions.
 */
public final class Denials {
  /** The time for which a starting server may refuse everybody. */
  static final Duration STARTING = Duration.ofMinutes(1);

  private final Clock clock;
  private @Nullable Duration since;

  public Denials(Clock clock) {
    this.clock = clock;
  }

  /** Waits until a look at the API is done, also through a server's restart. */
  public static <T> T await(RunContext run, Wait wait, Supplier<Poll<T>> look) {
    Denials denials = new Denials(run.clock());
    return run.await(wait, () -> denials.around(look));
  }

  /** {@return what a look at the API gives, or what its failure means for whoever waits} */
  public <T> Poll<T> around(Supplier<Poll<T>> look) {
    try {
      Poll<T> seen = look.get();
      none();
      return seen;
    } catch (ApiFailure e) {
      return judge(e);
    }
  }

  public void none() {
    since = null;
  }

  public <T> Poll<T> judge(ApiFailure failure) {
    if (!failure.denied()) {
      since = null;
      return Poll.notYet(failure.said());
    }
    Duration now = clock.elapsed();
    Duration first = since == null ? now : since;
    since = first;
    if (now.minus(first).compareTo(STARTING) < 0) {
      return Poll.notYet(failure.said());
    }
    return Poll.never(Code.API_ACCESS_DENIED, failure.said() + ".", failure.loginAdvice());
  }
}
