package io.clusterrecovery.ssh.internal.jobs;

import io.clusterrecovery.Clock;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.internal.shared.failure.StillRunning;
import io.clusterrecovery.ssh.internal.ConnectionFailures;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.shell.LineSplitter;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Optional;

/** Follows a detached command through lost connections, within one limit. */
final class JobFollower {
  private static final int CHUNK = 256 << 10;
  private static final int LOOKS = 20;
  private static final Duration LOOK = Duration.ofMillis(100);
  private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(4);

  private final RemoteJob job;
  private final Clock clock;
  private final Failures failures;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private Duration pause = FIRST_PAUSE;
  private String seen = "nothing yet";

  JobFollower(RemoteJob job, Clock clock, Failures failures) {
    this.job = job;
    this.clock = clock;
    this.failures = failures;
  }

  /** {@return how the command ended, if all of its output was seen and fits into a result} */
  Optional<CommandResult> follow(LineSplitter splitter, Duration limit) {
    Duration end = clock.elapsed().plus(limit);
    while (true) {
      Duration left = end.minus(clock.elapsed());
      if (left.isNegative() || left.isZero()) {
        throw failures.timedOut(
            "the end of the detached command " + job.name(),
            limit,
            seen,
            "The command keeps running. Follow the output again from byte "
                + splitter.next()
                + ".");
      }
      Optional<JobStatus> ended = ended(splitter, left);
      if (ended.isPresent()) {
        splitter.finish();
        return ended
            .filter(status -> status.size() == output.size())
            .map(status -> status.withOutput(output.toByteArray()).toResult());
      }
    }
  }

  private Optional<JobStatus> ended(LineSplitter splitter, Duration left) {
    JobStatus status;
    try {
      int looks = (int) Math.min(LOOKS, left.dividedBy(LOOK));
      status = job.present(job.lookOnce(splitter.next(), CHUNK, looks));
    } catch (RecoveryException e) {
      if (!ConnectionFailures.is(e)) {
        throw e;
      }
      seen = e.found();
      rest(left);
      return Optional.empty();
    }
    pause = FIRST_PAUSE;
    splitter.add(status.output().array());
    if (status.size() <= RemoteJob.RESULT_BYTES) {
      output.writeBytes(status.output().array());
    }
    seen = "still running, " + status.size() + " bytes of output";
    return status.state() != JobStatus.State.RUNNING && splitter.next() >= status.size()
        ? Optional.of(status)
        : Optional.empty();
  }

  private void rest(Duration left) {
    try {
      clock.pause(left.compareTo(pause) < 0 ? left : pause);
    } catch (InterruptedException e) {
      throw StillRunning.on(
          failures.host(),
          failures.interrupted("following " + job, "nothing: the command keeps running", e));
    }
    Duration twice = pause.multipliedBy(2);
    pause = twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
  }
}
