package io.clusterrecovery.testkit.internal.lab;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabException;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Real kubeadm on the hosts of a lab.
 *
 * @param endpoint the address by which the control plane is known
 * @param caHash the digest of the cluster's authority, which a joining host trusts
 * @param kubernetes the version of Kubernetes
 * @param etcd etcd's version
 * @param servingRequests whether kubelets ask for their serving certificates
 * @param folder the lab's folder
 */
public record Kubeadm(
    String endpoint,
    String caHash,
    String kubernetes,
    String etcd,
    boolean servingRequests,
    Path folder) {
  /** The checks of kubeadm's preflight that judge the machine, which no lab can change. */
  private static final List<String> MACHINE_CHECKS =
      List.of("SystemVerification", "Swap", "NumCPU", "Mem");

  private static final String IGNORED = "ignored-preflight-checks";
  private static final Duration INIT_LIMIT = Duration.ofMinutes(15);
  private static final Duration JOIN_LIMIT = Duration.ofMinutes(15);
  private static final Duration PROXY_LIMIT = Duration.ofMinutes(5);
  private static final String FILE = "/run/kubeadm.yaml";
  private static final String JOIN = "kubeadm-join.service";

  /** Founds a cluster on a host. */
  public void init(LabHost host, String token, String certificateKey) {
    configure(host, "init", token, certificateKey);
    recordFailingChecks(host);
    configure(host, "init", token, certificateKey);
    host.run(INIT_LIMIT, "kubeadm", "init", "--config", FILE, "--upload-certs").orThrow();
    host.run("rm", FILE).orThrow();
  }

  private void recordFailingChecks(LabHost host) {
    String printed = host.run("kubeadm", "init", "phase", "preflight", "--config", FILE).out();
    try {
      Files.write(
          folder.resolve(IGNORED),
          MACHINE_CHECKS.stream()
              .filter(check -> printed.contains("[ERROR " + check + "]"))
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return the checks that this machine has failed in the lab with that folder, with commas} */
  public static String ignoredChecks(Path folder) {
    Path file = folder.resolve(IGNORED);
    try {
      return Files.exists(file) ? String.join(",", Files.readAllLines(file)) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@return the line with which a site file ignores these checks; empty if there are none} */
  public static String siteLines(Lab lab) {
    String ignored = ignoredChecks(lab.directory());
    return ignored.isEmpty()
        ? ""
        : "kubeadm: {join: {nodeRegistration: {ignorePreflightErrors: [%s]}}}\n".formatted(ignored);
  }

  /**
   * Starts the join of a host, with a token and a certificate key made for it on a host that
   * serves.
   */
  public void startJoin(LabHost host, LabHost through) {
    Keys keys = Keys.random();
    announce(through, keys);
    startJoin(host, keys.token(), keys.certificate());
  }

  /** {@return the configuration with which a host joins, with such a token and key} */
  public String joinConfiguration(LabHost host, LabHost through) {
    Keys keys = Keys.random();
    announce(through, keys);
    return configuration(host, "join", keys.token(), keys.certificate());
  }

  private void announce(LabHost through, Keys keys) {
    configure(through, "init", keys.token(), keys.certificate());
    through
        .run("kubeadm", "init", "phase", "upload-certs", "--upload-certs", "--config", FILE)
        .orThrow();
    through.run("kubeadm", "token", "create", "--config", FILE).orThrow();
    through.run("rm", FILE).orThrow();
  }

  private record Keys(String token, String certificate) {
    static Keys random() {
      return new Keys(BootstrapToken.random().text(), BootstrapToken.hex(32));
    }

    @Override
    public String toString() {
      return "token and certificate key";
    }
  }

  public void startJoin(LabHost host, String token, String certificateKey) {
    configure(host, "join", token, certificateKey);
    host.run(
            "systemd-run",
            "--quiet",
            "--no-block",
            "--unit=" + JOIN,
            "--property=Type=oneshot",
            "--property=RemainAfterExit=yes",
            "kubeadm",
            "join",
            "--config",
            FILE)
        .orThrow();
  }

  /** Waits until kubeadm says that the host has joined. */
  public void awaitJoined(LabHost host) {
    Await.until(host.name() + " joined by kubeadm", JOIN_LIMIT, () -> joined(host));
    host.run("rm", FILE).orThrow();
  }

  private static boolean joined(LabHost host) {
    String state = host.run("systemctl", "show", "--property=ActiveState", "--value", JOIN).out();
    if (state.strip().equals("failed")) {
      String log = host.run("journalctl", "--no-pager", "--lines=30", "--unit=" + JOIN).out();
      throw new LabException("kubeadm join failed on " + host.name() + ":\n" + log);
    }
    return state.strip().equals("active");
  }

  /** Waits until kube-proxy runs on a host, and has read the API and written its rules. */
  public static void awaitProxy(LabHost host) {
    Await.until(
        "kube-proxy has written its rules on " + host.name(),
        PROXY_LIMIT,
        () ->
            host.script(
                    "pgrep -x kube-proxy && iptables -t nat -S KUBE-SERVICES | grep default/kubernetes")
                .ok());
  }

  private void configure(LabHost host, String verb, String token, String certificateKey) {
    String text = configuration(host, verb, token, certificateKey);
    host.write(FILE, text.getBytes(StandardCharsets.UTF_8), "0600");
  }

  private String configuration(LabHost host, String verb, String token, String certificateKey) {
    Map<String, String> values = new HashMap<>();
    values.put("TOKEN", token);
    values.put("CERTIFICATE_KEY", certificateKey);
    values.put("ADDRESS", host.address());
    values.put("IGNORED", ignoredChecks(folder));
    values.put("ENDPOINT", endpoint);
    values.put("CA_HASH", caHash);
    values.put("KUBERNETES", kubernetes);
    values.put("ETCD", etcd);
    values.put("SERVING_REQUESTS", String.valueOf(servingRequests));
    return HostSeed.filled("host/kubeadm-" + verb + ".yaml", values);
  }
}
