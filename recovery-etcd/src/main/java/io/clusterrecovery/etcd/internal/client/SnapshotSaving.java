package io.clusterrecovery.etcd.internal.client;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.OwnerOnly;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/** Takes a snapshot into a file: aside, verified, then renamed. */
public final class SnapshotSaving {
  /** After so long without a byte, a snapshot is given up. */
  public static final Duration STALLED = Duration.ofSeconds(30);

  private static final int BUFFER = 1 << 20;
  private static final int ATTEMPTS = 3;

  private final EtcdCluster cluster;
  private final Path file;

  private SnapshotSaving(EtcdCluster cluster, Path file) {
    this.cluster = cluster;
    this.file = file.toAbsolutePath();
  }

  public static Snapshot of(EtcdCluster cluster, Path file) {
    return new SnapshotSaving(cluster, file).save();
  }

  private Snapshot save() {
    if (Files.exists(file)) {
      throw refused(
          Code.FILE_UNWRITABLE, "the file exists already", "Give the name of a new file.", null);
    }
    return againIfCut(this::saveOnce);
  }

  private Snapshot saveOnce() {
    try {
      return savedAside();
    } catch (IOException e) {
      throw refused(
          Code.FILE_UNWRITABLE,
          "the file cannot be written: " + FailureText.of(e),
          "Correct the path or its permissions, or free some space.",
          e);
    }
  }

  private Snapshot savedAside() throws IOException {
    Path aside =
        Files.createTempFile(folder(), "." + file.getFileName(), ".part", OwnerOnly.file(file));
    try {
      write(aside);
      Snapshot saved = Snapshot.inspect(aside);
      if (saved.checksum() == Snapshot.Checksum.ABSENT) {
        throw refused(
            Code.SNAPSHOT_TRUNCATED,
            "the data that etcd sent does not end with a checksum",
            "Run it again. If it fails again, look at etcd's log.",
            null);
      }
      Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
      return new Snapshot(file, saved.size(), saved.sha256(), saved.checksum(), saved.contents());
    } finally {
      Files.deleteIfExists(aside);
    }
  }

  private void write(Path aside) throws IOException {
    EtcdEndpoints etcd = EtcdEndpoints.of(cluster);
    try (FileChannel channel = FileChannel.open(aside, StandardOpenOption.WRITE);
        EtcdClient client = etcd.connect(etcd.first())) {
      OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER);
      try (InputStream sent = client.snapshot(STALLED).content()) {
        sent.transferTo(out);
      }
      out.flush();
      channel.force(true);
    } catch (EtcdCallException e) {
      throw refusal(
          "The snapshot %s was not saved: etcd did not send it: %s."
              .formatted(file, FailureText.of(e)),
          e);
    }
  }

  /** A snapshot changes nothing, so its transfer begins anew if the connection breaks. */
  public static <T> T againIfCut(Supplier<T> transfer) {
    for (int attempt = 1; ; attempt++) {
      try {
        return transfer.get();
      } catch (RefusedException e) {
        if (e.code() != Code.CONNECTION_LOST || attempt == ATTEMPTS) {
          throw e;
        }
        LoggerFactory.getLogger(SnapshotSaving.class).warn("{} It is asked for again.", e.found());
      }
    }
  }

  /** {@return the refusal for a snapshot that etcd did not send} */
  public static RefusedException refusal(String found, EtcdCallException e) {
    if (Thread.currentThread().isInterrupted()) {
      return Refusals.refused(Code.INTERRUPTED, found, "Run it again when you are ready.", e);
    }
    if (e.kind() == EtcdCallException.Kind.NO_ANSWER && e.says(SnapshotDownload.BEGUN)) {
      return Refusals.refused(
          Code.CONNECTION_LOST,
          "The connection broke while the snapshot was on its way: %s."
              .formatted(FailureText.of(e)),
          "Run it again. If that repeats, check the network and the host's sshd, and whether etcd restarts.",
          e);
    }
    return e.kind() == EtcdCallException.Kind.ACCESS_DENIED
        ? Refusals.refused(
            Code.ETCD_ACCESS_DENIED, found, EtcdDenial.cure(found, "Check the certificates."), e)
        : Refusals.refused(
            Code.ETCD_UNREACHABLE, found, "Check the endpoint, and look at etcd's log.", e);
  }

  private Path folder() {
    Path parent = file.getParent();
    return parent == null ? file : parent;
  }

  private RefusedException refused(
      Code code, String found, String next, @org.jspecify.annotations.Nullable Exception cause) {
    return Refusals.refused(
        code, "The snapshot %s was not saved: %s.".formatted(file, found), next, cause);
  }
}
