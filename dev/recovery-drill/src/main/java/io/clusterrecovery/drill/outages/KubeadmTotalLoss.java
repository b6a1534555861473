package io.clusterrecovery.drill.outages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.drill.Check;
import io.clusterrecovery.drill.LabTools;
import io.clusterrecovery.drill.workers.KubeadmWorkers;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;

/**
 * A cluster of kubeadm with a worker, a pod network and encrypted Secrets loses its masters. The
 * new ones have other names and addresses.
 */
public final class KubeadmTotalLoss implements TotalLoss {
  static final String WORKER = "worker-0";
  private static final String SECRET = "known only to the cluster";

  /**
   * Encryption as kubernetes.io describes it: by hand, in the manifest, and unknown to kubeadm.
   * Argument: the key.
   */
  static final String ENCRYPT =
      """
      set -e
      mkdir -p /etc/kubernetes/enc
      cat > /etc/kubernetes/enc/enc.yaml <<END
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers: [{aescbc: {keys: [{name: key1, secret: '%s'}]}}, {identity: {}}]
      END
      cd /etc/kubernetes/manifests
      sed -e 's|^    - kube-apiserver$|&\\n    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml|' \\
        -e 's|^    volumeMounts:$|&\\n    - {name: enc, mountPath: /etc/kubernetes/enc, readOnly: true}|' \\
        -e 's|^  volumes:$|&\\n  - {name: enc, hostPath: {path: /etc/kubernetes/enc}}|' kube-apiserver.yaml > .new
      mv .new kube-apiserver.yaml
      """;

  static final String ENCRYPTS =
      "pgrep -f 'encryption-provider-confi[g]' && curl -skf https://127.0.0.1:6443/readyz";

  private String token = "";

  /** Has taken no token yet. */
  public KubeadmTotalLoss() {}

  @Override
  public Outage.Kind kind() {
    return KubeadmOutages.THREE_MASTERS;
  }

  @Override
  public String siteLines(Lab lab) {
    return Kubeadm.siteLines(lab);
  }

  @Override
  public void prepare(OutageLab lab) {
    KubeadmWorkers.join(lab.lab(), WORKER);
    KubeadmWorkers.installNetwork(lab.lab());
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    lab.on(ENCRYPT.formatted(Base64.getEncoder().encodeToString(key)), 0, 1, 2);
    lab.awaitOn(ENCRYPTS, 0, 1, 2);
    lab.await(
        "a load balancer with healthy targets",
        () -> new LabTools(lab.lab()).kubectl().run("get", "--raw", "/readyz"));
    lab.kubectl("master-0", "create", "secret", "generic", "old", "--from-literal=text=" + SECRET);
    lab.kubectl("master-0", "create", "serviceaccount", "old");
    token = lab.kubectl("master-0", "create", "token", "old", "--duration=2h").strip();
  }

  @Override
  public List<LabHost> lose(OutageLab lab) {
    for (String name : lab.members()) {
      lab.lab().host(name).powerOff();
      lab.lab().host(name).wipe();
    }
    List<LabHost> masters =
        Stream.of("master-3", "master-4", "master-5").map(lab.lab()::create).toList();
    masters.forEach(KubeadmWorkers::prepareHost);
    return masters;
  }

  @Override
  public List<Check> checks(OutageLab lab, List<LabHost> masters) {
    String first = masters.get(0).name();
    List<Check> checks = new ArrayList<>();
    checks.add(
        Check.of(
            "encrypted",
            () ->
                new Check(
                    "encrypted",
                    lab.etcdctl(first)
                        .run("get", "/registry/secrets/default/old")
                        .contains("k8s:enc:aescbc:v1:key1"),
                    "the Secret is stored with aescbc")));
    masters.forEach(master ->
        checks.add(
            Check.of(
                "Secret",
                () ->
                    Check.equal(
                        "Secret: " + master.name(),
                        SECRET,
                        new String(
                            Base64.getDecoder()
                                .decode(
                                    lab.kubectl(
                                        master.name(),
                                        "get",
                                        "secret",
                                        "old",
                                        "-o=jsonpath={.data.text}")),
                            UTF_8)))));
    checks.add(
        Check.of(
            "old token",
            () -> Check.equal("old token", "system:serviceaccount:default:old", tokensUser(lab))));
    checks.add(Check.of("worker", () -> worker(lab, first)));
    checks.add(
        Check.of(
            "masters",
            () ->
                Check.equal(
                    "masters",
                    masters.stream().map(master -> "node/" + master.name()).toList(),
                    lab.kubectl(
                            first,
                            "get",
                            "nodes",
                            "-l=node-role.kubernetes.io/control-plane",
                            "-o=name")
                        .lines()
                        .toList())));
    return checks;
  }

  /** The worker asks at the cluster's endpoint, with nothing but the token. */
  private String tokensUser(OutageLab lab) {
    LabHost worker = lab.lab().host(WORKER);
    worker.write("/run/token", token.getBytes(UTF_8), "0600");
    return worker
        .script(
            "kubectl --kubeconfig=/dev/null --certificate-authority=/etc/kubernetes/pki/ca.crt --token=\"$(cat /run/token)\""
                + " --server=\"$(sed -n 's/^ *server: //p' /etc/kubernetes/kubelet.conf)\" auth whoami -o=jsonpath={.status.userInfo.username}")
        .orThrow()
        .strip();
  }

  /**
   * The snapshot calls the worker Ready, so only a new heartbeat shows that its kubelet is
   * accepted.
   */
  static Check worker(OutageLab lab, String master) {
    Instant now = Instant.now();
    lab.await(
        "a heartbeat of the worker",
        () -> {
          if (!Instant.parse(
                  lab.kubectl(
                      master,
                      "get",
                      "lease",
                      "-n",
                      "kube-node-lease",
                      WORKER,
                      "-o=jsonpath={.spec.renewTime}"))
              .isAfter(now)) {
            throw new IllegalStateException("its lease is from before");
          }
        });
    return new Check("worker", true, "its kubelet renews its lease, and nobody has touched it");
  }

  @Override
  public List<String> killPoints() {
    return List.of(
        "install the cluster's keys",
        "let kubeadm make certificates",
        "write the manifests",
        "restore the snapshot aside",
        "move the restored data into place",
        "start kubelet with etcd alone",
        "mark the node as a master",
        "start etcd on master-5");
  }
}
