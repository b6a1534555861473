package io.clusterrecovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.internal.shared.files.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The preflight's scripts, run by this machine's shell on the files of an OpenShift master. The
 * layout follows cluster-etcd-operator ({@code pkg/operator/starter.go} and {@code bindata/etcd},
 * at 3af8b9d6c for 4.18 and at 51cb8c414 for 4.7) and cluster-kube-apiserver-operator e9bc90906
 * ({@code pkg/operator/starter.go}, {@code bindata/assets/config/defaultconfig.yaml}).
 */
class PreflightOpenShiftTest {
  private static final String RESOURCES = "/etc/kubernetes/static-pod-resources/";
  private static final String IN_POD = "/etc/kubernetes/static-pod-certs/";
  private static final List<String> OF_ETCD =
      List.of(
          "secrets/etcd-all-certs/etcd-serving-master-0.crt",
          "secrets/etcd-all-certs/etcd-peer-master-0.crt",
          "configmaps/etcd-all-bundles/server-ca-bundle.crt");
  private static final List<String> OF_METRICS =
      List.of(
          "secrets/etcd-all-certs/etcd-serving-metrics-master-0.crt",
          "configmaps/etcd-all-bundles/metrics-ca-bundle.crt");
  private static final List<String> OF_4_7 =
      List.of(
          "secrets/etcd-all-peer/etcd-peer-master-0.crt",
          "secrets/etcd-all-serving/etcd-serving-master-0.crt",
          "secrets/etcd-all-serving-metrics/etcd-serving-metrics-master-0.crt");
  private static final List<String> OF_30_DAYS =
      List.of(
          "secrets/aggregator-client/tls.crt",
          "secrets/kubelet-client/tls.crt",
          "secrets/localhost-serving-cert-certkey/tls.crt",
          "secrets/service-network-serving-certkey/tls.crt",
          "secrets/internal-loadbalancer-serving-certkey/tls.crt",
          "configmaps/aggregator-client-ca/ca-bundle.crt");
  private static final String MANIFEST = "/etc/kubernetes/manifests/etcd-pod.yaml";

  @TempDir Path root;

  @BeforeEach
  void installMaster() throws IOException {
    List<String> all = Stream.concat(OF_ETCD.stream(), OF_METRICS.stream()).toList();
    for (String each : all) {
      write(RESOURCES + "etcd-certs/" + each, pem("valid.pem"));
    }
    write(MANIFEST, naming(all));
    write(RESOURCES + "etcd-certs/configmaps/restore-etcd-pod/pod.yaml", naming(OF_ETCD));
    write(RESOURCES + "etcd-pod-3/etcd-pod.yaml", naming(OF_4_7));
    write(RESOURCES + "kube-apiserver-pod-9/configmaps/config/config.yaml", naming(OF_30_DAYS));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "etcd-certs/secrets/etcd-all-peer/etcd-peer-master-0.crt",
        "etcd-certs/secrets/etcd-all-serving/etcd-serving-master-0.crt",
        "etcd-certs/secrets/etcd-all-serving-metrics/etcd-serving-metrics-master-0.crt",
        "etcd-certs/secrets/etcd-all-certs/etcd-peer-replaced-master.crt",
        "etcd-certs/secrets/etcd-all-certs/etcd-serving-metrics-master-0.crt",
        "etcd-certs/configmaps/etcd-all-bundles/metrics-ca-bundle.crt",
        "kube-apiserver-certs/secrets/user-serving-cert-000/tls.crt",
      })
  void plan_expiredCertificateThatTheRestoreDoesNotNeed_warns(String file) throws IOException {
    expire(RESOURCES + file);

    Plan plan = plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.warnings()).singleElement().asString().contains(file, "does not need them");
  }

  @ParameterizedTest
  @FieldSource("OF_ETCD")
  void plan_expiredCertificateOfEtcd_refuses(String file) throws IOException {
    expire(RESOURCES + "etcd-certs/" + file);

    assertThat(plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.CERTIFICATE_EXPIRED);
  }

  /** An interrupted restore has moved the manifest away. */
  @Test
  void plan_noManifestOfEtcd_judgesByTheRestorePod() throws IOException {
    Files.delete(Path.of(root + MANIFEST));
    expire(RESOURCES + "etcd-certs/" + OF_ETCD.get(1));
    expire(RESOURCES + "etcd-certs/" + OF_4_7.get(0));

    assertThat(plan().refusals()).singleElement().asString().contains(OF_ETCD.get(1));
  }

  @Test
  void plan_clusterThatWasOffForAMonth_warnsOnceForEachKind() throws IOException {
    for (String each : OF_30_DAYS) {
      expire(RESOURCES + "kube-apiserver-certs/" + each);
    }
    expire(RESOURCES + "kube-scheduler-certs/secrets/kube-scheduler-client-cert-key/tls.crt");
    expire("/var/lib/kubelet/pki/kubelet-client-current.pem");

    Plan plan = plan();

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.warnings())
        .satisfiesExactly(
            warning -> assertThat(warning).contains("and 4 more", "OpenShift renews them"),
            warning -> assertThat(warning).contains("kubelet-client-current", "oc get csr"));
    assertThat(plan().fingerprint()).isEqualTo(plan.fingerprint());
  }

  /** 4.1 has no operator for etcd, and nothing in it renews an expired certificate. */
  @Test
  void plan_expiredCertificateOfTheApiServerOn41_refuses() throws IOException {
    Files.move(Path.of(root + RESOURCES + "etcd-certs"), root.resolve("elsewhere"));
    Files.delete(Path.of(root + MANIFEST));
    expire(RESOURCES + "kube-apiserver-certs/" + OF_30_DAYS.get(0));

    assertThat(plan().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.CERTIFICATE_EXPIRED);
  }

  private Plan plan() {
    RemoteHost host = mock(RemoteHost.class);
    when(host.name()).thenReturn("master-0");
    when(host.run(any())).thenAnswer(call -> runBelowRoot(call.getArgument(0)));
    return Preflight.of(host).build().plan();
  }

  private CommandResult runBelowRoot(Command command) throws IOException, InterruptedException {
    List<String> words =
        command.arguments().stream()
            .map(word -> word.replaceAll("(?<![\\w/])/(etc|var)/", root + "$0"))
            .toList();
    Process process = new ProcessBuilder(words).start();
    process.getOutputStream().close();
    String out = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new CommandResult(
        process.waitFor(), out.replace(root.toString(), ""), "", Duration.ZERO);
  }

  /** The operators write JSON in one line, with the script of a container as one string. */
  private static String naming(List<String> files) {
    return files.stream()
        .map(file -> "--file=" + IN_POD + file)
        .collect(Collectors.joining(" \\\\\\n  ", "{\"kind\":\"Pod\",\"command\":[\"", "\"]}"));
  }

  private void expire(String path) throws IOException {
    write(path, pem("expired.pem"));
  }

  private void write(String path, String text) throws IOException {
    Path file = Path.of(root + path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private static String pem(String name) {
    return Resources.text(PreflightOpenShiftTest.class, name);
  }
}
