package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A lab of kubeadm in which one master is left half made, again and again. The cluster's endpoint
 * is master-0.
 */
final class HalfMadeLab implements AutoCloseable {
  static final String RESET = "kubeadm reset --force --skip-phases=";
  private static final String FILES =
      "cd /etc/kubernetes; find *.conf manifests pki -type f ! -name .keep -printf '%p %m\\n' 2> /dev/null | sort\n";

  /** The list of members in etcd's manifest depends on the moment of the join. */
  private static final String WHOLE =
      FILES
          + """
      cat manifests/*.yaml /var/lib/kubelet/config.yaml pki/ca.crt pki/etcd/ca.crt pki/sa.pub | grep -v initial-cluster
      grep server: *.conf
      systemctl is-enabled kubelet
      iptables -t nat -S OUTPUT
      ls /run /var/lib/cluster-recovery 2> /dev/null | grep -E 'recovery-(join|detour)|takeover'
      kubeadm token list | grep cluster-recovery
      for port in 6443 10257 10259; do curl -sk https://localhost:$port/healthz; done
      """;

  /** A file of the operator's, which the SDK's reset must put back. */
  private static final String OWN_FILE =
      "install -D -m 600 /dev/null /etc/kubernetes/pki/encryption.yaml";

  final OutageLab lab;
  private final String last;
  private final List<String> original;

  HalfMadeLab(int masters, Path reports) throws IOException {
    lab =
        new OutageLab(
            new Outage.Kind(masters, KubeadmOutages.ONE_MASTER.setUp(), true, true),
            reports,
            System.out);
    last = OutageLab.master(masters - 1);
    lab.recover("init master-0 -o site.yaml");
    OutageLab.require(lab.type("echo '" + Kubeadm.siteLines(lab.lab()).strip() + "' >> site.yaml"));
    lab.lab().hosts().forEach(host -> host.script(OWN_FILE).orThrow());
    original = describe(last);
  }

  LabHost host() {
    return lab.lab().host(last);
  }

  void wipe(String name) {
    lab.lab()
        .host(name)
        .script(
            RESET
                + "preflight,remove-etcd-member && rm -rf /var/lib/etcd/* /var/lib/cluster-recovery && "
                + OWN_FILE)
        .orThrow();
  }

  void removeMember() {
    lab.await(
        "the removal",
        () ->
            member()
                .ifPresent(
                    row -> lab.etcdctl("master-0").run("member", "remove", row.split(",", -1)[0])));
  }

  /** Runs kubeadm's join on an emptied host, which may fail. */
  void joinWithout(List<String> phases) {
    wipe(last);
    lab.kubectl("master-0", "delete", "node", last, "--ignore-not-found");
    String configuration =
        lab.lab().joinConfiguration(host(), lab.lab().host("master-0"))
            + "skipPhases: [%s]\n".formatted(String.join(", ", phases))
            + (member().isPresent() ? "timeouts: {etcdAPICall: 5s}\n" : "");
    host().write("/run/join.yaml", configuration.getBytes(StandardCharsets.UTF_8), "0600");
    host()
        .run(
            Duration.ofMinutes(5),
            "sh",
            "-c",
            "timeout %s kubeadm join --config /run/join.yaml"
                .formatted(member().isPresent() ? 30 : 240));
  }

  /** {@return the facts by which two states differ} */
  String state() {
    return host().script(FILES + "ls /var/lib/etcd; systemctl is-active kubelet").out()
        + member().map(row -> row.replaceFirst("\\w+", ""))
        + marks(last);
  }

  /** Diagnoses, and types the printed commands, of which there may be two. */
  void followAdvice() {
    host().script(OWN_FILE).orThrow();
    Instant end = Instant.now().plus(Duration.ofMinutes(10));
    List<String> typed = new ArrayList<>();
    for (OutageLab.Typed found = diagnose(); found.status() != 0; found = diagnose()) {
      List<String> commands = OutageDrill.firstCommands(found.screen());
      typed.addAll(commands);
      assertThat(typed).hasSizeLessThanOrEqualTo(2);
      assertThat(Instant.now()).as("the advice has an end").isBefore(end);
      commands.forEach(command -> OutageLab.require(lab.type(command)));
    }
  }

  /** Compares a master with the one that kubeadm alone has joined. */
  void requireWhole(String name) {
    assertThat(OutageDrill.voters(lab, lab.etcdctl(name))).isEqualTo(lab.members());
    assertThat(describe(name)).containsExactlyElementsOf(original);
  }

  private OutageLab.Typed diagnose() {
    return lab.type("recover diagnose site.yaml --ssh-config " + lab.lab().sshConfig());
  }

  private List<String> describe(String name) {
    LabHost host = lab.lab().host(name);
    String endpoint = "admin.conf:    server: https://";
    return (host.script(WHOLE).out() + marks(name))
        .replace(endpoint + lab.lab().host("master-0").address(), endpoint)
        .replace(host.address(), "ADDRESS")
        .replace(name, "NAME")
        .lines()
        .toList();
  }

  private String marks(String name) {
    return lab.kubectl(
        "master-0",
        "get",
        "node",
        name,
        "--ignore-not-found",
        "-o=jsonpath={.metadata.labels}{.spec.taints[?(@.key=='node-role.kubernetes.io/control-plane')]}");
  }

  private Optional<String> member() {
    return lab.etcdctl("master-0")
        .run("member", "list")
        .lines()
        .filter(row -> row.contains(host().address() + ":2380"))
        .findFirst();
  }

  @Override
  public void close() {
    lab.close();
  }
}
