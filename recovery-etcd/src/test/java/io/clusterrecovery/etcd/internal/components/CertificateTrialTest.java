package io.clusterrecovery.etcd.internal.components;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.internal.setup.Invocation;
import io.clusterrecovery.etcd.internal.setup.ProgramSettings;
import io.clusterrecovery.testkit.FakeHost;
import io.clusterrecovery.testkit.internal.lab.CertificateAuthority;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateTrialTest {
  private final FakeHost host = FakeHost.named("m0");

  @BeforeEach
  void writePairs() {
    for (String name : List.of("a", "b")) {
      CertificateAuthority own = CertificateAuthority.create(name);
      host.file("/" + name + ".crt", own.certificate()).file("/" + name + ".key", own.key());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "servingInfo: {namedCertificates: [{certFile: /a.crt, keyFile: /a.key}, {certFile: /b.crt, keyFile: %s}]}",
        "{servingInfo: {certFile: /a.crt, keyFile: /a.key}, storageConfig: {certFile: /b.crt, keyFile: %s}}"
      })
  void tryPairs_severalPairsInOneFile_comparesEachCertificateWithItsOwnKey(String config) {
    assertThat(tryPairs(config.formatted("/b.key"))).isEmpty();
    assertThat(tryPairs(config.formatted("/a.key")))
        .singleElement()
        .asString()
        .contains("/b.crt", "does not belong to the key /a.key");
  }

  private List<Mismatch> tryPairs(String config) {
    Invocation server =
        new Invocation(
            Invocation.Origin.POD,
            "kube-apiserver",
            List.of("kube-apiserver", "--openshift-config=/config"),
            "",
            Map.of(),
            path -> path,
            Optional.empty());
    return new CertificateTrial(host, Instant.EPOCH)
        .tryPairs(ProgramSettings.of(server, path -> Optional.of(config)));
  }
}
