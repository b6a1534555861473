package io.clusterrecovery.etcd.internal.client;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.Secret;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PemFileTest {
  private static final KeyPair EC = ClientPems.keys("EC");
  private static final X509Certificate FIRST = ClientPems.certificate("first", EC);
  private static final X509Certificate SECOND = ClientPems.certificate("second", EC);

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC", "Ed25519"})
  void key_inPkcs8_isRead(String algorithm) {
    PrivateKey key = ClientPems.keys(algorithm).getPrivate();
    assertThat(read(ClientPems.pkcs8(key)).key(null)).isEqualTo(key);
  }

  @Test
  void key_amongOtherThings_isRead() {
    String key = ClientPems.traditional(EC.getPrivate());
    String parameters =
        "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";
    for (String text :
        new String[] {
          parameters + key,
          "Bag Attributes\n  friendlyName: etcd\n" + key + "and more\n",
          ClientPems.written(FIRST) + key,
          key.replace("\n", "\r\n"),
          key.replace("\n", "\n    ").indent(4),
          "\ufeff" + key,
          key.strip(),
          key.replace("EC PRIVATE", "PRIVATE"),
        }) {
      assertThat(PrivateKeys.fit(read(text).key(null), EC.getPublic())).as(text).isTrue();
    }
    byte[] wide = ("\ufeff" + key).getBytes(UTF_16LE);
    assertThat(PrivateKeys.fit(PemFile.of("'wide'", wide).key(null), EC.getPublic())).isTrue();
  }

  @Test
  void certificates_ofAChain_areAllReadInOrder() {
    String text =
        "subject=first\r\n" + ClientPems.written(FIRST) + "\n\n" + ClientPems.written(SECOND);
    assertThat(read(text + ClientPems.pkcs8(EC.getPrivate())).certificates())
        .containsExactly(FIRST, SECOND);
  }

  @Test
  void key_withAPassword_isReadByThatPasswordAlone() throws Exception {
    // As openssl does it, this one writes the curve into the key itself.
    KeyPairGenerator keys = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
    keys.initialize(new ECGenParameterSpec("P-256"));
    KeyPair pair = keys.generateKeyPair();
    String old =
        ClientPems.traditional(
            pair.getPrivate(),
            new JcePEMEncryptorBuilder("AES-128-CBC")
                .setProvider(new BouncyCastleProvider())
                .build("x".toCharArray()));
    String now =
        ClientPems.written(
            new JcaPKCS8Generator(
                pair.getPrivate(),
                new JceOpenSSLPKCS8EncryptorBuilder(JcaPKCS8Generator.AES_256_CBC)
                    .setProvider(new BouncyCastleProvider())
                    .setPassword("x".toCharArray())
                    .build()));
    for (String text : new String[] {old, now}) {
      assertThat(PrivateKeys.fit(read(text).key(Secret.of("x")), pair.getPublic())).isTrue();
      RefusedException refused = refusal(() -> read(text).key(null));
      assertThat(refused).hasMessageContaining("'client.key' is encrypted with a password");
      assertThat(refused.next()).contains("keyPassword(secret)");
      assertThat(refusal(() -> read(text).key(Secret.of("y"))))
          .hasMessageContaining("The password does not open the private key in 'client.key'");
    }
  }

  @Test
  void anythingElse_isRefusedWithWhatItIs() {
    String key = ClientPems.pkcs8(EC.getPrivate());
    String certificate = ClientPems.written(FIRST);
    assertThat(refusal(() -> read(certificate).key(null)))
        .hasMessageContaining("'client.key' has no private key, only: CERTIFICATE");
    assertThat(refusal(() -> read(key).certificates()))
        .hasMessageContaining("'client.key' has no certificate, only: PRIVATE KEY");
    assertThat(refusal(() -> read("").key(null))).hasMessageContaining("is not a PEM file");
    assertThat(refusal(() -> PemFile.of("'a.der'", EC.getPrivate().getEncoded()).key(null)))
        .hasMessageContaining("'a.der' is not a PEM file");
    assertThat(refusal(() -> read(key.substring(0, 100)).key(null)))
        .hasMessageContaining("damaged or incomplete");
    assertThat(refusal(() -> read(key.replace("-----\nM", "-----\nA")).key(null)))
        .hasMessageContaining("damaged");
  }

  private static RefusedException refusal(
      org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
    RefusedException refused = catchThrowableOfType(RefusedException.class, call);
    assertThat(refused.code()).isEqualTo(Code.ETCD_ACCESS_DENIED);
    return refused;
  }

  private static PemFile read(String text) {
    return PemFile.of("'client.key'", text.getBytes(UTF_8));
  }
}
