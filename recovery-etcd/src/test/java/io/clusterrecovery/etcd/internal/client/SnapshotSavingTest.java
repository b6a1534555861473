package io.clusterrecovery.etcd.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.protobuf.ByteString;
import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.testkit.FakeClock;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.Status;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotSavingTest {
  @TempDir Path folder;
  private final FakeEtcd etcd = new FakeEtcd(new FakeClock());
  private Path file = Path.of("unset");

  @BeforeEach
  void sent() throws Exception {
    file = folder.resolve("saved.db");
    etcd.snapshot = BoltBytes.withTrailer(new EtcdBytes().put(1, "/a", "x").done());
  }

  @Test
  void save_fileThatIsThere_isRefusedAndItIsKept() throws Exception {
    Files.writeString(file, "an earlier one");

    assertRefused(Code.FILE_UNWRITABLE);
    assertThat(file).hasContent("an earlier one");
    assertThat(folder).isDirectoryNotContaining("glob:**.part");
  }

  @Test
  void save_whole_isThereForItsOwnerAlone() throws Exception {
    Snapshot saved = Snapshot.save(etcd.cluster(), file);

    assertThat(saved).isEqualTo(Snapshot.inspect(file));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    assertThat(folder).isDirectoryNotContaining("glob:**.part");
  }

  @Test
  void save_sentWithoutChecksum_isRefused() {
    etcd.snapshot = Arrays.copyOf(etcd.snapshot, etcd.snapshot.length - 32);

    assertRefused(Code.SNAPSHOT_TRUNCATED);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void save_endpointSilent_isRefused() {
    assertThat(refusal(FakeEtcd.unreachable()).code()).isEqualTo(Code.ETCD_UNREACHABLE);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void save_folderThatIsNotThere_isRefused() {
    file = folder.resolve("missing/saved.db");

    assertRefused(Code.FILE_UNWRITABLE);
  }

  @Test
  void download_messagesOfEtcd_givesTheLengthFirstAndThenAllBytes() throws Exception {
    SnapshotDownload download =
        new SnapshotDownload(URI.create("http://m0:2379"), Duration.ofSeconds(20));
    download.onNext(message("abc", 2));
    download.onNext(message("de", 0));
    download.onNext(message("s".repeat(32), 0));
    download.onCompleted();

    assertThat(download.begun().length()).isEqualTo(37);
    assertThat(download).hasContent("abcde" + "s".repeat(32));
  }

  @Test
  void download_noByteForTheLimit_isGivenUp() {
    SnapshotDownload download =
        new SnapshotDownload(URI.create("http://m0:2379"), Duration.ofMillis(20));
    download.onNext(message("abc", 2));

    assertThatThrownBy(download::readAllBytes)
        .hasMessageContaining("no data came for 20 ms, after 3 bytes");
  }

  @Test
  void download_connectionBreaksMidway_isAskedForThreeTimesAndNamed() {
    AtomicInteger attempts = new AtomicInteger();

    RefusedException refused =
        catchThrowableOfType(
            RefusedException.class,
            () ->
                SnapshotSaving.againIfCut(() -> {
                  attempts.incrementAndGet();
                  SnapshotDownload download =
                      new SnapshotDownload(URI.create("http://m0:2379"), Duration.ofSeconds(20));
                  download.onNext(message("abc", 2));
                  download.onError(
                      Status.UNAVAILABLE.withDescription("Network closed").asException());
                  throw SnapshotSaving.refusal(
                      "", catchThrowableOfType(EtcdCallException.class, download::readAllBytes));
                }));

    assertThat(attempts).hasValue(3);
    assertThat(refused.code()).isEqualTo(Code.CONNECTION_LOST);
    assertThat(refused.next()).startsWith("Run it again.");
  }

  private static SnapshotResponse message(String bytes, long remaining) {
    return SnapshotResponse.newBuilder()
        .setBlob(ByteString.copyFromUtf8(bytes))
        .setRemainingBytes(remaining)
        .build();
  }

  private void assertRefused(Code code) {
    assertThat(refusal(etcd.cluster()).code()).isEqualTo(code);
  }

  private RefusedException refusal(EtcdCluster cluster) {
    return catchThrowableOfType(RefusedException.class, () -> Snapshot.save(cluster, file));
  }
}
