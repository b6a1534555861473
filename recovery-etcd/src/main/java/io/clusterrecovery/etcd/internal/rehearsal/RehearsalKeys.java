package io.clusterrecovery.etcd.internal.rehearsal;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.internal.host.HostFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * A certificate that is authority, server and client at once, good for one rehearsal: without it,
 * any user of the host could read all of the cluster's secrets from the rehearsed etcd.
 *
 * @param folder where it is on this machine; only its owner can read it
 */
record RehearsalKeys(Path folder) implements AutoCloseable {
  private static final Duration KEYTOOL_LIMIT = Duration.ofMinutes(2);
  private static final String NAME = "rehearsal";

  /** Where etcd has users of its own, root is one of them, and may do everything. */
  private static final String USER = "CN=root";

  private static final String CERTIFICATE = RehearsalFolder.PATH + "/certificate.pem";
  private static final String KEY = RehearsalFolder.PATH + "/key.pem";
  private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

  /** Java has no interface of its own to make a certificate, but this program wherever it is. */
  static RehearsalKeys make() {
    try {
      RehearsalKeys keys = new RehearsalKeys(Files.createTempDirectory("cluster-recovery-"));
      keys.fill();
      return keys;
    } catch (IOException | GeneralSecurityException e) {
      throw unmade(FailureText.of(e), e);
    }
  }

  Path certificate() {
    return folder.resolve("certificate.pem");
  }

  Path key() {
    return folder.resolve("key.pem");
  }

  /** The flags by which etcd lets in nobody else. */
  static List<String> flags() {
    return List.of(
        "--client-cert-auth",
        "--peer-client-cert-auth",
        "--cert-file=" + CERTIFICATE,
        "--key-file=" + KEY,
        "--trusted-ca-file=" + CERTIFICATE,
        "--peer-cert-file=" + CERTIFICATE,
        "--peer-key-file=" + KEY,
        "--peer-trusted-ca-file=" + CERTIFICATE);
  }

  void give(RemoteHost host) {
    try (Secret key = Secret.of(Files.readAllBytes(key()));
        Secret certificate = Secret.of(Files.readAllBytes(certificate()))) {
      HostFile.write(host, KEY, key);
      HostFile.write(host, CERTIFICATE, certificate);
    } catch (IOException e) {
      throw unmade(FailureText.of(e), e);
    }
  }

  @Override
  public void close() {
    try {
      for (String name : List.of("certificate.pem", "key.pem", "store")) {
        Files.deleteIfExists(folder.resolve(name));
      }
      Files.delete(folder);
    } catch (IOException e) {
      throw unmade(folder + " cannot be deleted: " + FailureText.of(e, folder), e);
    }
  }

  private void fill() throws IOException, GeneralSecurityException {
    String password = UUID.randomUUID().toString();
    Path store = folder.resolve("store");
    runKeytool(store, password);
    KeyStore made = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(store)) {
      made.load(in, password.toCharArray());
    }
    write(certificate(), "CERTIFICATE", made.getCertificate(NAME).getEncoded());
    write(key(), "PRIVATE KEY", made.getKey(NAME, password.toCharArray()).getEncoded());
  }

  /** It begins a day early, since the host's clock may be slow. */
  private static void runKeytool(Path store, String password) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin/keytool").toString()));
    command.addAll(List.of("-genkeypair", "-alias", NAME, "-dname", USER));
    command.addAll(List.of("-keyalg", "EC", "-groupname", "secp256r1"));
    command.addAll(List.of("-startdate", "-1d", "-validity", "3", "-ext", "san=ip:127.0.0.1"));
    command.addAll(List.of("-storetype", "PKCS12", "-keystore", store.toString()));
    command.addAll(List.of("-storepass:env", "REHEARSAL_PASSWORD"));
    ProcessBuilder keytool = new ProcessBuilder(command).redirectErrorStream(true);
    keytool.environment().put("REHEARSAL_PASSWORD", password);
    Process running = keytool.start();
    int status = await(running);
    String said = new String(running.getInputStream().readAllBytes(), UTF_8);
    if (status != 0) {
      throw new IOException("keytool ended with %s: %s".formatted(status, said.strip()));
    }
  }

  private static int await(Process keytool) throws IOException {
    try {
      if (keytool.waitFor(KEYTOOL_LIMIT.toSeconds(), TimeUnit.SECONDS)) {
        return keytool.exitValue();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    keytool.destroyForcibly();
    throw new IOException(
        "keytool was interrupted, or took over " + KEYTOOL_LIMIT.toSeconds() + " s");
  }

  private static void write(Path file, String what, byte[] der) throws IOException {
    String pem = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n";
    Files.writeString(file, pem.formatted(what, LINES.encodeToString(der)));
  }

  private static RefusedException unmade(String why, Exception cause) {
    return refused(
        Code.UNEXPECTED,
        "The SDK could not create a certificate for the rehearsal: " + why,
        "Make sure that this user can write to the folder for temporary files.",
        cause);
  }
}
