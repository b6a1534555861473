package io.clusterrecovery.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.k8s.KubeAccess;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.machine.ChildJvm;
import io.clusterrecovery.testkit.internal.release.ManualCode;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the manual's programs in the outages that their pages describe. Only addresses and the zone
 * differ.
 */
// Takes about 290 s: a lab with Kubernetes loses two masters. The long tests add three labs.
class ManualProgramsIT {
  private static final String ETCDCTL =
      "cd /etc/etcd/pki && etcdctl --cacert ca.crt --cert peer.crt --key peer.key --endpoints https://127.0.0.1:2379 ";

  @TempDir Path home;

  @Test
  void ownOrder_twoMastersLost_bringsBothNewOnesIn() throws Exception {
    try (Lab lab = threeMasters().kubernetes(true).start()) {
      String aws =
          "\naws: {zone: %s, targetGroups: ['%s']}\n"
              .formatted(lab.zoneId(), lab.internalTargetGroup());
      Files.writeString(
          home.resolve("site.yaml"),
          ClusterDescription.reader().sshConfig(lab.sshConfig()).siteFile("master-0") + aws);
      etcdctl(lab, "put last kept");
      loseTwo(lab);
      List.of("master-3", "master-4").forEach(lab::create);

      assertThat(run(lab, "java.md", "OwnOrder", "yes\n".repeat(6)))
          .contains("the own data of master-0");

      assertThat(members(lab))
          .hasSize(3)
          .allMatch(line -> line.matches(".*started, master-[034].*false"));
      assertThat(etcdctl(lab, "get last")).contains("kept");
    }
  }

  @Test
  @Tag("long")
  void fiveOperations_twoMastersLost_bringTheFirstNewOneIn() throws Exception {
    try (Lab lab = threeMasters().kubernetes(true).start()) {
      saveSnapshot(lab);
      loseTwo(lab);
      LabHost fresh = lab.create("master-3");
      Files.copy(lab.kubeconfig(lab.host("master-0")), home.resolve("admin.conf"));

      run(lab, "java.md", "FiveOperations", "yes\n".repeat(5));

      assertThat(members(lab))
          .hasSize(2)
          .anyMatch(line -> line.matches(".*started, master-3.*false"));
      assertThat(
              new CoreV1Api(KubeAccess.kubeconfig(lab.kubeconfig(fresh)).client())
                  .listNode()
                  .execute()
                  .getItems())
          .extracting("metadata.name")
          .contains("master-3");
    }
  }

  @Test
  @Tag("long")
  void remedies_oneMemberBreaksAndThenTwoHostsAreLost_keepTheLastWrite() throws Exception {
    try (Lab lab = threeMasters().start()) {
      lab.host("master-2")
          .script("systemctl stop etcd && rm -r /var/lib/etcd/member/wal")
          .orThrow();
      run(lab, "remedies.md", "ReplaceMaster", "yes\n");
      assertThat(run(lab, "remedies.md", "ReportHealth", ""))
          .contains("healthy=true etcd=HEALTHY", "master-2 ANSWERS SERVING SOUND");

      etcdctl(lab, "put last kept");
      loseTwo(lab);
      assertThatThrownBy(() -> run(lab, "remedies.md", "FollowAdvice", "no\n"))
          .hasMessageContainingAll("Type yes", "NOT_CONFIRMED");
      assertThat(run(lab, "remedies.md", "ReportHealth", ""))
          .contains("etcd=QUORUM_LOST", "RESTORE_OWN_DATA needs WORD_THAT_OFF [recover run");

      run(lab, "remedies.md", "FollowAdvice", "yes\n");

      assertThat(members(lab)).hasSize(1);
      assertThat(etcdctl(lab, "get last")).contains("kept");
    }
  }

  @Test
  @Tag("long")
  void ownMethod_twoMastersLost_restoresTheSnapshotAndKeepsTheOldData() throws Exception {
    try (Lab lab = threeMasters().start()) {
      etcdctl(lab, "put key saved");
      saveSnapshot(lab);
      etcdctl(lab, "put key later");
      loseTwo(lab);

      run(lab, "platforms/own.md", "ServiceEtcd", "yes\n");

      assertThat(members(lab)).hasSize(1);
      assertThat(etcdctl(lab, "get key")).contains("saved");
      lab.host("master-0")
          .script("test -s /var/lib/etcd/recovery-*/old-*/member/snap/db")
          .orThrow();
    }
  }

  private static LabBuilder threeMasters() {
    return Lab.builder().hosts("master-0", "master-1", "master-2").etcd(LabBuilder.ETCD_VERSION);
  }

  private static void loseTwo(Lab lab) {
    List.of("master-1", "master-2").forEach(name -> lab.host(name).powerOff());
  }

  private void saveSnapshot(Lab lab) {
    Snapshot.save(
        EtcdCluster.at(lab.etcd().endpoint(lab.host("master-0")))
            .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
            .build(),
        home.resolve("snapshot.db"));
  }

  private static List<String> members(Lab lab) {
    return etcdctl(lab, "member list").lines().toList();
  }

  private static String etcdctl(Lab lab, String arguments) {
    return lab.host("master-0").script(ETCDCTL + arguments).orThrow();
  }

  /** Runs a program in a JVM of its own, requires its success, and returns its screen. */
  private String run(Lab lab, String page, String name, String answers) throws Exception {
    String program =
        ManualCode.withAddresses(
            ManualCode.find("docs/" + page, name).replace("example.com", lab.zone()),
            host -> lab.host(host).address());
    Files.copy(
        lab.sshConfig(),
        Files.createDirectories(home.resolve(".ssh")).resolve("config"),
        StandardCopyOption.REPLACE_EXISTING);
    Path screen = Path.of("target", name + "-screen.txt");
    ProcessBuilder java =
        ChildJvm.of(
                "-XX:TieredStopAtLevel=1",
                "-Duser.home=" + home,
                Files.writeString(home.resolve(name + ".java"), program).toString())
            .directory(home.toFile())
            .redirectInput(Files.writeString(home.resolve("answers"), answers).toFile())
            .redirectErrorStream(true)
            .redirectOutput(screen.toFile());
    java.environment().put("HOME", home.toString());
    if (program.contains("AwsClients") || program.contains("site.yaml")) {
      java.environment()
          .putAll(
              Map.of(
                  "AWS_ACCESS_KEY_ID",
                  "lab",
                  "AWS_SECRET_ACCESS_KEY",
                  "lab",
                  "AWS_REGION",
                  "us-east-1",
                  "AWS_ENDPOINT_URL",
                  lab.awsEndpoint().toString()));
    }
    Process process = java.start();
    try {
      boolean succeeded = process.waitFor(10, TimeUnit.MINUTES) && process.exitValue() == 0;
      String printed = Files.readString(screen);
      assertThat(succeeded).as("%s", printed).isTrue();
      return printed;
    } finally {
      process.destroyForcibly();
    }
  }
}
