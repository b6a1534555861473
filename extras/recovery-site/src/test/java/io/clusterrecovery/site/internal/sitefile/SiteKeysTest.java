package io.clusterrecovery.site.internal.sitefile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.InvalidSiteException;
import io.clusterrecovery.site.PlatformType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteKeysTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "kubeadm | kubernetes: {port: abc} | 4: 'abc' is not a port",
        "kubeadm | kubernetes: {kubeconfig: gone} | 4: the file ",
        "kubeadm | etcd: {port: 0} | 4: '0' is not a port",
        "kubeadm | aws: {targetZone: [a, b]} | 4: 'targetZone' needs one text",
        "kubeadm | aws: {zone: my zone} | 4: 'my zone' is not the id or the name",
        "kubeadm | aws: {endpoint: localhost} | 4: 'endpoint' needs a URL",
        "kubeadm | aws: {profile: of-nobody} | 4: AWS cannot be used from this machine: there is no profile",
        "kubeadm | aws: {region: eu west} | 4: 'eu west' is not a region",
        "kubeadm | aws:;  targetGroups:;  - arn:aws:elasticloadbalancing:r:1:targetgroup/a/1;  - api | 7: 'api' is not the ARN",
        "kubeadm | ;  b: {address: 10.0.0.2, instance: b} | 5: 'b' is not an instance id",
        "kubeadm | ;  b: {address: 10.0.0.2, dns: b};aws: {zone: Z1} | 3: the site file has a zone, but no 'dns' for master a",
        "kubeadm | systemd: {nonsense: 1} | 4: 'nonsense' is in the section 'systemd', but the platform is 'kubeadm'",
        "kubeadm | systemd: 1 | 4: 'systemd' needs keys",
        "kubeadm | kubeadm: {join: yes} | 4: 'join' needs keys",
        "systemd | systemd: {restarting: [a b]} | 4: ",
        "openshift4 | openshift4: {ovn: some} | 4: 'some' is not all, masters or none",
      })
  void read_wrongValue_warnsWithItsLine(String platform, String rest, String warning)
      throws IOException {
    assertThat(warnings(platform, rest))
        .singleElement()
        .asString()
        .contains("site.yaml, line " + warning);
  }

  @Test
  void read_correctValues_giveNoWarning() throws IOException {
    Files.createFile(folder.resolve("key.pub"));
    for (String zone : List.of("Z0123", "/hostedzone/Z0123", "Corp.Test.", "internal")) {
      assertThat(
              warnings(
                  "kubeadm",
                  "systemd:;ssh: {identity: key};backup: {signingKey: elsewhere};aws: {zone: %s}"
                      .formatted(zone)))
          .isEmpty();
    }
  }

  @Test
  void read_eachKeyOfEachPlatform_isChecked() throws IOException {
    for (PlatformType platform : ClusterDescription.reader().platforms()) {
      for (String key : platform.settings()) {
        assertThat(warnings(platform.name(), "%s: {%s: [[]]}".formatted(platform.name(), key)))
            .as(key)
            .hasSize(1);
      }
    }
  }

  /** No locale can encode half a surrogate pair. */
  @Test
  void read_pathThatTheLocaleCannotEncode_namesLineAndCure() {
    assertThatThrownBy(() -> warnings("kubeadm", "snapshotFolder: \"\\ud800\""))
        .isInstanceOf(InvalidSiteException.class)
        .hasMessageContainingAll("line 4", "LC_ALL=C.UTF-8");
  }

  private List<String> warnings(String platform, String rest) throws IOException {
    String text = "platform: %s;masters:;  a: 10.0.0.1;%s".formatted(platform, rest);
    try (ClusterDescription cluster =
        ClusterDescription.read(
            Files.writeString(folder.resolve("site.yaml"), text.replace(';', '\n')))) {
      return cluster.warnings();
    }
  }
}
