package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static io.clusterrecovery.cli.TypedCommands.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.clusterrecovery.Code;
import io.clusterrecovery.Event;
import io.clusterrecovery.EventListener;
import io.clusterrecovery.Hazard;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.QuorumRestorer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.RestoreResult;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.etcd.internal.client.EtcdClient;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Remedy;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import io.clusterrecovery.testkit.LabHost;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goes back to a snapshot that would erase disks, through three entrances. The controller manager
 * is its own provisioner here: it erases the folder of a volume below {@code /tmp}.
 */
// Takes about 460 s: a control plane of two under systemd comes up, and is restored three times.
@Tag("long")
@TestMethodOrder(OrderAnnotation.class)
class DisksSurviveIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("master-0", "master-1").kubernetes(true));

  private static final String FUNCTIONS =
      """
      set -e
      export KUBECONFIG=/etc/kubernetes/admin.conf
      create() { echo "$1" | kubectl create -f -; }
      claim() {
        create "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: $1}, spec: {volumeName: $1, storageClassName: '', accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
        kubectl wait pvc/$1 --for jsonpath=.status.phase=Bound --timeout 90s
      }
      volume() {
        mkdir /tmp/$1 && echo orders > /tmp/$1/data
        create "{apiVersion: v1, kind: PersistentVolume, metadata: {name: $1}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: $2, hostPath: {path: /tmp/$1}}}"
        claim $1
      }
      pod() {
        create "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {nodeName: $2, automountServiceAccountToken: false, containers: [{name: a, image: a}], volumes: [{name: a, persistentVolumeClaim: {claimName: $3}}]}}"
      }
      policy() { kubectl patch pv $1 -p "{\\"spec\\":{\\"persistentVolumeReclaimPolicy\\":\\"$2\\"}}"; }
      finalizer() { kubectl patch pvc $1 --type merge -p "{\\"metadata\\":{\\"finalizers\\":$2}}"; }
      """;

  private static final String BEFORE =
      """
      volume ROUND-rescued Delete; volume ROUND-archive Delete; volume ROUND-recycled Recycle; volume ROUND-plain Delete
      kubectl create clusterrolebinding ROUND --clusterrole view --user eve
      """;

  private static final String SINCE =
      """
      kubectl wait pv/ROUND-rescued --for jsonpath=.status.phase=Released --timeout 90s
      kubectl patch pv ROUND-rescued --type json -p '[{"op":"remove","path":"/spec/claimRef"}]'
      claim ROUND-rescued; policy ROUND-rescued Delete
      policy ROUND-archive Retain; policy ROUND-recycled Retain
      kubectl delete clusterrolebinding ROUND
      """;

  private static final Duration LIMIT = Duration.ofMinutes(4);

  @TempDir Path folder;
  private Lab lab;
  private LabHost master;
  private TypedCommands typed;
  private String round = "";

  @BeforeEach
  void sitDown(Lab lab) {
    this.lab = lab;
    master = lab.host("master-0");
    typed = new TypedCommands(lab, folder);
  }

  @AfterEach
  void leave() {
    typed.close();
  }

  @Test
  @Order(1)
  void rewind_protectsTheDisks_andGoesOnByItself() throws IOException {
    Path snapshot = endangerDisks("one", "", "");

    String[] options = {"core@master-0", "--snapshot=" + snapshot};
    assertChangeAtTheLastMomentIsSeen(snapshot);
    typed.recover(
        with(options, "rewind", "--accept=" + fingerprint(with(options, "rewind", "--plan"))));

    assertThat(typed.out())
        .containsIgnoringWhitespaces(
            "has set the policy Retain on: volume one-archive",
            "Revoke this access again: ClusterRoleBinding one");
    assertDisksSurvive();
  }

  @Test
  @Order(2)
  void accept_diskWasAttachedSince_holdsUntilTheRelease() throws IOException {
    Path snapshot =
        endangerDisks(
            "two",
            "pod old w1 ROUND-archive",
            """
            kubectl delete pod old --force --ignore-not-found; pod new master-0 ROUND-archive
            create '{apiVersion: storage.k8s.io/v1, kind: VolumeAttachment, metadata: {name: csi-new}, spec: {attacher: a.example.com, nodeName: w2, source: {persistentVolumeName: ROUND-archive}}}'
            """);
    lab.host("master-1").powerOff();

    String[] options = {"core@master-0", "--lost=master-1", "--snapshot=" + snapshot};
    String accept = "--accept=" + fingerprint(with(options, "plan"));
    assertThat(typed.status(with(options, "run", accept))).as(typed.out()).isEqualTo(6);

    String screen = typed.out();
    assertThat(screen)
        .containsIgnoringWhitespaces(
            "csi-new (volume two-archive on w2)", "pod default/old (on w1");
    assertThat(master.run("systemctl", "is-active", "kube-controller-manager").ok()).isFalse();
    String[] release = lineWith(screen, "recover resume ");
    assertThat(typed.status("resume", release[1])).as(typed.out()).isEqualTo(6);
    runPrintedCommands(lineWith(screen, "recover extract /"));
    assertThat(script("kubectl get pods,volumeattachments -o name"))
        .contains("csi-new")
        .doesNotContain("pod/old");

    typed.recover(release);

    assertThat(typed.out()).doesNotContain("The controllers wait");
    script("kubectl wait pvc/ROUND-rescued --for jsonpath=.status.phase=Bound --timeout 120s");
    script("kubectl delete pod new --force --ignore-not-found");
    assertDisksSurvive();
  }

  /** The survivor's etcd is down, so its database tells the newer state. */
  @Test
  @Order(3)
  void callOfTheReadme_protectsTheDisks_andHoldsNothing() throws IOException {
    Path snapshot = endangerDisks("three", "", "");
    String absent = addAbsentVoter();
    master.run("systemctl", "stop", "etcd").orThrow();

    try (SshHost survivor =
        SshHost.at(master.address())
            .user("core")
            .identity(lab.sshKey())
            .knownHosts(lab.knownHosts())
            .build()) {
      QuorumRestorer restorer =
          QuorumRestorer.on(survivor)
              .etcd(etcd())
              .fromSnapshot(snapshot)
              .lost(absent)
              .member("master-0", URI.create("https://etcd-0.%s:2380".formatted(lab.zone())))
              .method(
                  SystemdEtcd.unit("etcd").restarting("kube-apiserver", "kube-controller-manager"))
              .safetySnapshotsIn(folder)
              .build();
      assertThat(restorer.plan().hazards())
          .filteredOn(Hazard::averted)
          .extracting(Hazard::subject)
          .containsExactly(
              "volume three-archive",
              "volume three-recycled",
              "volume three-rescued",
              "claim default/three-rescued");
      List<RestoreResult> result = new ArrayList<>();
      answering("yes\n", () -> result.add(restorer.confirmAndRun()));

      assertThat(result.getFirst().controllersHeld()).isFalse();
      assertThat(result.getFirst().before().file()).as("for 'recover extract'").isPresent();
    }
    assertDisksSurvive();
  }

  /** The run is taken back, so that the cluster is as before. */
  private void assertChangeAtTheLastMomentIsSeen(Path snapshot) {
    try (ClusterDescription cluster =
        ClusterDescription.reader().sshConfig(lab.sshConfig()).discover("core@master-0")) {
      Remedy rewind =
          ClusterRestore.of(cluster)
              .survivor("master-0")
              .fromSnapshot(snapshot)
              .restoring(QuorumRestorerBuilder::rewind)
              .build();
      AtomicBoolean changed = new AtomicBoolean();
      EventListener late =
          event -> {
            if (event instanceof Event.ChangeStarted stop
                && stop.change().what().contains("stop the API server")
                && !changed.getAndSet(true)) {
              script("policy ROUND-plain Retain");
            }
          };
      Runbook book = rewind.runbook().listener(late).build();

      assertThatThrownBy(book.run(book.plan())::orThrow)
          .hasFieldOrPropertyWithValue("code", Code.PLAN_DRIFTED)
          .hasMessageContaining("one-plain");
      rewind.restorer().orElseThrow().rollback();
    }
    awaitApi();
    script("policy ROUND-plain Delete");
  }

  /** {@return the id of a member that takes the quorum from a cluster of one} */
  private String addAbsentVoter() {
    EtcdEndpoints etcd = EtcdEndpoints.of(etcd());
    try (EtcdClient client = etcd.connect(etcd.first())) {
      return client.add(
          URI.create("https://%s:2380".formatted(lab.host("master-1").address())),
          EtcdMember.Role.VOTER);
    }
  }

  /** {@return a snapshot in which a claim is being deleted} Its disk is rescued afterwards. */
  private Path endangerDisks(String name, String before, String since) {
    round = name;
    script(BEFORE);
    List<LabHost> running =
        lab.hosts().stream().filter(host -> !round.equals("three") || host == master).toList();
    running.forEach(host -> host.run("systemctl", "stop", "kube-controller-manager").orThrow());
    script(before + "\nkubectl delete pvc ROUND-rescued --wait=false");
    Path snapshot = Snapshot.save(etcd(), folder.resolve("snapshot.db")).file();
    script("policy ROUND-rescued Retain");
    running.forEach(host -> host.run("systemctl", "start", "kube-controller-manager").orThrow());
    script(SINCE + since);
    return snapshot;
  }

  /** Repeats the deletion of all claims. The one disk that goes shows that the controllers act. */
  private void assertDisksSurvive() {
    awaitApi();
    assertThat(
            script("kubectl get pv ROUND-plain -o jsonpath={.spec.persistentVolumeReclaimPolicy}"))
        .isEqualTo("Delete");
    assertThat(script("cat /tmp/ROUND-*/data").lines()).hasSize(4);

    script(
        """
        kubectl delete pvc --all --timeout 120s
        kubectl wait pv ROUND-rescued ROUND-archive ROUND-recycled --for jsonpath=.status.phase=Released --timeout 90s
        kubectl wait pv ROUND-plain --for delete --timeout 90s
        """);

    assertThat(script("ls /tmp/ROUND-*/data").replace(round, "").lines())
        .containsExactly("/tmp/-archive/data", "/tmp/-recycled/data", "/tmp/-rescued/data");
  }

  private void runPrintedCommands(String[] extract) throws IOException {
    extract[extract.length - 1] = folder.resolve("lost.yaml").toString();
    typed.recover(extract);
    for (String file : List.of("lost.yaml", "lost.finish.sh")) {
      master.write("/root/" + file, Files.readAllBytes(folder.resolve(file)), "0600");
    }
    awaitApi();
    script(
        typed
            .out()
            .lines()
            .filter(line -> line.matches("  (kubectl|sh) .*"))
            .collect(Collectors.joining("\n"))
            .replace(folder.toString(), "/root"));
  }

  /** {@return the arguments of the printed command that begins so} */
  private static String[] lineWith(String screen, String start) {
    String line =
        screen
            .lines()
            .map(String::strip)
            .filter(one -> one.startsWith(start))
            .findFirst()
            .orElseThrow();
    return line.substring("recover ".length()).split(" ", -1);
  }

  private String fingerprint(String... command) throws IOException {
    typed.recover(with(new String[] {"--json"}, command));
    return new ObjectMapper().readTree(typed.out()).path("fingerprint").asText();
  }

  private void awaitApi() {
    script("curl -ksf --retry 90 --retry-all-errors --retry-delay 1 https://127.0.0.1:6443/readyz");
  }

  private String script(String commands) {
    return master.run(LIMIT, "sh", "-c", FUNCTIONS + commands.replace("ROUND", round)).orThrow();
  }

  private EtcdCluster etcd() {
    return EtcdCluster.at(lab.etcd().endpoint(master))
        .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
        .build();
  }
}
