package io.clusterrecovery.testkit.internal.platform.openshift4;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.CertificateAuthority;
import io.clusterrecovery.testkit.internal.lab.KeyAndCertificate;
import io.clusterrecovery.testkit.internal.lab.LabStarting;
import io.clusterrecovery.testkit.internal.machine.Parallel;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;

/**
 * Makes the first masters found a cluster.
 *
 * <p>What this writes belongs to the host's disk and not to its seed: a master that was wiped has
 * to join like a new one.
 */
final class OpenShift4Founding {
  private static final String FILE = "/run/openshift-founding.json";
  private static final int KEY_BYTES = 32;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final LabStarting lab;
  private final ObjectNode founding = new ObjectMapper().createObjectNode();

  OpenShift4Founding(LabStarting lab) {
    this.lab = lab;
    lab.hosts().forEach(host -> founding.withObject("/nodes").put(host.name(), host.address()));
    CertificateAuthority etcd = lab.pki().etcd();
    CertificateAuthority metrics = lab.pki().etcdMetric();
    founding
        .withObject("/authorities")
        .put("server", etcd.certificate())
        .put("metrics", metrics.certificate());
    for (LabHost host : lab.hosts()) {
      certificate(etcd, "peer", host);
      certificate(etcd, "serving", host);
      certificate(metrics, "serving-metrics", host);
    }
    founding.put("encryptionKey", newKey());
    pair("client", etcd.issue("system:etcd-client:etcd-client", List.of(), List.of()));
    pair("signer", new KeyAndCertificate(etcd.key(), etcd.certificate()));
    pair("metricSigner", new KeyAndCertificate(metrics.key(), metrics.certificate()));
  }

  private static String newKey() {
    byte[] key = new byte[KEY_BYTES];
    RANDOM.nextBytes(key);
    return Base64.getEncoder().encodeToString(key);
  }

  private void certificate(CertificateAuthority signer, String role, LabHost host) {
    List<String> names = List.of("localhost", host.name(), "127.0.0.1", host.address());
    String subject = "system:etcd-" + role + ":" + host.name();
    KeyAndCertificate own = signer.issue(subject, List.of("system:etcd-" + role + "s"), names);
    String file = "etcd-" + role + "-" + host.name();
    founding
        .withObject("/certificates")
        .put(file + ".crt", own.certificate())
        .put(file + ".key", own.key());
  }

  private void pair(String name, KeyAndCertificate pair) {
    founding.withObject("/" + name).put("tls.crt", pair.certificate()).put("tls.key", pair.key());
  }

  /** Puts the static pods on the first masters. */
  void install() {
    Parallel.all(
        lab.hosts().stream().<Runnable>map(host -> () -> run("founding.py", host)).toList());
  }

  /**
   * Puts into the API what operators work by, and what lets kubelets ask for certificates. One that
   * asked before was refused, and would ask again only after half a minute.
   */
  void publish() {
    run("publish.py", lab.hosts().get(0));
    run("apiserver.py", lab.hosts().get(0));
    onEach("systemctl", "restart", "kubelet.service");
  }

  /** Says that all first masters are there; from now on etcd finds its cluster. */
  void complete() {
    LabHost first = lab.hosts().get(0);
    first.run("python3", OpenShift4Seed.OPERATORS + "publish.py", "--complete").orThrow();
    onEach("rm", "-f", "/var/lib/etcd/founding");
  }

  private void onEach(String... command) {
    Parallel.all(
        lab.hosts().stream().<Runnable>map(host -> () -> host.run(command).orThrow()).toList());
  }

  private void run(String program, LabHost host) {
    byte[] text =
        founding.deepCopy().put("node", host.name()).toString().getBytes(StandardCharsets.UTF_8);
    host.write(FILE, text, "0600");
    host.run("python3", OpenShift4Seed.OPERATORS + program, FILE).orThrow();
    host.run("rm", FILE).orThrow();
  }
}
