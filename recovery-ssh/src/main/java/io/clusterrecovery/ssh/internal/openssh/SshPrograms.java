package io.clusterrecovery.ssh.internal.openssh;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.host.FailedObservation.Reach;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.ssh.internal.Failures;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Starts ssh and its companions on this machine. */
final class SshPrograms {
  static final File NOTHING = new File("/dev/null");

  /** macOS has no setsid. */
  private static final String DETACHED =
      "trap '' HUP INT QUIT; command -v setsid >/dev/null && exec setsid \"$@\"; exec \"$@\"";

  /** ssh leaves an ignored signal ignored: {@code client_loop} in OpenSSH's clientloop.c. */
  private static final String ATTACHED = "trap '' HUP INT QUIT; exec \"$@\"";

  private SshPrograms() {}

  /**
   * {@return a program without the terminal} It cannot ask, and Ctrl-C does not end it in the
   * middle of a change.
   */
  static ProcessBuilder detached(List<String> words) {
    return wrap(DETACHED, words);
  }

  /** {@return a program that may ask at the terminal} */
  static ProcessBuilder attached(List<String> words) {
    return wrap(ATTACHED, words);
  }

  private static ProcessBuilder wrap(String script, List<String> words) {
    ProcessBuilder program =
        new ProcessBuilder(HostScripts.command("/bin/sh", "sh", script, words).arguments());
    // Otherwise ssh opens a window for its question: read_passphrase in OpenSSH's readpass.c.
    program.environment().putIfAbsent("SSH_ASKPASS_REQUIRE", "never");
    return program;
  }

  static Process start(ProcessBuilder program, Failures failures) {
    try {
      return program.start();
    } catch (IOException e) {
      throw unusable(e, failures);
    }
  }

  static RefusedException unusable(IOException cause, Failures failures) {
    return Reach.NOT_ASKED.mark(
        failures.refused(
            Code.HOST_UNREACHABLE,
            "this machine cannot run ssh: " + FailureText.of(cause) + ".",
            "Check that OpenSSH's ssh is in PATH, and that this program may start processes and write temporary files.",
            cause));
  }

  /** Ends a process and its children. Unlike {@link Process#destroy}, never waits for a pipe. */
  static void end(Process process) {
    process.descendants().forEach(ProcessHandle::destroy);
    process.toHandle().destroy();
  }

  /**
   * {@return a path as one word of an option} ssh splits it as {@code argv_split} in its misc.c
   * does, and expands tokens.
   */
  static String quote(Path path) {
    return '"'
        + path.toAbsolutePath()
            .toString()
            .replace("%", "%%")
            .replace("\\", "\\\\")
            .replace("\"", "\\\"")
        + '"';
  }
}
