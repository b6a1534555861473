package io.clusterrecovery.testkit;

import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.Exec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The commands of a manual restore of OpenShift 4, on a master and from outside. */
final class OpenShift4Hand {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration GROWTH_LIMIT = Duration.ofMinutes(12);

  /** The exit status of {@code timeout}. */
  private static final int EXPIRED = 124;

  private static final Duration CALL_LIMIT = Duration.ofSeconds(30);
  private static final String GUARD_OFF =
      "{\"spec\": {\"unsupportedConfigOverrides\":"
          + " {\"useUnsupportedUnsafeNonHANonProductionUnstableEtcd\": true}}}";

  private final Lab lab;
  private final LabHost survivor;

  OpenShift4Hand(Lab lab, String survivor) {
    this.lab = lab;
    this.survivor = lab.host(survivor);
  }

  /** Runs a command on the survivor as root, with what etcd's tools log left out. */
  String onHost(String command) {
    return survivor.run("sh", "-c", command + " 2>/dev/null").orThrow();
  }

  /** Asks until somebody answers: while etcd's pod is replaced, nobody does for a while. */
  String kubectl(String... arguments) {
    Ran[] last = {tryKubectl(arguments)};
    Await.until(
        "kubectl " + arguments[0],
        LIMIT,
        () -> {
          if (!last[0].ok()) {
            last[0] = tryKubectl(arguments);
          }
          return last[0].ok();
        });
    return last[0].orThrow();
  }

  void awaitApi() {
    Await.until(
        "the API takes writes",
        LIMIT,
        () -> tryKubectl("annotate", "--overwrite", "namespace", "default", "restored=yes").ok());
  }

  /** Waits for what only the usual pod has: a restore pod has no container etcdctl. */
  void awaitUsualPod() {
    Await.until(
        "the usual etcd pod runs",
        LIMIT,
        () -> !onHost("crictl ps -q --label io.kubernetes.container.name=etcdctl").isEmpty());
    awaitApi();
  }

  /** With one member, the operator does nothing to etcd's pods until somebody does this. */
  void turnGuardOff() {
    kubectl("patch", "etcds", "cluster", "--type=merge", "--patch=" + GUARD_OFF);
  }

  /** Asks for a rollout, which nobody starts by himself while the member list is as it was. */
  void redeployEtcd() {
    String reason = "{\"spec\": {\"forceRedeploymentReason\": \"restored\"}}";
    kubectl("patch", "etcds", "cluster", "--type=merge", "--patch=" + reason);
  }

  /** Lets the operators take new masters in, in place of those that are off; the guard is off. */
  void grow(String... names) {
    lab.hosts().stream()
        .filter(host -> !host.isRunning())
        .forEach(lost -> kubectl("delete", "--ignore-not-found", "node", lost.name()));
    List.of(names).forEach(lab::create);
    Await.until(
        "etcd has " + (names.length + 1) + " members with a vote",
        GROWTH_LIMIT,
        () -> {
          approvePending();
          return voters().size() == names.length + 1;
        });
  }

  /** The names of members that have started and have a vote. */
  List<String> voters() {
    return survivor
        .script(
            """
            cd /etc/kubernetes/static-pod-resources/etcd-certs
            pair=secrets/etcd-all-certs/etcd-peer-$(hostname)
            /usr/local/lib/lab-etcd/etcdctl --cert=$pair.crt --key=$pair.key --command-timeout=5s \
              --cacert="$(find configmaps -name '*ca-bundle.crt' | grep -E 'server-ca|serving-ca/' | grep -v metrics)" \
              member list 2>/dev/null
            """)
        .out()
        .lines()
        .map(line -> line.split(", ", -1))
        .filter(member -> member[1].equals("started") && member[5].equals("false"))
        .map(member -> member[2])
        .toList();
  }

  private void approvePending() {
    tryKubectl("get", "csr", "--no-headers")
        .out()
        .lines()
        .filter(request -> request.endsWith("Pending"))
        .forEach(request -> tryKubectl("certificate", "approve", request.split(" ", 2)[0]));
  }

  private Ran tryKubectl(String... arguments) {
    List<String> argv =
        new ArrayList<>(
            List.of(
                lab.bin().resolve("kubectl").toString(),
                "--request-timeout=10s",
                "--kubeconfig=" + lab.kubeconfig(survivor)));
    argv.addAll(List.of(arguments));
    try {
      return Exec.run(CALL_LIMIT, new byte[0], argv);
    } catch (LabException e) {
      // An API server that goes away in the middle of a call may leave kubectl without an end.
      return new Ran(EXPIRED, String.valueOf(e.getMessage()));
    }
  }
}
