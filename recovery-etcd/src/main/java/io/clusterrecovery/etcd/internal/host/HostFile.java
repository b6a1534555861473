package io.clusterrecovery.etcd.internal.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.StepFailedException;
import java.util.List;

/** Small things done to files on a host as root, each verified by its exit status at least. */
public final class HostFile {
  private static final String WRITE =
      "umask 077 && mkdir -p \"$(dirname \"$1\")\" && cat > \"$1.part\" && sync \"$1.part\""
          + " && mv -T \"$1.part\" \"$1\"";

  private HostFile() {}

  /** Writes a file aside and renames it, mode 0600; its folder is made if it is missing. */
  public static void write(RemoteHost host, String path, Secret content) {
    must(host, Command.of("sh", "-c", WRITE, "sh", path).asRoot().stdin(content));
  }

  /** Runs a command that must succeed for the step to go on, and whose output must be whole. */
  public static CommandResult must(RemoteHost host, Command command) {
    CommandResult result = host.run(command);
    if (!result.succeeded()) {
      throw failed(host, command.toString(), result);
    }
    if (result.dropped() > 0) {
      throw new StepFailedException(
          Code.FILE_TOO_LARGE,
          "On %s, '%s' printed %d bytes more than the SDK keeps, so its output is incomplete."
              .formatted(host.name(), command, result.dropped()),
          List.of(),
          "nothing",
          "Find out on that host why the command prints so much, then run the step again.",
          null);
    }
    return result;
  }

  public static StepFailedException failed(RemoteHost host, String command, CommandResult result) {
    String firstLine = command.lines().findFirst().orElse("");
    return new StepFailedException(
        Code.COMMAND_FAILED,
        "On %s, '%s' ended with %s.".formatted(host.name(), firstLine, result.summary()),
        List.of(),
        firstLine,
        "Correct the cause on that host, then run the step again.",
        null);
  }
}
