package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static io.clusterrecovery.cli.TypedCommands.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.OpenShift4Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Masters of OpenShift 4 are lost, and a person has nothing but the command. */
// Takes some minutes: a control plane of static pods comes up, and is restored.
// Takes about 230 s: two masters boot, and one is restored by scripts that wait for static pods.
@Tag("heavy")
class RecoverOpenShift4IT {
  private static final String BACKUP = "/home/core/backup/";
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String ASIDE =
      "until ls /var/lib/cluster-recovery/*/manifests/etcd-pod.yaml; do sleep 0.1; done 2> /dev/null";

  private static final String KUBECTL = "export KUBECONFIG=/etc/kubernetes/admin.conf; ";
  private static final String FORGOTTEN =
      KUBECTL
          + "until nodes=$(kubectl get nodes --request-timeout=2s) && ! echo $nodes | grep -q master-2; do sleep 1; done 2> /dev/null";

  /** As OpenShift's approver, and an hour later Kubernetes' cleaner of requests. */
  private static final String JOIN_AND_DELETE_REQUESTS =
      KUBECTL
          + """
          until [ "$(kubectl get csr | grep -c 'kubelet-serving.*master-[34].*Issued')" -ge 2 ]; do
            kubectl get csr -o name | xargs -r kubectl certificate approve
            sleep 2
          done
          kubectl delete csr --all
          """;

  @TempDir Path folder;

  @Test
  void resume_ownDataHalfRestored_restoresQuorum() throws Exception {
    try (Lab lab = lab(OpenShift4Layout.FROM_4_12, "master-0", "master-1");
        TypedCommands typed = new TypedCommands(lab, folder)) {
      LabHost survivor = lab.host("master-0");
      lab.host("master-1").powerOff();

      typed.recover("init", "master-0", "-o", "site.yaml");
      assertThat(folder.resolve("site.yaml"))
          .content()
          .contains(
              "platform: openshift4\n",
              "  master-1: ",
              "The usual kubeconfig on the masters is used")
          .doesNotContain("etcd:\n");
      String[] options = {"site.yaml", "--lost=master-1", "--own-data"};
      typed.recover(with(options, "plan"));
      assertThat(brokenOff(survivor, ASIDE, () -> typed.status(with(options, "run")))).isEqualTo(5);

      typed.recover("report");
      typed.recover("resume", typed.out().split(" ", 2)[0]);

      assertThat(typed.nodes(survivor))
          .containsPattern("master-0 +Ready")
          .doesNotContain("master-1");
      assertThat(survivor.script("ls /var/lib/cluster-recovery/*/ovn").orThrow())
          .contains("ovnnb_db.db");
      assertThat(tasks(typed))
          .contains("The node worker-0 is down.")
          .doesNotContain("optional step");
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void run_ownDataAndMachines_givesThreeMasters(OpenShift4Layout layout) throws Exception {
    try (Lab lab = lab(layout, "master-0", "master-1", "master-2");
        TypedCommands typed = new TypedCommands(lab, folder)) {
      loseTwo(lab, typed);

      answering(
          "yes\n",
          () ->
              typed.recover(
                  "run",
                  "site.yaml",
                  "--lost=master-1,master-2",
                  "--own-data",
                  "--replace-machines"));

      assertRecovered(lab, typed);
    }
  }

  /** While the run is interrupted, the new masters join, and their requests are deleted. */
  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void resume_backupAndNewMasters_givesThreeMasters(OpenShift4Layout layout) throws Exception {
    try (Lab lab = lab(layout, "master-0", "master-1", "master-2");
        TypedCommands typed = new TypedCommands(lab, folder)) {
      LabHost survivor = lab.host("master-0");
      String snapshot = backup(lab, survivor);
      loseTwo(lab, typed);
      LabHost third = lab.create("master-3");
      LabHost fourth = lab.create("master-4");
      String[] options = {
        "site.yaml",
        "--lost=master-1,master-2",
        "--snapshot=" + folder.resolve(snapshot),
        "--static-resources=" + folder.resolve("elsewhere/files.tar.gz"),
        "--new=master-3=" + third.address() + "+" + layout.secondAddress(third.address()),
        "--new=master-4=" + fourth.address() + "+" + layout.secondAddress(fourth.address()),
      };
      assertThat(brokenOff(survivor, FORGOTTEN, () -> typed.status(with(options, "run"))))
          .isEqualTo(5);
      survivor.run(LIMIT, "sh", "-c", JOIN_AND_DELETE_REQUESTS).orThrow();

      typed.recover("report");
      typed.recover("resume", typed.out().split(" ", 2)[0]);

      assertThat(tasks(typed)).contains("delete machine lab-master-1 lab-master-2");
      assertRecovered(lab, typed);
    }
  }

  private void loseTwo(Lab lab, TypedCommands typed) throws IOException {
    lab.host("master-1").powerOff();
    lab.host("master-2").powerOff();
    typed.recover("init", "master-0", "-o", "site.yaml");
    Files.writeString(folder.resolve("site.yaml"), "backups: kept\n", StandardOpenOption.APPEND);
  }

  private void assertRecovered(Lab lab, TypedCommands typed) throws Exception {
    LabHost survivor = lab.host("master-0");
    assertThat(tasks(typed)).contains("ingress").doesNotContain("optional step");
    typed.recover("report");
    typed.recover("report", typed.out().split(" ", 2)[0]);
    assertThat(typed.out()).containsPattern("keep a fresh snapshot +DONE");
    assertThat(typed.nodes(survivor))
        .containsPattern("master-0 +Ready")
        .containsPattern("master-3 +Ready")
        .containsPattern("master-4 +Ready");
    assertThat(survivor.script(KUBECTL + "kubectl get etcd cluster -o yaml").orThrow())
        .contains("3 of 3 members are available")
        .doesNotContain("useUnsupportedUnsafe");
  }

  private static String tasks(TypedCommands typed) {
    return typed
        .out()
        .substring(typed.out().lastIndexOf("What remains to do:"))
        .replaceAll("\\s+", " ");
  }

  /** {@return the status of a run that is interrupted when the script ends} */
  private static int brokenOff(LabHost survivor, String script, Callable<Integer> run)
      throws Exception {
    FutureTask<Integer> running = new FutureTask<>(run);
    Thread person = new Thread(() -> answering("yes\n", running));
    person.start();
    survivor.run(LIMIT, "sh", "-c", script).orThrow();
    person.interrupt();
    return running.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
  }

  private static Lab lab(OpenShift4Layout layout, String... masters) {
    return Lab.builder().hosts(masters).openShift4(layout).aws(false).start();
  }

  /**
   * {@return the snapshot of a backup by the release's own script} Its second file is elsewhere.
   */
  private String backup(Lab lab, LabHost survivor) throws IOException {
    survivor.script("/usr/local/bin/cluster-backup.sh --force " + BACKUP).orThrow();
    List<String> files = survivor.script("ls " + BACKUP).orThrow().lines().toList();
    try (SshHost ssh = SshHost.fromConfig(survivor.name(), lab.sshConfig()).build()) {
      files.forEach(name -> ssh.download(BACKUP + name, folder.resolve(name), bytes -> {}));
    }
    String second =
        files.stream().filter(name -> name.startsWith("static_")).findFirst().orElseThrow();
    Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
    Files.move(folder.resolve(second), elsewhere.resolve("files.tar.gz"));
    return files.stream().filter(name -> name.startsWith("snapshot")).findFirst().orElseThrow();
  }
}
