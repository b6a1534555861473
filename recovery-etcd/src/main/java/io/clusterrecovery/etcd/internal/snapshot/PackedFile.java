package io.clusterrecovery.etcd.internal.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.Optional;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/**
 * Formats in which backup jobs keep snapshots, by their first bytes. A database of etcd begins with
 * eight zeros, so it is never taken for one.
 */
enum PackedFile {
  ZIP("PK\3\4", 0, "zip", Kind.ARCHIVE, ""),
  TAR("ustar", 257, "tar", Kind.ARCHIVE, ""),
  GZIP("\u001f\u008b", 0, "gzip", Kind.COMPRESSED, CompressorStreamFactory.GZIP),
  ZSTD("(\u00b5/\u00fd", 0, "zstd", Kind.COMPRESSED, CompressorStreamFactory.ZSTANDARD),
  // pzstd begins with a frame that decoders skip (contrib/pzstd/SkippableFrame.h of zstd).
  PZSTD("P*M\u0018", 0, "zstd", Kind.COMPRESSED, CompressorStreamFactory.ZSTANDARD),
  BZIP2("BZh", 0, "bzip2", Kind.COMPRESSED, CompressorStreamFactory.BZIP2),
  XZ("\u00fd7zXZ\0", 0, "xz", Kind.COMPRESSED, CompressorStreamFactory.XZ),
  LZ4("\4\"M\u0018", 0, "lz4", Kind.COMPRESSED, CompressorStreamFactory.LZ4_FRAMED),
  LEGACY_LZ4("\2!L\u0018", 0, "the legacy format of lz4", Kind.CLOSED, "Unpack"),
  LZMA("]\0\0", 0, "lzma", Kind.CLOSED, "Unpack"),
  SEVEN_ZIP("7z\u00bc\u00af'\u001c", 0, "7z", Kind.CLOSED, "Unpack"),
  OPENSSL("Salted__", 0, "openssl", Kind.CLOSED, "Decrypt"),
  AGE("age-encryption.org/", 0, "age", Kind.CLOSED, "Decrypt"),
  PGP("-----BEGIN PGP MESSAGE", 0, "PGP", Kind.CLOSED, "Decrypt");

  /** The number of a file's first bytes that tell its format. */
  static final int HEAD = 512;

  enum Kind {
    /** Holds files. */
    ARCHIVE,
    /** Holds one content. */
    COMPRESSED,
    /** Only a person can open it. */
    CLOSED
  }

  private final String mark;
  private final int at;
  private final String format;
  private final Kind kind;
  private final String reader;

  /**
   * @param reader the name of a compression in Commons Compress, or what a person has to do
   */
  PackedFile(String mark, int at, String format, Kind kind, String reader) {
    this.mark = mark;
    this.at = at;
    this.format = format;
    this.kind = kind;
    this.reader = reader;
  }

  static Optional<PackedFile> of(byte[] head) {
    return Arrays.stream(values()).filter(each -> each.begins(head)).findFirst();
  }

  private boolean begins(byte[] head) {
    return head.length >= at + mark.length()
        && new String(head, at, mark.length(), ISO_8859_1).equals(mark);
  }

  Kind kind() {
    return kind;
  }

  String reader() {
    return reader;
  }

  /** The description that follows the file's name. */
  String found() {
    return reader.equals("Decrypt") ? "is encrypted with " + format : "is packed with " + format;
  }

  String next() {
    return reader
        + " it first, then give the snapshot that was in it."
        + (this == AGE
            ? " For a safety snapshot of this SDK, give the key with --age-key, or use EncryptedSnapshot. For a backup, use 'recover backup verify', or give it to a restore with its site file."
            : "");
  }
}
