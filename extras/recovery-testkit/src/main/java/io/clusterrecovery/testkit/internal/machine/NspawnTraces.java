package io.clusterrecovery.testkit.internal.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The files that systemd-nspawn leaves in the machine's /run when it is killed. */
public final class NspawnTraces {
  private static final Path FOLDER = Path.of("/run/systemd/nspawn");

  private NspawnTraces() {}

  /** Removes the lock it held on the root directory of a host that is off, but still mounted. */
  public static void unlock(Path merged) {
    if (!Files.isDirectory(merged)) {
      return;
    }
    try {
      String name =
          "inode-"
              + Files.getAttribute(merged, "unix:dev")
              + ":"
              + Files.getAttribute(merged, "unix:ino");
      Files.deleteIfExists(FOLDER.resolve("locks").resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Removes the folders of that lab's hosts, and those that are empty without them. Another lab's
   * supervisor may be using them, or may have removed them already, so no command has to succeed.
   */
  public static void remove(String labId) {
    String own = FOLDER + "/propagate/crl-" + labId + "-*";
    run("find", FOLDER.toString(), "-depth", "-path", own, "-empty", "-delete");
    for (String each : List.of("propagate", "locks", "unix-export", "")) {
      run("rmdir", "--ignore-fail-on-non-empty", FOLDER.resolve(each).toString());
    }
  }

  private static void run(String... command) {
    Exec.run(Exec.LIMIT, new byte[0], List.of(command));
  }
}
