package io.clusterrecovery.testkit.internal.machine;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * containerd's store with the images that a lab's first host has made. Each further host begins
 * with a copy, which saves it about 20 seconds.
 */
public final class SharedImages {
  /** containerd changes only its databases in place, so all other files can be hard links. */
  private static final String COPY =
      """
      cd "$0"
      cp -al . "$1"
      cp -a --remove-destination --parents -- */*.db "$1"
      """;

  private final Path store;

  public SharedImages(Path store) {
    this.store = store;
  }

  /** Boots a new host. The boot must end when the host has its images, and has run no pod. */
  public void boot(HostFolder host, Runnable boot) {
    synchronized (this) {
      if (!Files.exists(store)) {
        boot.run();
        copy(host.containerd(), store);
        return;
      }
    }
    copy(store, host.containerd());
    boot.run();
  }

  private static void copy(Path from, Path to) {
    Exec.ok("sh", "-ec", COPY, from.toString(), to.toString());
  }
}
