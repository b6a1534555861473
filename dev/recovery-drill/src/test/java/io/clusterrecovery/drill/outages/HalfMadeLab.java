package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.Tool;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A lab of kubeadm in which one master is left half made, again and again. The cluster's endpoint
 * is master-0.
 */
final class HalfMadeLab implements AutoCloseable {
  static final String RESET = "kubeadm reset --force --skip-phases=";
  private static final String FILES =
      "cd /etc/kubernetes; find *.conf manifests pki -type f ! -name .keep -printf '%p %m\\n' 2> /dev/null | sort\n";

  /**
   * The list of members in etcd's manifest depends on the moment of the join. The startup probes
   * allow 4 minutes after kubeadm's join alone; the SDK's join carries over master-0's 10, and puts
   * two of etcd's flags last.
   */
  private static final String WHOLE =
      FILES
          + """
          cat manifests/*.yaml /var/lib/kubelet/config.yaml pki/ca.crt pki/etcd/ca.crt pki/sa.pub | sed -E '/initial-cluster/d; s/(failureThreshold:) 60$/\\1 24/; /- --(name|initial-advertise-peer-urls)=/d'
          grep -E -e '- --(name|initial-advertise-peer-urls)=' manifests/*.yaml | sort
          grep server: *.conf
          systemctl is-enabled kubelet
          iptables -t nat -S OUTPUT
          ls /run /var/lib/cluster-recovery 2> /dev/null | grep -E 'recovery-(join|detour)|takeover'
          kubeadm token list | grep cluster-recovery
          for port in 6443 10257 10259; do curl -sk https://localhost:$port/healthz; done
          """;

  /** A file of the operator's, which the SDK's reset must put back. */
  static final String OWN_FILE = "install -D -m 600 /dev/null /etc/kubernetes/pki/encryption.yaml";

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

  /** Lets a worker take the master's address. */
  void joinAsWorker(String node) {
    removeMember();
    wipe(last);
    lab.kubectl("master-0", "delete", "node", last);
    String configuration =
        lab.lab()
            .joinConfiguration(host(), lab.lab().host("master-0"))
            .replaceFirst("(?m)^controlPlane:\\n(  .*\\n)+", "");
    host().write("/run/join.yaml", configuration.getBytes(StandardCharsets.UTF_8), "0600");
    host()
        .run(
            Duration.ofMinutes(5),
            "kubeadm",
            "join",
            "--config=/run/join.yaml",
            "--node-name=" + node)
        .orThrow();
    lab.await(
        "a Ready worker",
        () -> lab.kubectl("master-0", "wait", "--for=condition=Ready", "node/" + node));
  }

  /**
   * Makes the master that of a copy from a snapshot, with the same name, and with a learner as its
   * peer.
   */
  void becomeCopy() throws IOException {
    removeMember();
    stopEtcd();
    String url = "https://%s:2380".formatted(host().address());
    Path data = lab.folder().resolve("copy");
    new Tool(lab.lab().bin().resolve("etcdutl"), Map.of())
        .run(
            "snapshot",
            "restore",
            lab.folder().resolve(lab.saveSnapshot()).toString(),
            "--data-dir=" + data,
            "--name=" + last,
            "--initial-cluster=" + last + "=" + url,
            "--initial-advertise-peer-urls=" + url);
    OutageLab.require(lab.type("tar -C copy -czf copy.tgz member"));
    host().write("/run/copy.tgz", Files.readAllBytes(lab.folder().resolve("copy.tgz")), "0600");
    host()
        .script(
            "rm -r /var/lib/etcd/member && tar -C /var/lib/etcd -xf /run/copy.tgz && systemctl start kubelet")
        .orThrow();
    lab.await("the copy's etcd", () -> lab.etcdctl(last).run("endpoint", "health"));
    lab.etcdctl(last)
        .run("member", "add", "peer", "--learner", "--peer-urls=https://127.0.0.2:2380");
  }

  void stopEtcd() {
    host()
        .script(
            "systemctl stop kubelet && ss -Hltnp sport = :2380 | grep -oP 'pid=\\K[0-9]+' | xargs -r kill")
        .orThrow();
    lab.await("the end of etcd", () -> host().script("! pgrep -x etcd").orThrow());
  }

  /** Requires that each command refuses the host, and leaves it as it is. */
  void requireRefused(String reason) {
    String before = state();
    String fresh = " --new %s=%s".formatted(last, host().address());
    String keep = " --keep-cluster-of master-0";
    for (String command :
        List.of(
            "replace site.yaml " + last + keep,
            "replace site.yaml " + last + fresh + keep,
            "add site.yaml " + last,
            "add master-0" + fresh)) {
      OutageLab.Typed typed =
          lab.type("recover %s --ssh-config %s".formatted(command, lab.lab().sshConfig()));
      assertThat(typed.status()).as(command).isEqualTo(4);
      assertThat(typed.screen().replaceAll("\\s+", " "))
          .contains(reason)
          .doesNotContain("--keep-cluster-of");
    }
    assertThat(state()).isEqualTo(before);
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
