package io.clusterrecovery.k8s.internal.csr;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.k8s.RunHere;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scripts that give a kubelet a certificate, with a folder in place of a kubelet. */
class KubeletCertificateScriptsTest {
  /** Stands in for kubelet-process.sh and systemd. Arguments: node, folder, state. */
  private static final String KUBELET =
      """
      main=self here=$2 state=$3
      current=$here/kubelet-client-current.pem
      pki() { echo "$here"; }
      expired() { [ "$state" = expired ]; }
      has_expired_certificate() { expired; }
      lacks_certificate() { [ "$state" = missing ]; }
      systemctl() { : > "$here/restarted"; }
      [ ! -e "$here/issued" ] || exec < "$here/issued"
      """;

  private final Path folder;
  private final Path key;
  private final Path current;

  KubeletCertificateScriptsTest(@TempDir Path folder) {
    this.folder = folder;
    key = folder.resolve("kubelet-client-recovery.key");
    current = folder.resolve("kubelet-client-current.pem");
  }

  @BeforeAll
  static void needsOpenssl() {
    assumeTrue(RunHere.run(HostScripts.sh("command -v openssl")).succeeded());
  }

  @ParameterizedTest
  @CsvSource({"m0, expired, true", "another, expired, false", "m0, valid, false"})
  void makeKey_kubeletHasACertificate_asksOnlyForThisNodesExpiredOne(
      String node, String state, boolean asks) {
    makePair(node, current, current);

    String out = run("kubelet-key.sh", state).out();

    assertThat(out.contains("BEGIN CERTIFICATE REQUEST")).as(out).isEqualTo(asks);
    assertThat(Files.exists(key)).isEqualTo(asks);
  }

  @Test
  void makeKey_repeated_keepsTheKeyOfTheFirstRequest() throws IOException {
    run("kubelet-key.sh", "missing");
    String first = Files.readString(key);

    run("kubelet-key.sh", "missing");

    assertThat(key).hasContent(first);
  }

  @ParameterizedTest
  @CsvSource({"expired, true", "valid, false"})
  void takeCertificate_kubeletHasOne_replacesAndRestartsOnlyIfItHasExpired(
      String state, boolean replaced) throws IOException {
    makePair("m0", current, current);
    makePair("m0", key, folder.resolve("issued"));
    String before = Files.readString(current);

    assertThat(run("kubelet-certificate.sh", state).succeeded()).isTrue();

    assertThat(Files.readString(current).equals(before)).isEqualTo(!replaced);
    assertThat(Files.exists(folder.resolve("restarted"))).isEqualTo(replaced);
  }

  @Test
  void takeCertificate_issuedForAnotherKey_isNotInstalled() {
    run("kubelet-key.sh", "missing");
    makePair("m0", folder.resolve("another.key"), folder.resolve("issued"));

    assertThat(run("kubelet-certificate.sh", "missing").succeeded()).isFalse();

    assertThat(current).doesNotExist();
    assertThat(key).exists();
  }

  private static void makePair(String node, Path keyFile, Path certificate) {
    CommandResult made =
        RunHere.run(
            HostScripts.sh(
                "openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256"
                    + " -subj \"/CN=system:node:$1\" -keyout \"$2\" >> \"$3\"",
                node,
                keyFile.toString(),
                certificate.toString()));
    assertThat(made.succeeded()).as(made.summary()).isTrue();
  }

  private CommandResult run(String script, String state) {
    return RunHere.run(
        HostScripts.sh(
            KUBELET + HostScripts.load(KubeletScript.class, script),
            "m0",
            folder.toString(),
            state));
  }
}
