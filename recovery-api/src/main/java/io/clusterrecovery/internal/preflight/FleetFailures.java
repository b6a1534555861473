package io.clusterrecovery.internal.preflight;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.text.Durations;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Why nothing was seen of a host. */
final class FleetFailures {
  private static final String LOOK_THERE = "Find out why the host is slow, then try again.";

  private FleetFailures() {}

  static RecoveryException of(String what, RemoteHost host, @Nullable Throwable cause) {
    if (cause instanceof RecoveryException known) {
      return known;
    }
    if (cause instanceof Error error) {
      throw error;
    }
    String found = "%s: %s failed: %s.".formatted(labelOf(host), what, FailureText.of(cause));
    String next =
        "Read the stack trace and correct the cause, then try again. Please also report this error:"
            + " it should have its own code.";
    return refused(Code.UNEXPECTED, found, next, cause);
  }

  static RecoveryException late(String what, RemoteHost host, Duration limit) {
    String waitingFor = what + " on " + labelOf(host);
    String found =
        "%s: %s took longer than %s.".formatted(labelOf(host), what, Durations.words(limit));
    return new TimedOutException(waitingFor, limit, found, List.of(), LOOK_THERE, null);
  }
}
