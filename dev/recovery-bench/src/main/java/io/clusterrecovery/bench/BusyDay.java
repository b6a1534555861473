package io.clusterrecovery.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.clusterrecovery.backup.internal.archive.BackupName;
import io.clusterrecovery.backup.internal.archive.Segment;
import io.clusterrecovery.backup.internal.archive.SegmentBody;
import io.clusterrecovery.backup.internal.archive.SegmentHeader;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.backup.internal.store.StoreNames;
import io.clusterrecovery.etcd.internal.snapshot.KeyChange;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A million changes to 20,000 keys, the same ones every time. A value has 1 KiB, half of it random.
 */
final class BusyDay {
  static final int CHANGES = 1_000_000;
  static final int KEYS = 20_000;

  private static final int PERIODS = 24 * 60 * 12;
  private static final byte[] OBJECT =
      "{\"kind\":\"Lease\",\"spec\":{}}   ".repeat(40).getBytes(UTF_8);

  private final Random random = new Random(1);

  /** {@return the next change, as a watch sends it} */
  KeyValue next(long revision) {
    byte[] value = Arrays.copyOf(OBJECT, 1024);
    byte[] own = new byte[value.length / 2];
    random.nextBytes(own);
    System.arraycopy(own, 0, value, own.length, own.length);
    return KeyValue.newBuilder()
        .setKey(ByteString.copyFromUtf8("/busy/" + random.nextInt(KEYS)))
        .setValue(ByteString.copyFrom(value))
        .setCreateRevision(revision)
        .setModRevision(revision)
        .setVersion(1)
        .build();
  }

  /** Writes them as a day's segments on a backup. The times are pressed into its first minutes. */
  void writeOn(Path backup, String recipient, SigningKey key) throws IOException {
    SignatureFile base =
        SignatureFile.parse(Files.readAllBytes(Path.of(backup + BackupName.SIGNATURE)));
    Path folder = Files.createDirectories(backup.resolveSibling(StoreNames.CHANGES));
    String previous = base.sha256();
    long revision = base.revision();
    for (int period = 1; period <= PERIODS; period++) {
      try (SegmentBody.Writer body = new SegmentBody.Writer(List.of(recipient))) {
        while (revision - base.revision() < (long) CHANGES * period / PERIODS) {
          body.add(new KeyChange(next(++revision).toByteArray(), false));
        }
        Instant time = base.time().plusSeconds(1 + period / 100);
        Segment segment =
            body.finish(
                new SegmentHeader(
                    base.name(), previous, time, revision, revision, true, "", Set.of()),
                Map.of(),
                key);
        try (OutputStream out = Files.newOutputStream(folder.resolve(segment.toString()))) {
          segment.writeTo(out);
        }
        previous = segment.digest();
      }
    }
  }
}
