package io.clusterrecovery.site;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteFileTest {
  @TempDir Path folder;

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

    assertThatThrownBy(() -> ClusterDescription.read(file).connect("a"))
        .isInstanceOf(InvalidSiteException.class)
        .hasMessageStartingWith(file.toString())
        .hasMessageContaining(message);
  }

  @Test
  void read_noFile_saysSo() {
    assertThatThrownBy(() -> ClusterDescription.read(folder.resolve("none.yaml")))
        .hasMessageEndingWith("none.yaml cannot be read: no such file or folder.");
  }

  private Path written(byte[] bytes) throws IOException {
    return Files.write(folder.resolve("site.yaml"), bytes);
  }
}
