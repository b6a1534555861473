package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.HostErrorText;
import io.clusterrecovery.ssh.internal.Reconnecting;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs our scripts on a host, as root, and reads what they reply. */
public final class Scripts {
  private final Runner runner;
  private final Reconnecting reconnecting;
  private final Failures failures;

  public Scripts(Runner runner, Reconnecting reconnecting, Failures failures) {
    this.runner = runner;
    this.reconnecting = reconnecting;
    this.failures = failures;
  }

  /** Runs a script that is safe to run again, and does so when the connection breaks. */
  public Reply ask(String what, Script script, Duration limit, String... arguments) {
    return ask(what, script.with(arguments), null, limit);
  }

  /** Likewise, with what the script reads from standard input. */
  public Reply ask(String what, List<String> arguments, byte @Nullable [] stdin, Duration limit) {
    return reconnecting.repeating(what, () -> once(what, arguments, stdin, limit));
  }

  public Reply once(String what, List<String> arguments, byte @Nullable [] stdin, Duration limit) {
    CommandExit finished = runner.runAsRoot(what, arguments, stdin, limit);
    String said = finished.err().text();
    if (finished.status() != 0 || finished.dropped() > 0) {
      throw unusable(what, finished.summary(), said);
    }
    return Reply.parse(finished.out().array())
        .orElseThrow(() -> unusable(what, finished.summary(), said));
  }

  /** A script that was run outside of here, and gave no reply. */
  public StepFailedException unusable(String what, Exec exec) {
    String err = exec.err().text();
    return unusable(what, new CommandResult(exec.status(), "", err, Duration.ZERO).summary(), err);
  }

  private StepFailedException unusable(String what, String summary, String said) {
    return failures.failed(
        HostErrorText.code(said),
        what + " failed with " + summary + ".",
        "nothing",
        "Correct the problem on the host, then try again.");
  }
}
