package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.testkit.internal.etcdfiles.BoltBytes;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveOutputStream;
import org.apache.commons.compress.archivers.ArchiveStreamFactory;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots as backup jobs leave them. */
class PackedFileTest {
  private static final Map<String, String> ONE = Map.of("a1", BoltBytes.member("m0", "m0.test"));

  @TempDir Path folder;
  private byte[] plain = new byte[0];

  @BeforeEach
  void make() throws Exception {
    plain = BoltBytes.withTrailer(BoltBytes.etcd(ONE));
  }

  /** First bytes as {@code file} knows them. */
  @ParameterizedTest
  @CsvSource({
    "377abcaf271c, is packed with 7z, Unpack it first",
    "02214c18, is packed with the legacy format of lz4, Unpack it first",
    "5d000080, is packed with lzma, Unpack it first",
    "53616c7465645f5f, is encrypted with openssl, Decrypt it first",
  })
  void inspect_onlyAPersonCanOpenIt_saysWhatToDo(String hex, String found, String next)
      throws Exception {
    byte[] file = new byte[10_240];
    byte[] mark = HexFormat.of().parseHex(hex);
    System.arraycopy(mark, 0, file, 0, mark.length);

    assertRefused(Code.SNAPSHOT_NOT_ETCD, write("snapshot", file), found, next);
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "zstd", "bzip2", "xz", "lz4-framed"})
  void inspect_compressed_isReadAsTheSnapshotInIt(String format) throws Exception {
    Path packed = write("s.db." + format, compressed(format, plain));

    Snapshot snapshot = Snapshot.inspect(packed);

    assertThat(snapshot.file()).hasBinaryContent(plain);
    assertThat(snapshot.checksum()).isEqualTo(Snapshot.Checksum.MATCHES);
    assertThat(snapshot).asString().startsWith("snapshot " + packed + ", ");
    assertThat(Snapshot.inspect(packed)).isEqualTo(snapshot);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar", "zip"})
  void inspect_archive_isReadAsTheSnapshotInIt(String format) throws Exception {
    byte[] archive = archive(format, "backup/notes.txt", new byte[9], "backup/snapshot.db", plain);
    for (byte[] content : List.of(archive, compressed("gz", archive))) {
      Path packed = write("backup", content);

      Snapshot snapshot = Snapshot.inspect(packed);

      assertThat(snapshot.file()).hasBinaryContent(plain);
      assertThat(snapshot).asString().startsWith("snapshot backup/snapshot.db in " + packed + ", ");
    }
  }

  @Test
  void inspect_packedByPzstd_isReadAsTheSnapshotInIt() throws Exception {
    byte[] frame = compressed("zstd", plain);
    ByteBuffer file = ByteBuffer.allocate(12 + frame.length).order(ByteOrder.LITTLE_ENDIAN);
    file.putInt(0x184d2a50).putInt(4).putInt(frame.length).put(frame);

    assertThat(Snapshot.inspect(write("s.db.zst", file.array())).file()).hasBinaryContent(plain);
  }

  @Test
  void inspect_archiveWithoutOneSnapshot_saysWhatIsInIt() throws Exception {
    Path none = write("none.tar", archive("tar", "notes.txt", new byte[9]));
    Path two = write("two.tar", archive("tar", "a.db", plain, "b.db", plain));

    assertRefused(
        Code.SNAPSHOT_NOT_ETCD,
        none,
        "has no snapshot of etcd in it, only: notes.txt.",
        "Give the file with the snapshot.");
    assertRefused(
        Code.SNAPSHOT_NOT_ETCD,
        two,
        "has 2 snapshots in it: a.db, b.db.",
        "Unpack it, then give one of the snapshots.");
  }

  @Test
  void inspect_tooManyLayers_namesTheLimit() throws Exception {
    byte[] packed = plain;
    for (int layer = 0; layer < 6; layer++) {
      packed = compressed("gz", packed);
    }

    assertRefused(
        Code.SNAPSHOT_NOT_ETCD, write("s.db.gz", packed), "more than 5 layers", "Give the file");
  }

  @Test
  void inspect_packedFileThatIsCutShort_isRefused() throws Exception {
    byte[] whole = compressed("gz", plain);
    Path cut = write("s.db.gz", Arrays.copyOf(whole, whole.length / 2));

    assertRefused(Code.SNAPSHOT_TRUNCATED, cut, "is incomplete", "Copy it again");
  }

  @Test
  void inspect_shortTextFile_isNotTakenForAnArchive() throws Exception {
    Path file = Files.write(folder.resolve("s.db"), "BZ".getBytes(ISO_8859_1));

    assertThatThrownBy(() -> Snapshot.inspect(file))
        .hasMessageContaining("is not an etcd snapshot");
  }

  @Test
  void inspect_unfinishedSave_saysThatItWasNeverFinished() throws Exception {
    byte[] whole = BoltBytes.withTrailer(BoltBytes.etcd(ONE));
    Path file = Files.write(folder.resolve("s.db.part"), Arrays.copyOf(whole, 8192));

    RefusedException refused =
        catchThrowableOfType(RefusedException.class, () -> Snapshot.inspect(file));

    assertThat(refused.code()).isEqualTo(Code.SNAPSHOT_TRUNCATED);
    assertThat(refused.next()).contains("never finished");
  }

  @Test
  void inspect_zerosAfterTheDatabase_areReadAsFarAsBboltAllocates() throws Exception {
    byte[] database = BoltBytes.etcd(ONE);
    Path allocated =
        write("a", compressed("zstd", Arrays.copyOf(database, database.length + (17 << 20))));
    byte[] zeros = compressed("zstd", new byte[16 << 20]);
    Path padded = write("p", compressed("zstd", database));
    for (int i = 0; i < 4; i++) {
      Files.write(padded, zeros, StandardOpenOption.APPEND);
    }

    Snapshot.inspect(allocated).release();
    assertRefused(
        Code.FILE_TOO_LARGE, padded, "more than 48 MiB of other bytes", "unpack it yourself");
  }

  @Test
  void inspect_databaseLargerThanTheDisk_isRefusedByItsHeader() throws Exception {
    ByteBuffer meta = ByteBuffer.wrap(plain.clone()).order(ByteOrder.LITTLE_ENDIAN);
    meta.putInt(24, 1 << 16).putLong(56, 1L << 27);
    long fnv = 0xcbf29ce484222325L;
    for (int at = 16; at < 72; at++) {
      fnv = (fnv ^ (meta.get(at) & 0xff)) * 0x100000001b3L;
    }
    Path file = write("s.gz", compressed("gz", meta.putLong(72, fnv).array()));

    assertRefused(Code.DISK_FULL, file, "needs 8796093022208 bytes", "on a disk with enough room");
  }

  @Test
  void inspect_damagedHeaderInAPackedFile_isRefusedAsDamage() throws Exception {
    plain[70] ^= 1;
    plain[BoltBytes.PAGE + 70] ^= 1;

    assertRefused(
        Code.SNAPSHOT_CORRUPT, write("s.gz", compressed("gz", plain)), "meta pages", "another");
  }

  @Test
  void inspect_decoderThatWantsGigabytes_isRefused() throws Exception {
    byte[] xz = compressed("xz", plain);
    // The size of the dictionary in the first block's header, and the header's checksum.
    xz[16] = 36;
    CRC32 checksum = new CRC32();
    checksum.update(xz, 12, 8);
    ByteBuffer.wrap(xz).order(ByteOrder.LITTLE_ENDIAN).putInt(20, (int) checksum.getValue());
    // A frame with a window of 1 GiB, as zstd --long=30 writes it.
    byte[] zstd = HexFormat.of().parseHex("28b52ffd00a009000041");

    assertRefused(Code.FILE_TOO_LARGE, write("x", xz), "72 MiB for xz", "unpack it yourself");
    assertRefused(Code.FILE_TOO_LARGE, write("z", zstd), "128 MiB for zstd", "unpack it yourself");
  }

  @Test
  void inspect_endlessNames_areRefused() throws Exception {
    byte[] tar = "n".repeat(3 << 20).getBytes(ISO_8859_1);
    TarArchiveEntry longName =
        new TarArchiveEntry("././@LongLink", TarConstants.LF_GNUTYPE_LONGNAME);
    longName.setSize(2 << 20);
    longName.writeEntryHeader(tar);
    byte[] gzip = ("\u001f\u008b\b\b" + "n".repeat(5 << 20)).getBytes(ISO_8859_1);

    assertRefused(Code.FILE_TOO_LARGE, write("t", tar), "1 MiB of headers", "another");
    assertRefused(Code.FILE_TOO_LARGE, write("g", gzip), "4 MiB of headers", "another");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar", "zip"})
  void inspect_largeFileBeforeTheSnapshot_isSkipped(String format) throws Exception {
    byte[] log = new byte[20 << 20];
    new Random(1).nextBytes(log);

    Snapshot snapshot = Snapshot.inspect(write("b", archive(format, "0.wal", log, "db", plain)));

    assertThat(snapshot.file()).hasBinaryContent(plain);
  }

  @Test
  void release_ofTwoInspections_deletesTheCopyWithTheLast() throws Exception {
    Path packed = write("s.gz", compressed("gz", plain));
    Snapshot first = Snapshot.inspect(packed);
    Snapshot second = Snapshot.inspect(packed);

    first.release();
    first.release();
    assertThat(second.file()).exists();
    second.release();

    assertThat(second.file().getParent()).doesNotExist();
    assertThat(second).asString().startsWith("snapshot " + packed + ", ");
    assertThat(Snapshot.inspect(packed).file()).hasBinaryContent(plain);
  }

  @Test
  void release_ofAFileThatIsNotPacked_keepsIt() throws Exception {
    Path file = write("s.db", plain);

    Snapshot.inspect(file).release();

    assertThat(file).exists();
  }

  private static byte[] compressed(String format, byte[] content) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out =
        new CompressorStreamFactory().createCompressorOutputStream(format, bytes)) {
      out.write(content);
    }
    return bytes.toByteArray();
  }

  /** Takes names and contents by turns. */
  private static byte[] archive(String format, Object... files) throws Exception {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ArchiveOutputStream<ArchiveEntry> out =
        new ArchiveStreamFactory().createArchiveOutputStream(format, bytes)) {
      for (int i = 0; i < files.length; i += 2) {
        byte[] content = (byte[]) files[i + 1];
        String name = (String) files[i];
        if (format.equals("tar")) {
          TarArchiveEntry entry = new TarArchiveEntry(name);
          entry.setSize(content.length);
          out.putArchiveEntry(entry);
        } else {
          out.putArchiveEntry(new ZipArchiveEntry(name));
        }
        out.write(content);
        out.closeArchiveEntry();
      }
    }
    return bytes.toByteArray();
  }

  private Path write(String name, byte[] content) throws Exception {
    return Files.write(folder.resolve(name), content);
  }

  private static void assertRefused(Code code, Path file, String found, String next) {
    RefusedException refused =
        catchThrowableOfType(RefusedException.class, () -> Snapshot.inspect(file));

    assertThat(refused.code()).isEqualTo(code);
    assertThat(refused.found()).contains(found);
    assertThat(refused.next()).contains(next);
  }
}
