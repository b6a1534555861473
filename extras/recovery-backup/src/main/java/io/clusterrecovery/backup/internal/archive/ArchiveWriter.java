package io.clusterrecovery.backup.internal.archive;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes a backup as one stream: the large files, the small ones, and last the manifest. Not
 * thread-safe.
 */
public final class ArchiveWriter implements AutoCloseable {
  private static final int BLOCK = 64 << 10;
  private static final int CHECKSUM = 32;
  private static final int PRIVATE = 0600;
  private static final String ROOT = "root:root";

  private final Contents contents;
  private final OutputStream sealed;
  private final TarArchiveOutputStream tar;
  private final List<Manifest.Entry> written = new ArrayList<>();

  /** Begins a backup, encrypted to these recipients. */
  public ArchiveWriter(OutputStream to, List<String> recipients, Contents contents)
      throws IOException {
    this.contents = contents;
    // tar writes 512 bytes at a time whatever its block size, and each write to zstd is a native
    // call.
    this.sealed = new BufferedOutputStream(Envelope.sealing(to, recipients), BLOCK);
    this.tar = new TarArchiveOutputStream(sealed, BLOCK, UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    tar.setAddPaxHeadersForNonAsciiNames(true);
  }

  /**
   * Adds etcd's snapshot, and checks on the way that it ends with the SHA-256 of its other bytes.
   */
  public void addSnapshot(InputStream snapshot, long length) throws IOException {
    MessageDigest digest = begin(Contents.SNAPSHOT, length, PRIVATE, ROOT);
    copy(snapshot, length - CHECKSUM, digest);
    byte[] checksum = snapshot.readNBytes(CHECKSUM);
    if (!MessageDigest.isEqual(checksum, soFar(digest)) || snapshot.read() >= 0) {
      throw refused(
          Code.SNAPSHOT_CORRUPT,
          "The snapshot that etcd sent does not match its own checksum.",
          "Take the backup again. If it fails again, look at etcd's log.");
    }
    copy(new ByteArrayInputStream(checksum), CHECKSUM, digest);
    end(Contents.SNAPSHOT, length, digest);
  }

  /** Adds OpenShift's second file. */
  public void addStaticResources(InputStream file, long length) throws IOException {
    add(Contents.STATIC_RESOURCES, file, length, PRIVATE, ROOT);
  }

  /** Adds the small files and the manifest, and seals the backup. */
  public void finish() throws IOException {
    for (MasterFile file : contents.files()) {
      add(
          Contents.HOSTS + file.host() + file.path(),
          file.content().reveal(),
          file.mode(),
          file.owner());
    }
    if (contents.kubeadm().isPresent()) {
      add(Contents.KUBEADM, contents.kubeadm().get().getBytes(UTF_8), PRIVATE, ROOT);
    }
    add(
        Manifest.NAME,
        contents.manifest().with(contents.manifest().gaps(), List.copyOf(written)).bytes(),
        PRIVATE,
        ROOT);
    tar.close();
  }

  private void add(String name, byte[] content, int mode, String owner) throws IOException {
    add(name, new ByteArrayInputStream(content), content.length, mode, owner);
  }

  private void add(String name, InputStream content, long length, int mode, String owner)
      throws IOException {
    MessageDigest digest = begin(name, length, mode, owner);
    copy(content, length, digest);
    end(name, length, digest);
  }

  private MessageDigest begin(String name, long length, int mode, String owner) throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(length);
    entry.setMode(mode);
    entry.setNames(owner.substring(0, owner.indexOf(':')), owner.substring(owner.indexOf(':') + 1));
    entry.setModTime(FileTime.from(contents.manifest().name().time()));
    tar.putArchiveEntry(entry);
    return Sha256.newDigest();
  }

  private void copy(InputStream from, long length, MessageDigest digest) throws IOException {
    byte[] buffer = new byte[BLOCK];
    for (long left = length; left > 0; ) {
      int count = from.readNBytes(buffer, 0, (int) Math.min(left, BLOCK));
      if (count == 0) {
        throw refused(
            Code.SNAPSHOT_TRUNCATED,
            "The snapshot has ended %s bytes early.".formatted(left),
            "Take the backup again. If it fails again, look at etcd's log.");
      }
      digest.update(buffer, 0, count);
      tar.write(buffer, 0, count);
      left -= count;
    }
  }

  private void end(String name, long length, MessageDigest digest) throws IOException {
    tar.closeArchiveEntry();
    written.add(new Manifest.Entry(name, length, HexFormat.of().formatHex(digest.digest())));
  }

  private static byte[] soFar(MessageDigest digest) {
    try {
      return ((MessageDigest) digest.clone()).digest();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("the JDK's SHA-256 can be cloned", e);
    }
  }

  /** Frees zstd's memory. Without {@link #finish}, the file has no manifest, and is no backup. */
  @Override
  public void close() throws IOException {
    sealed.close();
  }
}
