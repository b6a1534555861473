package io.clusterrecovery.ssh.internal;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.failure.StillRunning;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The failures of one host, in words. */
public record Failures(String host) {

  public RefusedException refused(Code code, String found, String next) {
    return refused(code, found, next, null);
  }

  public RefusedException refused(Code code, String found, String next, @Nullable Throwable cause) {
    return Refusals.refused(code, host + ": " + found, next, cause);
  }

  public StepFailedException failed(Code code, String found, String unknown, String next) {
    return failed(code, found, unknown, next, null);
  }

  public StepFailedException failed(
      Code code, String found, String unknown, String next, @Nullable Throwable cause) {
    return new StepFailedException(code, host + ": " + found, List.of(), unknown, next, cause);
  }

  public StepFailedException lost(String what) {
    return failed(
        Code.CONNECTION_LOST,
        "the connection broke during: " + what + ".",
        "whether the command ended, and with which result",
        "Check on the host what the command has done before you run it again.");
  }

  public StepFailedException interrupted(String what, String unknown, InterruptedException cause) {
    Thread.currentThread().interrupt();
    return failed(
        Code.INTERRUPTED,
        "the thread was interrupted during: " + what + ".",
        unknown,
        "Start again when you are ready.",
        cause);
  }

  /** For an interrupt during a command that may change the host, and so is not ended. */
  public StepFailedException leftRunning(String what, InterruptedException cause) {
    Thread.currentThread().interrupt();
    return StillRunning.on(
        host,
        failed(
            Code.INTERRUPTED,
            "the thread was interrupted during: %s. The command may still run there."
                .formatted(what),
            "whether the command ended, and with which result",
            "Wait until the command has ended on that host, then start again.",
            cause));
  }

  public TimedOutException timedOut(
      String waitingFor, Duration limit, String lastSeen, String next) {
    return new TimedOutException(
        waitingFor + " on " + host, limit, lastSeen, List.of(), next, null);
  }
}
