package io.clusterrecovery.internal.shared;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import org.jspecify.annotations.Nullable;

/** Makes the exception for a single refusal. */
public final class Refusals {
  private Refusals() {}

  public static RefusedException refused(Code code, String found, String next) {
    return refused(code, found, next, null);
  }

  public static RefusedException refused(
      Code code, String found, String next, @Nullable Throwable cause) {
    return new RefusedException(new Refusal(code, found, next), cause);
  }
}
