package io.clusterrecovery.ssh.internal.transfer;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.ssh.internal.Failures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Files on this machine. */
final class LocalFiles {

  private LocalFiles() {}

  static long size(Path file, Failures failures) {
    try {
      if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
        throw unreadable(
            file, "does not exist, is not a regular file, or may not be read", failures);
      }
      return Files.size(file);
    } catch (IOException e) {
      throw unreadable(file, "cannot be read: " + FailureText.of(e, file), failures);
    }
  }

  static RefusedException unreadable(Path file, String found, Failures failures) {
    return failures.refused(
        Code.FILE_UNREADABLE,
        "the local file " + file + " " + found + ".",
        "Use a file on this machine that this user may read.");
  }
}
