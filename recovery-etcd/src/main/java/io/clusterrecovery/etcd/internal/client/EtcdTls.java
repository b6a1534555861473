package io.clusterrecovery.etcd.internal.client;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.grpc.netty.GrpcSslContexts;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The certificates that a client needs to be trusted by etcd, and to trust it. */
public sealed interface EtcdTls permits CachedTls, EtcdTls.PemFiles, EtcdTls.Given {

  /**
   * {@return it, as connections use it}
   *
   * @throws IOException if a file cannot be read
   * @throws RefusedException if one is missing, or does not hold what it should
   */
  SslContext context() throws IOException;

  /** {@return the same files, with the password of the key} */
  EtcdTls withKeyPassword(Secret password);

  /**
   * {@return the file with the client's certificate, as PEM}
   *
   * @throws IOException if it cannot be read
   */
  byte[] clientCertificate() throws IOException;

  /** {@return the name that all servers must prove, in place of their endpoints' own} */
  default Optional<String> authority() {
    return Optional.empty();
  }

  /** The context that a caller has made for jetcd. */
  record Given(SslContext context, Optional<String> authority) implements EtcdTls {
    @Override
    public EtcdTls withKeyPassword(Secret password) {
      return this;
    }

    @Override
    public byte[] clientCertificate() throws IOException {
      throw new IOException("it does not show its certificate, and so not etcd's user");
    }

    @Override
    public String toString() {
      return "jetcd's SslContext";
    }
  }

  /** A file's content, and its path as messages name it. */
  record PemBytes(String name, ByteBuffer content) {
    static PemBytes of(String name, byte[] content) {
      return new PemBytes(name, ByteBuffer.wrap(content));
    }
  }

  /** The authority's file, the client's certificate and its key. */
  sealed interface PemFiles extends EtcdTls permits LocalFiles, HostFiles {
    /**
     * {@return the three files, in that order}
     *
     * @throws IOException as {@link #context()}
     */
    List<PemBytes> read() throws IOException;

    /** {@return whether each connection reads them again, since somebody may replace them} */
    boolean readAgain();

    @Nullable Secret password();

    @Override
    PemFiles withKeyPassword(Secret password);

    @Override
    default SslContext context() throws IOException {
      return context(read());
    }

    /**
     * {@return what is made of files with these contents}
     *
     * @throws IOException as {@link #context()}
     */
    default SslContext context(List<PemBytes> files) throws IOException {
      List<PemFile> parsed =
          files.stream().map(file -> PemFile.of(file.name(), file.content().array())).toList();
      return of(parsed.get(0), parsed.get(1), parsed.get(2), password());
    }
  }

  /** Files on this machine. */
  record LocalFiles(Path ca, Path certificate, Path key, @Nullable Secret password)
      implements PemFiles {
    public LocalFiles(Path ca, Path certificate, Path key) {
      this(ca, certificate, key, null);
    }

    @Override
    public LocalFiles withKeyPassword(Secret given) {
      return new LocalFiles(ca, certificate, key, given);
    }

    @Override
    public List<PemBytes> read() throws IOException {
      return List.of(read(ca), read(certificate), read(key));
    }

    private static PemBytes read(Path file) throws IOException {
      requireReadable(file);
      return PemBytes.of("'" + file + "'", InputLimit.CREDENTIAL.read(file));
    }

    @Override
    public boolean readAgain() {
      return true;
    }

    @Override
    public byte[] clientCertificate() throws IOException {
      return InputLimit.CREDENTIAL.read(certificate);
    }

    private static void requireReadable(Path file) {
      if (Files.isRegularFile(file) && Files.isReadable(file)) {
        return;
      }
      String why = Files.exists(file) ? "is not a file that can be read" : "does not exist";
      throw refused("The file '%s', given with %s, %s.".formatted(file, Setting.TLS, why));
    }
  }

  /** Files on a host, which are read as root and kept in memory alone. */
  record HostFiles(
      RemoteHost host, String ca, String certificate, String key, @Nullable Secret password)
      implements PemFiles {
    public HostFiles(RemoteHost host, String ca, String certificate, String key) {
      this(host, ca, certificate, key, null);
    }

    @Override
    public HostFiles withKeyPassword(Secret given) {
      return new HostFiles(host, ca, certificate, key, given);
    }

    @Override
    public List<PemBytes> read() {
      return Concurrently.map(
          List.of(ca, certificate, key),
          path -> PemBytes.of("'%s' on %s".formatted(path, labelOf(host)), read(path)));
    }

    @Override
    public boolean readAgain() {
      return false;
    }

    @Override
    public byte[] clientCertificate() {
      return read(certificate);
    }

    private byte[] read(String path) {
      return host.read(path)
          .orElseThrow(() ->
              refused(
                  "The file '%s' on %s, given with %s, does not exist."
                      .formatted(path, labelOf(host), Setting.TLS_FROM)));
    }

    @Override
    public String toString() {
      return "%s, %s and %s of %s".formatted(ca, certificate, key, labelOf(host));
    }
  }

  /**
   * The key passes through a key store in memory. That of PKCS#12, which is the default, encrypts
   * the key with a password by 10,000 rounds: a tenth of a second for each connection of a young
   * process.
   */
  private static SslContext of(
      PemFile ca, PemFile certificate, PemFile key, @Nullable Secret password) throws IOException {
    List<X509Certificate> chain = certificate.certificates();
    PrivateKey own = key.key(password);
    if (!PrivateKeys.fit(own, chain.get(0).getPublicKey())) {
      throw PemFile.refused(
          "The private key in %s does not belong to the certificate in %s."
              .formatted(key, certificate),
          "Give the certificate and the key that were made together.",
          null);
    }
    SslContext context =
        GrpcSslContexts.forClient()
            .keyStoreType("JKS")
            .trustManager(ca.certificates())
            .keyManager(own, chain)
            .build();
    // For its first engine, Netty 4.1 loads all of Bouncy Castle's provider. On a busy machine that
    // takes seconds, which must not count against the limits of a handshake and a call.
    ReferenceCountUtil.release(context.newEngine(UnpooledByteBufAllocator.DEFAULT));
    return context;
  }

  private static RefusedException refused(String found) {
    return Refusals.refused(
        Code.ETCD_ACCESS_DENIED, found, "Correct the path, or the owner and mode of the file.");
  }
}
