package io.clusterrecovery.k8s;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;

/** Runs a host script on this machine. A test passes only paths of its own folder. */
public final class RunHere {
  private RunHere() {}

  /** {@return the result, with the error output as part of the output} */
  public static CommandResult run(Command command) {
    try {
      Process process = new ProcessBuilder(command.arguments()).redirectErrorStream(true).start();
      process.getOutputStream().close();
      String out = new String(process.getInputStream().readAllBytes(), UTF_8);
      return new CommandResult(process.onExit().join().exitValue(), out, "", Duration.ZERO);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
