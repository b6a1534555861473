package io.clusterrecovery.backup.internal.store;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import java.io.IOException;
import java.nio.file.Path;

/** Turns the failures of a file system into refusals. */
public final class FolderFailures {
  private FolderFailures() {}

  public static RefusedException missingFolder(Path folder) {
    return refused(
        Code.FILE_UNREADABLE,
        "The folder %s does not exist.".formatted(folder),
        "Check the path, and mount the share if the folder is on one. The first backup creates the"
            + " folder.");
  }

  public static RefusedException unreadable(Path path, IOException failure) {
    return refused(
        Code.FILE_UNREADABLE,
        "%s cannot be read: %s.".formatted(path, FailureText.of(failure, path)),
        "Check the path and its mount, and run as the user who takes the backups.",
        failure);
  }

  /** Java tells the number of an error only by the C library's text for it. */
  public static RefusedException unwritable(Path folder, IOException failure) {
    String why = FailureText.of(failure, folder);
    if (why.contains("No space left") || why.contains("quota exceeded")) {
      return refused(
          Code.DISK_FULL,
          "The disk of %s is full: %s.".formatted(folder, why),
          "Free space there, for example by pruning old backups, then try again.",
          failure);
    }
    if (why.contains("Read-only file system")) {
      return refused(
          Code.READ_ONLY,
          "%s is on a read-only file system.".formatted(folder),
          "Mount it for writing, then try again. In a systemd unit, add the folder to"
              + " ReadWritePaths.",
          failure);
    }
    return refused(
        Code.FILE_UNWRITABLE,
        "The folder %s cannot be changed: %s.".formatted(folder, why),
        "Check the path, and that this user may write there, then try again.",
        failure);
  }
}
