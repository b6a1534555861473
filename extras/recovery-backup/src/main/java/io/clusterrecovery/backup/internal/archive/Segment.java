package io.clusterrecovery.backup.internal.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.files.Sha256;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The file with the changes of one period: a signed header, an empty line, and the encrypted
 * changes. The header has their digest and that of its predecessor, so the signature of a chain's
 * last segment proves all of them.
 */
public final class Segment {
  /** No segment is longer. */
  public static final int LARGEST = 32 << 20;

  private static final String SIGNATURE = "signature: ";

  private final byte[] file;
  private final String head;
  private final Map<String, String> values = new HashMap<>();
  private final SegmentHeader header;
  private final String digest;

  private Segment(byte[] file) {
    this.file = file;
    int end = 1;
    while (end < Math.min(file.length, AsciiText.LIMIT)
        && (file[end - 1] != '\n' || file[end] != '\n')) {
      end++;
    }
    if (end >= Math.min(file.length, AsciiText.LIMIT)) {
      throw new IllegalArgumentException("it has no header");
    }
    this.head = new String(file, 0, end, StandardCharsets.ISO_8859_1);
    head.lines()
        .map(line -> line.split(": ", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> values.putIfAbsent(parts[0], parts[1]));
    this.header = SegmentHeader.of(this::value);
    this.digest = Sha256.hex(Arrays.copyOf(file, end));
  }

  static Segment of(SegmentHeader header, byte[] body, SigningKey key) {
    String signed = header.text() + "sha256: " + Sha256.hex(body) + "\n";
    ByteArrayOutputStream file = new ByteArrayOutputStream(body.length + 1024);
    file.writeBytes(
        (signed + SIGNATURE + key.sign(signed.getBytes(UTF_8)) + "\n\n").getBytes(UTF_8));
    file.writeBytes(body);
    return new Segment(file.toByteArray());
  }

  /**
   * {@return the segment in a file} The signature is not checked.
   *
   * @throws IllegalArgumentException with the reason, if it is none, or not the one of that name
   */
  public static Segment parse(SegmentName name, byte[] file) {
    Segment segment = new Segment(file);
    if (!segment.name().equals(name)) {
      throw new IllegalArgumentException("its header does not fit its name");
    }
    MessageDigest body = Sha256.newDigest();
    body.update(file, segment.bodyAt(), file.length - segment.bodyAt());
    if (!HexFormat.of().formatHex(body.digest()).equals(segment.value("sha256"))) {
      throw new IllegalArgumentException("its content does not have the signed SHA-256");
    }
    return segment;
  }

  private String value(String key) {
    return Optional.ofNullable(values.get(key))
        .orElseThrow(() -> new IllegalArgumentException("it has no line '%s'".formatted(key)));
  }

  public SegmentHeader header() {
    return header;
  }

  /** {@return the SHA-256 of the header with its signature} The successor names it. */
  public String digest() {
    return digest;
  }

  public SegmentName name() {
    return new SegmentName(
        header.backup(),
        header.time(),
        header.revision(),
        header.whole(),
        SegmentName.idOf(digest),
        SegmentName.idOf(header.previous()));
  }

  /** {@return whether the header's last line is that signer's signature of all others} */
  public boolean isSignedBy(String signer) {
    int last = head.lastIndexOf('\n', head.length() - 2) + 1;
    return head.startsWith(SIGNATURE, last)
        && SigningKey.verifies(
            signer, Arrays.copyOf(file, last), head.substring(last + SIGNATURE.length()).strip());
  }

  public int length() {
    return file.length;
  }

  public void writeTo(OutputStream out) throws IOException {
    out.write(file);
  }

  /**
   * {@return the changes} Prove the segment's origin first.
   *
   * @throws GeneralSecurityException if it was made for other keys
   */
  public SegmentBody open(List<Secret> keys) throws IOException, GeneralSecurityException {
    InputStream body = new ByteArrayInputStream(file, bodyAt(), file.length - bodyAt());
    try (InputStream plain = Envelope.opening(Channels.newChannel(body), keys)) {
      return SegmentBody.read(plain);
    }
  }

  private int bodyAt() {
    return head.length() + 1;
  }

  @Override
  public String toString() {
    return name().toString();
  }
}
