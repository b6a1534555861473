package io.clusterrecovery.ssh.internal;

import io.clusterrecovery.Code;
import java.util.regex.Pattern;

/** The error messages of a host's programs. */
public final class HostErrorText {
  /** As dash, bash and env say that they cannot run a program. */
  private static final Pattern NO_PROGRAM =
      Pattern.compile(": (command )?not found|\\benv: .*: (No such file|Permission denied)");

  private HostErrorText() {}

  /** {@return what it is about, as far as that is known} */
  public static Code code(String said) {
    if (said.contains("No space left") || said.contains("quota exceeded")) {
      return Code.DISK_FULL;
    }
    if (NO_PROGRAM.matcher(said).find()) {
      return Code.TOOL_MISSING;
    }
    return said.contains("Read-only file system") ? Code.READ_ONLY : Code.COMMAND_FAILED;
  }
}
