package io.clusterrecovery.k8s.internal.csr;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.attribute.PosixFilePermissions.fromString;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.k8s.internal.csr.KubeletObservation.Running;
import io.clusterrecovery.k8s.internal.csr.KubeletObservation.Unknown;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script runs in a real shell, on a folder that looks like {@code /proc}. */
class KubeletScriptIT {
  private static final Instant NOW = Instant.parse("2026-11-23T01:00:00Z");
  private static final String DIGEST = "0123456789abcdef0123456789abcdef";
  private static final String STAT = "1 (a b) S 1 1 1 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 90000 0";

  @TempDir Path proc;
  private String ownName = "master-3";

  @BeforeEach
  void boot() throws IOException {
    Files.writeString(proc.resolve("uptime"), "1000.50 900.00\n");
    process(1, "/sbin/init");
    process(2, "sh -c restart-kubelet");
    process(3, "/usr/bin/hyperkube kube-apiserver --kubelet-https=true");
    unit(0);
  }

  @ParameterizedTest
  @CsvSource({
    "/usr/bin/kubelet --config=/k.yaml,            serverTLSBootstrap: true,          true",
    "/usr/bin/kubelet --config /k.yaml,            serverTLSBootstrap: false,         false",
    "/usr/bin/kubelet --config=/k.yaml,            '# serverTLSBootstrap: true',      false",
    "/usr/bin/kubelet --config=/k.yaml,            rotateCertificates: true,          false",
    "/usr/bin/kubelet --config=/k.yaml,            '{\"serverTLSBootstrap\":true}',   true",
    "/usr/bin/kubelet --config=/none.yaml,         serverTLSBootstrap: true,",
    "/usr/bin/kubelet --rotate-server-certificates, '',                               true",
    "kubelet --config=/k.yaml --rotate-server-certificates=false, serverTLSBootstrap: true, false",
    "/usr/bin/hyperkube kubelet --config=/k.yaml,  serverTLSBootstrap: true,          true",
    "/usr/local/bin/k3s server,                    '',                                false",
    "/usr/local/bin/k3s agent,                     '',                                false"
  })
  void script_kubeletOfAnyKind_isFoundWithItsSetting(String command, String config, Boolean serving)
      throws Exception {
    process(10, command);
    Files.writeString(proc.resolve("10/root/k.yaml"), config);
    assertThat(look())
        .isEqualTo(
            new Running(
                NOW.minusMillis(100_500), Map.of(), Optional.ofNullable(serving), false, false));
  }

  @Test
  void script_severalKubelets_takesTheOneOfTheUnit() throws Exception {
    process(10, "/usr/bin/kubelet --rotate-server-certificates");
    process(11, "/usr/bin/kubelet");
    assertThat(look()).isEqualTo(new Unknown("several kubelets are running on its host"));
    unit(10);
    assertThat(look())
        .isEqualTo(
            new Running(NOW.minusMillis(100_500), Map.of(), Optional.of(true), false, false));
  }

  @Test
  void script_unitWithAnotherProgram_takesItsMainProcess() throws Exception {
    process(10, "/opt/node-agent");
    assertThat(look()).isEqualTo(new Unknown("no kubelet is running on its host"));
    unit(10);
    assertThat(look()).isInstanceOf(Running.class);
  }

  @Test
  void script_kubeletThatWasNeverGivenACertificate_saysSo() throws Exception {
    kubeletWithoutCertificate();
    assertThat(lacksCertificate()).isTrue();
    unit(0);
    assertThat(lacksCertificate()).as("not of the unit that is restarted").isFalse();
    unit(10);
    Path folder = Files.createDirectory(proc.resolve("10/root/pki"));
    Files.createFile(folder.resolve("kubelet-client-current.pem"));
    assertThat(lacksCertificate()).isFalse();
  }

  @Test
  void script_certificateForAKeyMadeThere_isTakenAsKubeletsStoreTheirs() throws Exception {
    kubeletWithoutCertificate();
    CertificateRequest request = requested();
    assertThat(request.node()).isEqualTo("master-3");
    assertThat(requested().keyDigest()).isEqualTo(request.keyDigest());
    Running before = (Running) look();
    assertThat(before.awaitsCertificateFor(request.keyDigest())).isTrue();

    run(KubeletScript.TAKE_CERTIFICATE, certificate(request));

    Running after = (Running) look();
    assertThat(after.uses(request.keyDigest())).isTrue();
    assertThat(after.awaitsCertificateFor(request.keyDigest())).isFalse();
    Path current = proc.resolve("10/root/pki/kubelet-client-current.pem");
    assertThat(current).isSymbolicLink();
    assertThat(Files.getPosixFilePermissions(current)).isEqualTo(fromString("rw-------"));
    assertThat(Files.readString(proc.resolve("calls"))).contains("restart kubelet.service");
  }

  @ParameterizedTest
  @ValueSource(ints = {53, 63, 253})
  void script_nameIsTooLongForACommonNameOfOpenSsl_givesASignedRequest(int length)
      throws Exception {
    ownName = "n".repeat(length);
    kubeletWithoutCertificate();

    assertThat(requested().node()).isEqualTo(ownName);
    assertThat(run("openssl req -verify -noout 2>&1", run(KubeletScript.MAKE_KEY, "")))
        .contains("verify OK");
  }

  @ParameterizedTest
  @CsvSource({
    "master-3, -1, true, true",
    "master-33, -1, true, false",
    "master-3, 1, false, false"
  })
  void script_existingCertificate_isReplacedOnlyIfItIsTheNodesAndHasExpired(
      String node, int days, boolean expired, boolean replaced) throws Exception {
    kubeletWithoutCertificate();
    run(
        """
        set -e; mkdir /proc/10/root/pki; cd /proc/10/root/pki
        openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out key
        openssl req -new -key key -subj /O=system:nodes/CN=system:node:%s | openssl x509 -req -signkey key -days %s -out crt
        cat crt key > kubelet-client-current.pem
        """
            .formatted(node, days),
        "");
    assertThat(((Running) look()).expired()).isEqualTo(expired);
    assertThat(lacksCertificate()).isFalse();

    shell(KubeletScript.MAKE_KEY, "").waitFor();

    assertThat(Files.exists(proc.resolve("10/root/pki/kubelet-client-recovery.key")))
        .isEqualTo(replaced);
    if (replaced) {
      CertificateRequest request = requested();
      run(KubeletScript.TAKE_CERTIFICATE, certificate(request));
      assertThat(((Running) look()).uses(request.keyDigest())).isTrue();
    }
  }

  /** As the kubelet leaves it before it asks for its first certificate. */
  private void kubeletWithoutCertificate() throws IOException {
    process(10, "/usr/bin/kubelet --kubeconfig=/kubelet.conf --cert-dir /pki");
    unit(10);
    Files.writeString(
        proc.resolve("10/root/kubelet.conf"),
        "client-certificate: /pki/kubelet-client-current.pem\n");
  }

  private boolean lacksCertificate() throws Exception {
    return ((Running) look()).lacksCertificate();
  }

  private CertificateRequest requested() throws Exception {
    return RequestFixture.client("any").pem(run(KubeletScript.MAKE_KEY, "")).request();
  }

  private static String certificate(CertificateRequest request) {
    return new String(Base64.getDecoder().decode(Certificates.issued(request)), UTF_8);
  }

  @Test
  void read_keys_areThoseThatTheHostCouldRead() {
    String out =
        """
        kubelet 90000 100 1000.50
        key kubelet-client-current.pem 0123456789abcdef0123456789abcdef0011 -
        key kubelet-server-current.pem e3b0c44298fc1c149afbf4c8996fb92427ae -
        """;
    assertThat(KubeletScript.read(out, NOW))
        .isEqualTo(
            new Running(
                NOW.minusMillis(100_500),
                Map.of("kubelet-client-current.pem", DIGEST),
                Optional.empty(),
                false,
                false));
  }

  private void process(int id, String command) throws IOException {
    Path process = Files.createDirectories(proc.resolve(String.valueOf(id)));
    Files.createDirectories(process.resolve("root"));
    Files.writeString(process.resolve("cmdline"), command.replace(' ', '\0') + "\0");
    Files.writeString(process.resolve("stat"), STAT);
  }

  /** Plays the unit {@code kubelet.service}, whose main process that is. */
  private void unit(int mainProcess) throws IOException {
    Path systemctl = proc.resolve("systemctl");
    Files.writeString(
        systemctl,
        "#!/bin/sh\necho MainPID=%d\necho \"$@\" >>%s\n"
            .formatted(mainProcess, proc.resolve("calls")));
    assertThat(systemctl.toFile().setExecutable(true)).isTrue();
  }

  private KubeletObservation look() throws IOException, InterruptedException {
    return KubeletScript.read(run(KubeletScript.TEXT, ""), NOW);
  }

  private String run(String text, String input) throws IOException, InterruptedException {
    Process process = shell(text, input);
    String out = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).isZero();
    return out;
  }

  private Process shell(String text, String input) throws IOException {
    String script = text.replace("/proc", proc.toString());
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", script, "sh", ownName);
    shell.environment().merge("PATH", proc.toString(), (path, first) -> first + ":" + path);
    Process process = shell.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    }
    return process;
  }
}
