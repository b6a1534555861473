package io.clusterrecovery.ssh.internal.config;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A command that tells by its exit status whether a part of an OpenSSH configuration applies. */
final class ConfigCommand {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private ConfigCommand() {}

  static boolean succeeds(List<String> arguments, String text) {
    try {
      Process process =
          new ProcessBuilder(arguments)
              .redirectInput(Redirect.from(new File("/dev/null")))
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.DISCARD)
              .start();
      try {
        if (process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
          return process.exitValue() == 0;
        }
      } finally {
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw SshConfig.unreadable("the shell for 'Match exec " + text + "' does not start.", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw SshConfig.unreadable("the thread was interrupted in 'Match exec " + text + "'.", e);
    }
    throw SshConfig.unreadable(
        "the command of 'Match exec %s' did not end within %s s."
            .formatted(text, LIMIT.toSeconds()),
        null);
  }
}
