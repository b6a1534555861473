package io.clusterrecovery.ssh.internal.shell;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.ssh.internal.Bytes;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A command's exit status, with its output as bytes. */
public record CommandExit(
    int status, @Nullable String signal, Bytes out, Bytes err, long dropped, Duration took) {

  public CommandResult toResult() {
    return new CommandResult(status, signal, out.text(), err.text(), dropped, took);
  }

  String summary() {
    return toResult().summary();
  }
}
