package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static io.clusterrecovery.cli.TypedCommands.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * One of two masters is lost, and a person has nothing but the command and an SSH configuration.
 */
// Takes about 230 s: kubeadm founds a cluster of two, a third host joins, and DNS changes twice.
@Tag("long")
@Tag("heavy")
class RecoverIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("master-0", "master-1").kubeadm(true));

  private static final String FORWARDING = "unshare --mount-proc sysctl net.ipv4.ip_forward=";

  /** No master names its record: the records are found by the lost address. */
  private static final String AWS_SETTINGS =
      "aws: {region: us-east-1, endpoint: '%s', zone: %s, targetGroups: ['%s']}\n";

  private static final List<String> CREDENTIALS = List.of("aws.accessKeyId", "aws.secretAccessKey");

  @TempDir Path folder;
  private TypedCommands typed;

  @BeforeEach
  void sitDown(Lab lab) {
    typed = new TypedCommands(lab, folder);
    CREDENTIALS.forEach(property -> System.setProperty(property, "lab"));
  }

  @AfterEach
  void leave() {
    CREDENTIALS.forEach(System::clearProperty);
    typed.close();
  }

  @Test
  void run_siteFileFromInit_bringsTheControlPlaneBack(Lab lab) throws Exception {
    LabHost survivor = lab.host("master-0");
    LabHost fresh = lab.create("master-2");
    fresh.run("systemctl", "disable", "kubelet").orThrow();
    save(lab, survivor);
    lab.host("master-1").powerOff();

    typed.recover("init", "core@master-0", "-o", "site.yaml");
    Files.writeString(
        folder.resolve("site.yaml"),
        Kubeadm.siteLines(lab)
            + AWS_SETTINGS.formatted(lab.awsEndpoint(), lab.zoneId(), lab.internalTargetGroup()),
        StandardOpenOption.APPEND);
    assertThat(folder.resolve("site.yaml"))
        .content()
        .contains(
            "platform: kubeadm",
            "user: 'core'",
            "master-1:",
            "The usual kubeconfig on the masters is used");

    typed.recover("survivors", "master-0", "--snapshot=snapshot.db");
    assertThat(typed.out()).startsWith("recommended      master-0");

    String[] options = {
      "site.yaml",
      "--lost=master-1",
      "--snapshot=" + folder.resolve("snapshot.db"),
      "--new=master-2=" + fresh.address(),
    };
    fresh.script(FORWARDING + 0).orThrow();
    assertThat(typed.status(with(options, "plan"))).as(typed.out()).isEqualTo(4);
    assertThat(typed.out())
        .contains("master-2 cannot join", "FileContent--proc-sys-net-ipv4-ip_forward");
    fresh.script(FORWARDING + 1).orThrow();
    typed.recover(with(options, "plan", "--json"));
    assertThat(RunbookPlan.fromJson(typed.out()).refusals()).isEmpty();
    assertThat(typed.out())
        .as("a note about a trial that has not ended")
        .doesNotContain("passes kubeadm's preflight");
    // First to the plan, then to the release of the controllers.
    answering(
        "yes\nno\n",
        () ->
            assertThat(typed.status(with(options, "run", "--verbose")))
                .as(typed.out())
                .isEqualTo(5));
    assertThat(typed.out()).contains("release the controllers", "What remains to do");
    typed.recover("report");
    String run = typed.out().split(" ", 2)[0];

    assertThat(typed.out()).contains("Run " + run + " of ");

    // The restore of the first attempt counts, though this attempt changes nothing.
    answering(
        "no\n",
        () -> assertThat(typed.status("resume", run, "--details")).as(typed.out()).isEqualTo(5));
    assertThat(typed.out()).containsPattern("restore quorum +DONE");

    answering("yes\nyes\n", () -> typed.recover("resume", run, options[3]));
    assertThat(typed.out())
        .containsIgnoringWhitespaces("continues run", "master-2 at " + fresh.address());

    assertThat(typed.nodes(survivor))
        .containsPattern("master-0 +Ready")
        .containsPattern("master-2 +Ready");
    assertThat(fresh.run("systemctl", "is-enabled", "kubelet").orThrow()).isEqualTo("enabled");
    assertThat(survivor.run("getent", "hosts", "etcd-1." + lab.zone()).out())
        .startsWith(fresh.address() + " ");
    typed.recover("report", run);
    assertThat(typed.out()).contains("grow etcd: master-2", "DONE");

    assertThat(typed.status("rollback", run)).isEqualTo(4);
    assertThat(typed.out()).contains("ROLLBACK_WOULD_LOSE");

    answering("yes\n", () -> typed.recover("rollback", run, "--dns", "--targets"));
    assertThat(typed.out()).containsIgnoringWhitespaces("deregister " + fresh.address());
    assertThat(survivor.run("getent", "hosts", "etcd-1." + lab.zone()).out())
        .startsWith(lab.host("master-1").address() + " ");
    answering("yes\n", () -> typed.recover("rollback", run, "--dns", "--targets"));
    assertThat(typed.out())
        .contains(
            "records back: nothing to change",
            "targets back: nothing to change",
            "Nothing had to be changed.");
  }

  private void save(Lab lab, LabHost survivor) {
    EtcdCluster etcd =
        EtcdCluster.at(lab.etcd().endpoint(survivor))
            .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
            .build();
    Snapshot.save(etcd, folder.resolve("snapshot.db"));
  }
}
