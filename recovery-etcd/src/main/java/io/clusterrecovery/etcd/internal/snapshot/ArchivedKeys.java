package io.clusterrecovery.etcd.internal.snapshot;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Finds kubeadm's keys in a tar archive of a master's folders, which may be in gzip. */
public final class ArchivedKeys {
  private static final String KEY = "/sa.key";

  private ArchivedKeys() {}

  /**
   * {@return the command that reads the archive, and unpacks only the folder {@code pki} on a host}
   * It replaces no file. Empty for any other file, and if the folder is not at its usual place.
   */
  public static Optional<List<String>> findCommand(Path file) {
    List<String> names = new ArrayList<>();
    boolean zipped;
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      in.mark(PackedFile.HEAD);
      PackedFile format = PackedFile.of(in.readNBytes(PackedFile.HEAD)).orElse(null);
      in.reset();
      zipped = format == PackedFile.GZIP;
      if (!zipped && format != PackedFile.TAR) {
        return Optional.empty();
      }
      try (InputStream tar = zipped ? new GZIPInputStream(in) : in) {
        new ArchiveEntries().readTar(tar, (name, _) -> names.add(name));
      }
    } catch (IOException e) {
      // The inspection has found a snapshot in it, so this is another kind of packing.
      return Optional.empty();
    }
    return names.stream()
        .filter(name -> name.matches("(\\./)?etc/kubernetes/pki" + KEY))
        .findFirst()
        .map(name ->
            List.of(
                "tar",
                "-C",
                "/",
                "--skip-old-files",
                zipped ? "-xzf" : "-xf",
                "-",
                name.replace(KEY, "")));
  }
}
