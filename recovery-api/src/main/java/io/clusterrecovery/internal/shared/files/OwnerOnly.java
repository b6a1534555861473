package io.clusterrecovery.internal.shared.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Makes files with secrets readable only for their owner, if the file system supports POSIX
 * permissions. On other systems, such as Windows, a file gets the permissions of its folder.
 *
 * <p>Public only for the SDK's own modules; callers do not need it.
 */
public final class OwnerOnly {
  private static final String FILE = "rw-------";
  private static final String FOLDER = "rwx------";

  private OwnerOnly() {}

  /** {@return the attributes for a new file at that path or beside it} */
  public static FileAttribute<?>[] file(Path path) {
    return attributes(path, FILE);
  }

  /** {@return the attributes for a new folder at that path} */
  public static FileAttribute<?>[] folder(Path path) {
    return attributes(path, FOLDER);
  }

  /**
   * Makes an existing file readable only for its owner.
   *
   * @throws IOException if the file belongs to somebody else or does not exist
   */
  public static void restrict(Path file) throws IOException {
    if (isPosix(file)) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(FILE));
    }
  }

  private static FileAttribute<?>[] attributes(Path path, String mode) {
    if (!isPosix(path)) {
      return new FileAttribute<?>[0];
    }
    Set<PosixFilePermission> permissions = PosixFilePermissions.fromString(mode);
    return new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(permissions)};
  }

  /** {@return whether the file system of that path is one of POSIX} */
  private static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
