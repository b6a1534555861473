package io.clusterrecovery.etcd.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.RecordingHost;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.Provider;
import java.security.Security;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptor;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdTlsTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC", "Ed25519"})
  void context_keyThatFits_isMade(String algorithm) throws Exception {
    KeyPair keys = ClientPems.keys(algorithm);
    Path certificate = file("client.crt", ClientPems.written(ClientPems.certificate("c", keys)));
    Path key =
        file(
            "client.key",
            algorithm.equals("Ed25519")
                ? ClientPems.pkcs8(keys.getPrivate())
                : ClientPems.traditional(keys.getPrivate()));
    assertThat(new EtcdTls.LocalFiles(certificate, certificate, key).context().isClient()).isTrue();
  }

  /** As in a program that has used the Kubernetes client. */
  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC", "Ed25519"})
  void context_keyThatFitsBesideBouncyCastle_isMade(String algorithm) throws Exception {
    Provider provider = new BouncyCastleProvider();
    Security.addProvider(provider);
    try {
      context_keyThatFits_isMade(algorithm);
    } finally {
      Security.removeProvider(provider.getName());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  void context_keyOfAnotherCertificate_isRefusedWithBothFiles(String other) throws Exception {
    Path certificate =
        file("client.crt", ClientPems.written(ClientPems.certificate("c", ClientPems.keys("EC"))));
    Path key = file("client.key", ClientPems.pkcs8(ClientPems.keys(other).getPrivate()));
    RefusedException refused =
        catchThrowableOfType(
            RefusedException.class,
            () -> new EtcdTls.LocalFiles(certificate, certificate, key).context());
    assertThat(refused)
        .hasMessageContaining(
            "The private key in '%s' does not belong to the certificate in '%s'"
                .formatted(key, certificate));
  }

  @Test
  void context_ofCachedFiles_isMadeAgainOnlyWhenOneWasReplaced() throws Exception {
    Path certificate = folder.resolve("client.crt");
    Path key = folder.resolve("client.key");
    replace(certificate, key);
    EtcdTls cached =
        new CachedTls(new EtcdTls.LocalFiles(certificate, certificate, key))
            .withKeyPassword(Secret.of("not needed"));
    SslContext first = cached.context();
    assertThat(cached.context()).isSameAs(first);

    replace(certificate, key);

    assertThat(cached.context()).isNotSameAs(first);
  }

  @Test
  void context_ofCachedFilesOfAHost_readsThemOnce() throws Exception {
    KeyPair keys = ClientPems.keys("EC");
    RecordingHost host =
        new RecordingHost("master-0")
            .holds("/crt", ClientPems.written(ClientPems.certificate("c", keys)))
            .holds("/key", ClientPems.pkcs8(keys.getPrivate()));
    EtcdTls cached = new CachedTls(new EtcdTls.HostFiles(host, "/crt", "/crt", "/key"));
    SslContext first = cached.context();

    host.lacks("/key");

    assertThat(cached.context()).isSameAs(first);
  }

  @Test
  void connect_encryptedKeyRefusedAndTheAdviceFollowed_hasAClient() throws Exception {
    KeyPair keys = ClientPems.keys("RSA");
    Path certificate = file("client.crt", ClientPems.written(ClientPems.certificate("c", keys)));
    PEMEncryptor password =
        new JcePEMEncryptorBuilder("AES-128-CBC")
            .setProvider(new BouncyCastleProvider())
            .build("x".toCharArray());
    Path key = file("client.key", ClientPems.traditional(keys.getPrivate(), password));
    URI url = URI.create("https://127.0.0.1:1");
    EtcdCluster.Builder etcd = EtcdCluster.at(url).tls(certificate, certificate, key);

    assertThatThrownBy(() -> EtcdEndpoints.of(etcd.build()).connect(url))
        .hasMessageContaining("keyPassword(secret)");

    try (EtcdClient client =
        EtcdEndpoints.of(etcd.keyPassword(Secret.of("x")).build()).connect(url)) {
      assertThat(client).isNotNull();
    }
  }

  private void replace(Path certificate, Path key) throws Exception {
    KeyPair keys = ClientPems.keys("EC");
    Files.writeString(certificate, ClientPems.written(ClientPems.certificate("c", keys)));
    Files.writeString(key, ClientPems.pkcs8(keys.getPrivate()));
  }

  private Path file(String name, String text) throws Exception {
    return Files.writeString(folder.resolve(name), text);
  }
}
