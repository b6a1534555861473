package io.clusterrecovery.backup.internal.archive;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.exceptionfactory.jagged.RecipientStanzaReader;
import com.exceptionfactory.jagged.RecipientStanzaWriter;
import com.exceptionfactory.jagged.framework.stream.StandardDecryptingChannelFactory;
import com.exceptionfactory.jagged.framework.stream.StandardEncryptingChannelFactory;
import com.exceptionfactory.jagged.x25519.X25519KeyFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaReaderFactory;
import com.exceptionfactory.jagged.x25519.X25519RecipientStanzaWriterFactory;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import com.github.luben.zstd.util.Native;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.Secret;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.ReadableByteChannel;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.spec.SecretKeySpec;

/** zstd inside age, by Jagged. Compression comes first, because the JDK's ChaCha20 is slow. */
public final class Envelope {
  /** Each of zstd's threads takes some MiB outside the heap. */
  private static final int MOST_THREADS = 4;

  /** Without a buffer, the JDK's channel writes 8 KiB at a time. */
  private static final int WRITE = 256 << 10;

  private Envelope() {}

  /**
   * Refuses if zstd cannot work. Its library is unpacked into the temporary folder, and loaded from
   * there.
   */
  public static void requireZstd() {
    try {
      Native.load();
    } catch (LinkageError e) {
      throw refused(
          Code.TOOL_MISSING,
          "zstd's library cannot be loaded from the temporary folder %s, which may be full or mounted with noexec."
              .formatted(System.getProperty("java.io.tmpdir")),
          ScratchFile.ELSEWHERE,
          e);
    }
  }

  /**
   * {@return a stream that compresses and encrypts} Closing it seals a valid file whatever has
   * failed before, so publish the result only after success.
   */
  public static OutputStream sealing(OutputStream to, List<String> recipients) throws IOException {
    return sealing(
        new BufferedOutputStream(to, WRITE),
        recipients,
        Math.min(MOST_THREADS, Runtime.getRuntime().availableProcessors()));
  }

  /** Likewise. With no threads, the caller's own compresses. */
  static OutputStream sealing(OutputStream to, List<String> recipients, int threads)
      throws IOException {
    requireZstd();
    try {
      List<RecipientStanzaWriter> writers = new ArrayList<>();
      for (String recipient : recipients) {
        writers.add(X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient));
      }
      OutputStream encrypting =
          Channels.newOutputStream(
              new StandardEncryptingChannelFactory()
                  .newEncryptingChannel(Channels.newChannel(to), writers));
      // With threads of its own, zstd compresses while the caller encrypts.
      return new ZstdOutputStreamNoFinalizer(encrypting).setChecksum(true).setWorkers(threads);
    } catch (GeneralSecurityException e) {
      throw new IOException("age cannot encrypt: " + FailureText.of(e), e);
    }
  }

  /** {@return a stream that decrypts and decompresses} Damage shows only when it is reached. */
  static InputStream opening(ReadableByteChannel from, List<Secret> keys)
      throws IOException, GeneralSecurityException {
    requireZstd();
    List<RecipientStanzaReader> readers = new ArrayList<>();
    for (Secret key : keys) {
      readers.add(
          X25519RecipientStanzaReaderFactory.newRecipientStanzaReader(
              new String(key.reveal(), UTF_8)));
    }
    return new ZstdInputStreamNoFinalizer(
        Channels.newInputStream(
            new StandardDecryptingChannelFactory().newDecryptingChannel(from, readers)));
  }

  /**
   * {@return a recipient as age takes it}
   *
   * @throws IllegalArgumentException if it is none; the message does not quote it, since it may be
   *     a private key
   */
  public static String recipient(String text) {
    String recipient = text.strip().toLowerCase(Locale.ROOT);
    try {
      X25519RecipientStanzaWriterFactory.newRecipientStanzaWriter(recipient);
      return recipient;
    } catch (GeneralSecurityException | RuntimeException e) {
      throw new IllegalArgumentException(
          "a recipient is a public key of age, 'age1' and 58 more characters, as 'age-keygen -y FILE' prints it");
    }
  }

  /** {@return the recipient of a private key; empty if it is none} */
  public static Optional<String> recipientOf(Secret key) {
    try {
      return Optional.of(
          new X25519KeyFactory()
              .translateKey(new SecretKeySpec(key.reveal(), "X25519"))
              .toString());
    } catch (GeneralSecurityException | RuntimeException e) {
      return Optional.empty();
    }
  }
}
