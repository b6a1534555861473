package io.clusterrecovery.backup;

import com.google.protobuf.ByteString;
import io.clusterrecovery.backup.internal.archive.Segment;
import io.clusterrecovery.backup.internal.archive.SegmentBody;
import io.clusterrecovery.backup.internal.archive.SegmentHeader;
import io.clusterrecovery.backup.internal.archive.SignatureFile;
import io.clusterrecovery.backup.internal.archive.SigningKey;
import io.clusterrecovery.etcd.internal.snapshot.KeyChange;
import io.etcd.jetcd.api.KeyValue;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes segments on a backup of a {@link TestSite}, as a follower would. Each period has 5 s. */
final class TestChain {
  private final TestSite site;
  final Path backup;
  final SignatureFile base;
  final List<Path> files = new ArrayList<>();
  private String previous;
  private long revision;
  private Instant time;

  TestChain(TestSite site, Path backup) throws IOException {
    this.site = site;
    this.backup = backup;
    this.base = SignatureFile.parse(Files.readAllBytes(TestSite.signature(backup)));
    this.previous = base.sha256();
    this.revision = base.revision();
    this.time = base.time();
  }

  /** {@return a second follower that goes on from here} */
  TestChain branch() throws IOException {
    TestChain other = new TestChain(site, backup);
    other.previous = previous;
    other.revision = revision;
    other.time = time;
    return other;
  }

  /** Adds a period. Each change is {@code KEY=VALUE} or {@code -KEY}, and has its own revision. */
  TestChain add(String... changes) throws IOException {
    return add(site.signing, true, changes);
  }

  TestChain add(SigningKey signer, boolean whole, String... changes) throws IOException {
    try (SegmentBody.Writer body = new SegmentBody.Writer(TestSite.KEY.recipients())) {
      for (String change : changes) {
        body.add(change(change, ++revision));
      }
      time = time.plusSeconds(5);
      Segment segment =
          body.finish(
              new SegmentHeader(
                  base.name(), previous, time, revision, 10 * revision, whole, "", Set.of()),
              Map.of(),
              signer);
      files.add(Files.createDirectories(site.store.resolve("changes")).resolve(segment.toString()));
      try (OutputStream out = Files.newOutputStream(files.getLast())) {
        segment.writeTo(out);
      }
      previous = segment.digest();
    }
    return this;
  }

  /** Lets the next period begin with the backup's last revision once more. */
  TestChain overlapping() {
    revision--;
    return this;
  }

  /** {@return the time of the end of so many periods} */
  Instant after(int periods) {
    return base.time().plusSeconds(5L * periods);
  }

  private static KeyChange change(String text, long revision) {
    String[] parts = text.replaceFirst("^-", "").split("=", 2);
    KeyValue.Builder message =
        KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(parts[0])).setModRevision(revision);
    if (parts.length == 2) {
      message.setValue(ByteString.copyFromUtf8(parts[1])).setCreateRevision(revision).setVersion(1);
    }
    return new KeyChange(message.build().toByteArray(), parts.length == 1);
  }
}
