package io.clusterrecovery.internal.shared.files;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Checks a command's standard output at its end, because Java swallows each failed write. */
public final class StandardOutput {
  private static final int NOT_WRITTEN = 7;

  private StandardOutput() {}

  /** {@return the command's exit status, or 7 in place of 0 if output was lost} */
  public static int check(String command, int status, PrintStream out, PrintStream err) {
    if (!out.checkError()) {
      return status;
    }
    // A reader such as head closes its pipe on purpose, and needs no message.
    if (!isPipe()) {
      err.println(command + ": the standard output could not be written. Is the disk full?");
    }
    return status == 0 ? NOT_WRITTEN : status;
  }

  private static boolean isPipe() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString().startsWith("pipe:");
    } catch (IOException e) {
      return false;
    }
  }
}
