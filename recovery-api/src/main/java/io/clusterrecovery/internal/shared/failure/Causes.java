package io.clusterrecovery.internal.shared.failure;

import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the causes of a failure. */
public final class Causes {
  private Causes() {}

  /** {@return the failure, then each of its causes} */
  public static Stream<Throwable> chain(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }

  public static boolean include(Throwable failure, Class<? extends Throwable> kind) {
    return chain(failure).anyMatch(kind::isInstance);
  }

  public static Throwable root(Throwable failure) {
    return chain(failure).reduce(failure, (outer, cause) -> cause);
  }

  /** {@return another thread's failure, for the caller to throw} An error is thrown here. */
  public static RuntimeException unchecked(@Nullable Throwable failure) {
    if (failure instanceof Error error) {
      throw error;
    }
    return failure instanceof RuntimeException same ? same : new IllegalStateException(failure);
  }
}
