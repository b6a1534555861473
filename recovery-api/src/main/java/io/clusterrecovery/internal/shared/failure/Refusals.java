package io.clusterrecovery.internal.shared.failure;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts between refusals and exceptions. */
public final class Refusals {
  private Refusals() {}

  public static RefusedException refused(Code code, String found, String next) {
    return refused(code, found, next, null);
  }

  public static RefusedException refused(
      Code code, String found, String next, @Nullable Throwable cause) {
    return new RefusedException(new Refusal(code, found, next), cause);
  }

  /** {@return all reasons of a failure, at least one} */
  public static List<Refusal> reasons(RecoveryException failure) {
    return failure instanceof RefusedException refused
        ? refused.refusals()
        : List.of(new Refusal(failure.code(), failure.found(), failure.next()));
  }

  /**
   * {@return the refusal to roll back a restore on an empty host} Without its data, etcd would
   * found an empty cluster, and kubelets would end all pods.
   */
  public static RefusedException noEarlierState(String host) {
    return refused(
        Code.NOTHING_TO_ROLL_BACK,
        "%s was empty before the restore, so it has no earlier state.".formatted(host),
        "Finish that restore. To begin again, install the host anew.");
  }
}
