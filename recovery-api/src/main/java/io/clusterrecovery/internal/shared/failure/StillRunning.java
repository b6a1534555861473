package io.clusterrecovery.internal.shared.failure;

import io.clusterrecovery.RecoveryException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Attached to a failure that leaves a command running on a host. That host stays locked. */
public final class StillRunning extends Exception {
  private static final long serialVersionUID = 1L;

  private final String host;

  private StillRunning(String host) {
    super("a command may still run on " + host, null, false, false);
    this.host = host;
  }

  /** {@return the failure, with this mark} */
  public static <E extends RecoveryException> E on(String host, E failure) {
    failure.addSuppressed(new StillRunning(host));
    return failure;
  }

  /** {@return the names of the hosts that are marked in a failure, or in its causes} */
  public static Set<String> hostsIn(@Nullable Throwable failure) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    collect(failure, seen);
    return seen.stream()
        .filter(StillRunning.class::isInstance)
        .map(mark -> ((StillRunning) mark).host)
        .collect(Collectors.toSet());
  }

  private static void collect(@Nullable Throwable failure, Set<Throwable> seen) {
    if (failure != null && seen.add(failure)) {
      collect(failure.getCause(), seen);
      Stream.of(failure.getSuppressed()).forEach(each -> collect(each, seen));
    }
  }
}
