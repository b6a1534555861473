package io.clusterrecovery.etcd.internal.snapshot;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;

/**
 * Writes an inspected database to a file as {@code snapshot save} would: with mode 0600, and with
 * its SHA-256 at the end ({@code Snapshot} in etcd's server/etcdserver/api/v3rpc/maintenance.go).
 */
public final class SnapshotCopy {
  private SnapshotCopy() {}

  /** {@return the copy, as inspected} There is never half a file under its name. */
  public static Snapshot write(Snapshot from, Path to) throws IOException {
    Path folder = Files.createDirectories(requireNonNull(to.toAbsolutePath().getParent()));
    Path aside = Files.createTempFile(folder, "." + to.getFileName(), ".part", OwnerOnly.file(to));
    try {
      try (FileChannel channel = FileChannel.open(aside, StandardOpenOption.WRITE)) {
        OutputStream out = Channels.newOutputStream(channel);
        Files.copy(from.file(), out);
        if (from.checksum() == Snapshot.Checksum.ABSENT) {
          out.write(HexFormat.of().parseHex(from.sha256()));
        }
        channel.force(true);
      }
      Snapshot copy = Snapshot.inspect(aside);
      Files.move(aside, to, StandardCopyOption.ATOMIC_MOVE);
      return new Snapshot(to, copy.size(), copy.sha256(), copy.checksum(), copy.contents());
    } finally {
      Files.deleteIfExists(aside);
    }
  }

  static void appendChecksum(Path database) throws IOException {
    MessageDigest digest = Sha256.newDigest();
    Files.copy(database, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    Files.write(database, digest.digest(), StandardOpenOption.APPEND);
  }
}
