package io.clusterrecovery.etcd.internal.shared.risks;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotEntry;
import io.clusterrecovery.etcd.internal.snapshot.SnapshotPatch;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.EtcdBytes;
import io.clusterrecovery.testkit.internal.etcdfiles.ProtobufBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The copy of a snapshot in which volumes have Retain. */
class RetainedCopyTest {
  private static final String FOLDER = "/registry/persistentvolumes/";

  @TempDir Path folder;

  /** Without other keys, bbolt keeps the bucket inline. */
  @ParameterizedTest
  @CsvSource({
    "Delete, true, 0, true",
    "Delete, false, 0, false",
    "Recycle, true, 500, false",
    "Recycle, false, 500, true"
  })
  void write_changesOnlyThePolicyOfTheNamedVolume(
      String policy, boolean protobuf, int otherKeys, boolean checksum) throws Exception {
    byte[] volume = protobuf ? protobuf(policy) : json(policy);
    EtcdBytes etcd =
        new EtcdBytes().put(1, FOLDER + "kept", volume).put(2, FOLDER + "other", volume);
    IntStream.range(0, otherKeys).forEach(i -> etcd.put(3 + i, "/key/" + i, "x".repeat(100)));
    etcd.put(1000, FOLDER + "kept", volume);
    byte[] bytes = checksum ? BoltBytes.withTrailer(etcd.done()) : etcd.done();
    Snapshot given = Snapshot.inspect(Files.write(folder.resolve("given.db"), bytes));

    Snapshot copy = retain(given);

    assertThat(ClusterState.read(copy, SnapshotEntry::value).all(Resource.VOLUME))
        .extracting(Item::policy)
        .containsExactly("Retain", policy);
    assertThat(Snapshot.diff(given, copy).objects()).hasSize(1);
    assertThat(Snapshot.inspect(copy.file()).checksum()).isEqualTo(Snapshot.Checksum.MATCHES);
    assertThat(given.file()).hasBinaryContent(bytes);
  }

  @Test
  void write_fileHasChangedSinceItsInspection_givesItNoNewChecksum() throws IOException {
    Path file = folder.resolve("given.db");
    Snapshot given =
        Snapshot.inspect(Files.write(file, new EtcdBytes().put(1, "/key", "one").done()));
    Files.write(file, new EtcdBytes().put(1, "/key", "two").done());

    assertThatThrownBy(() -> retain(given)).hasMessageContaining("has changed");
  }

  private Snapshot retain(Snapshot given) throws IOException {
    return SnapshotPatch.write(
        given,
        Set.of(FOLDER + "kept"),
        (key, value) -> StoredValue.withRetain(Resource.VOLUME, value),
        folder.resolve("copy.db"));
  }

  private static byte[] protobuf(String policy) {
    ProtobufBytes volume =
        new ProtobufBytes().message(2, new ProtobufBytes().text(5, policy).text(6, "Delete"));
    byte[] envelope = new ProtobufBytes().message(2, volume).done();
    return ("k8s\0" + new String(envelope, ISO_8859_1)).getBytes(ISO_8859_1);
  }

  /** The same field comes first at another place, after a letter of two bytes. */
  private static byte[] json(String policy) {
    String field = "{\"persistentVolumeReclaimPolicy\": \"%s\"}".formatted(policy);
    return "{\"ä\":%s,\"spec\":%s}".formatted(field, field).getBytes(UTF_8);
  }
}
