package io.clusterrecovery.testkit;

import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.nio.file.Path;

/** The operating system that the hosts of a lab boot. */
public enum HostSystem {
  /** Debian 12, with systemd 252 and OpenSSH 9.2. */
  DEBIAN_12("recipe.sh"),
  /**
   * Debian 13, with systemd 257, OpenSSH 10.0 and {@code nft}. {@code bin/lab-install --host-system
   * debian-13} installs it.
   */
  DEBIAN_13("debian-13.sh");

  private final String recipe;

  HostSystem(String recipe) {
    this.recipe = recipe;
  }

  /** The system that {@code LAB_HOST_SYSTEM} names, else Debian 12. */
  static HostSystem ofEnvironment() {
    String named = System.getenv().getOrDefault("LAB_HOST_SYSTEM", "");
    return switch (named) {
      case "", "debian-12" -> DEBIAN_12;
      case "debian-13" -> DEBIAN_13;
      default ->
          throw new IllegalStateException(
              "LAB_HOST_SYSTEM must be debian-12 or debian-13, was " + named);
    };
  }

  Path rootfs() {
    return LabPaths.rootfs(recipe);
  }
}
