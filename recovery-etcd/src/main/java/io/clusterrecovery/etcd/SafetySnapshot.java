package io.clusterrecovery.etcd;

import io.clusterrecovery.Printable;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A snapshot that a restore took for safety, or why there is none.
 *
 * @param file where it is on this machine, mode 0600, verified; empty if there is none
 * @param revision its revision; 0 if there is none
 * @param words what was saved, or why there is no snapshot
 */
public record SafetySnapshot(Optional<Path> file, long revision, String words) {

  @Override
  public String toString() {
    return Printable.line(
        file.map(path -> "%s, revision %s, of %s".formatted(path, revision, words))
            .orElse("none: " + words));
  }
}
