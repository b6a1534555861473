package io.clusterrecovery.etcd.internal.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.net.Certificates;
import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Chains as sites have them. The test is here because this module can issue certificates. */
class CertificateChainsTest {
  private static final Map<String, KeyPair> KEYS = new HashMap<>();
  private static final Map<String, X509Certificate> ISSUED = new HashMap<>();

  @BeforeAll
  static void issueAll() throws Exception {
    issue("root", "root", true);
    ISSUED.put("old-root", ISSUED.get("root"));
    issue("root", "root", true);
    issue("root2", "root2", true);
    issue("foreign", "root2", false);
    issue("leaf", "root", false);
    issue("below-leaf", "leaf", false);
    issue("middle", "root", true);
    issue("deep", "middle", false);
    issue("never-valid", "root", false);
  }

  @ParameterizedTest
  @CsvSource({
    "leaf, root, true",
    "leaf, leaf, true",
    "leaf, root2 old-root, true",
    "root, old-root, true",
    "deep middle, root, true",
    "deep foreign root middle, root, true",
    "deep, middle, true",
    "never-valid, root, true",
    "never-valid, root2, false",
    "deep, root, false",
    "foreign root, root, false",
    "foreign middle, root, false",
    "below-leaf leaf, root, false"
  })
  void isTrusted_expiredChain_dependsOnlyOnThePathOfItsFirstCertificate(
      String chain, String authorities, boolean trusted) {
    assertThat(Certificates.isTrusted(named(chain), named(authorities))).isEqualTo(trusted);
  }

  private static List<X509Certificate> named(String names) {
    return Stream.of(names.split(" ", -1)).map(ISSUED::get).toList();
  }

  private static void issue(String name, String issuer, boolean authority) throws Exception {
    KEYS.putIfAbsent(name, KeyPairGenerator.getInstance("EC").generateKeyPair());
    Instant start = Instant.parse("2020-01-01T00:00:00Z").minusSeconds(ISSUED.size());
    var signed =
        new JcaX509v3CertificateBuilder(
                subject(issuer),
                BigInteger.valueOf(ISSUED.size() + 1L),
                Date.from(start),
                Date.from(start.plusSeconds(name.equals("never-valid") ? -100 : 100)),
                subject(name),
                requireNonNull(KEYS.get(name)).getPublic())
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(authority))
            .build(
                new JcaContentSignerBuilder("SHA256withECDSA")
                    .build(requireNonNull(KEYS.get(issuer)).getPrivate()));
    ISSUED.put(name, Certificates.first(signed.getEncoded()));
  }

  /** Both roots have one name, as those of two kubeadm clusters do. */
  private static X500Name subject(String name) {
    return new X500Name("CN=" + name.replace("2", ""));
  }
}
