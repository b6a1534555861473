package io.clusterrecovery.cli.site;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Master;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("deprecation") // These released classes must keep working.
class SiteFileTest {
  private static final String SITE =
      """
      # Über alle Master
      platform: systemd
      systemd:
        restarting: [kube-apiserver, kube-controller-manager]
      masters:
        master-0: 10.0.0.10
        master-1: {address: 10.0.0.11, ssh: m1, peerUrl: 'https://etcd-1.example.com:2380'}
      ssh:
        identity: keys/id
        port: 2222
      """;

  @TempDir Path folder;

  @Test
  void read_wholeFile_givesWhatStandsThere() throws Exception {
    SiteFile site = SiteFile.read(written(SITE.getBytes(UTF_8)));

    assertThat(site.platform()).hasToString("systemd");
    assertThat(site.platformSettings().texts("restarting"))
        .containsExactly("kube-apiserver", "kube-controller-manager");
    assertThat(site.master("master-0").host()).isEqualTo(new Master("master-0", "10.0.0.10"));
    assertThat(site.master("master-0").ssh()).isEqualTo("10.0.0.10");
    assertThat(site.master("master-1").ssh()).isEqualTo("m1");
    assertThat(site.master("master-1").peerUrl())
        .hasValue(URI.create("https://etcd-1.example.com:2380"));
    assertThat(site.ssh().path("identity")).hasValue(folder.resolve("keys/id"));
    assertThat(site.ssh().port("port", 22)).isEqualTo(2222);
    assertThat(site.etcd().port("port", 2379)).isEqualTo(2379);
  }

  /** As Windows, editors and chats write files again. */
  @Test
  void read_otherEncodingOrLineEnds_isTheSameSite() throws Exception {
    String windows = SITE.replace("\n", "  \r\n");
    for (byte[] bytes :
        new byte[][] {
          windows.getBytes(UTF_8),
          ("\ufeff" + windows).getBytes(UTF_8),
          ("\ufeff" + windows).getBytes(UTF_16LE),
          SITE.getBytes(ISO_8859_1),
        }) {
      SiteFile site = SiteFile.read(written(bytes));

      assertThat(site.masters()).hasSize(2);
      assertThat(site.master("master-1").host().address()).isEqualTo("10.0.0.11");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "platform: k3s\\nmasters: {a: 10.0.0.1} | line 1: the platform 'k3s' is unknown. Valid: kubeadm, openshift4, openshift41, systemd.",
        "platform: kubeadm\\nmaster: {a: 10.0.0.1} | line 2: 'master' is unknown at the top level. Valid here: ",
        "platform: kubeadm\\nlost: [a] | line 2: 'lost' cannot be in a site file",
        "platform: kubeadm | line 1: 'masters' needs each master with its address.",
        "masters: {a: 10.0.0.1} | line 1: 'platform' is missing at the top level.",
        "platform: kubeadm\\nmasters:\\n  a:\\n    adress: 10.0.0.1 | line 4: 'adress' is unknown in 'a'. Valid here: address, alsoAt, dns, instance, member, peerUrl, roles, ssh.",
        "platform: kubeadm\\nmasters: {a: 1.1.1.1}\\nssh:\\n  port: ssh | line 4: 'ssh' is not a port, 1 to 65535.",
        "platform: kubeadm\\nmasters: {a: hello} | line 2: 'hello' is not an IP address.",
        "platform: kubeadm\\nmasters: [a, b] | line 2: 'masters' needs keys with values, such as 'key: value'.",
        "platform: kubeadm\\nmasters: {a: 1.1.1.1, a: 1.1.1.2} | line 2: 'a' is there twice.",
        "platform: kubeadm\\n\\tmasters: 1 | line 2: this is not valid YAML: ",
        "# nothing | is empty. 'recover init HOST' writes a site file.",
      })
  void read_wrongFile_saysFileLineAndWhatIsValid(String text, String message) throws Exception {
    Path file = written(text.replace("\\n", "\n").replace("\\t", "\t").getBytes(UTF_8));

    assertThatThrownBy(() -> SiteFile.read(file).ssh().port("port", 1))
        .isInstanceOf(SiteFileException.class)
        .hasMessageStartingWith(file.toString())
        .hasMessageContaining(message);
  }

  @Test
  void read_noFile_saysSo() {
    assertThatThrownBy(() -> SiteFile.read(folder.resolve("none.yaml")))
        .hasMessageEndingWith("none.yaml cannot be read: no such file or folder.");
  }

  private Path written(byte[] bytes) throws IOException {
    return Files.write(folder.resolve("site.yaml"), bytes);
  }
}
