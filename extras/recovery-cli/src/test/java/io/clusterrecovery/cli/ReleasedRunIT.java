package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static io.clusterrecovery.cli.TypedCommands.with;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.release.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The released command writes a site file, begins a run, and is killed in the middle of the
 * restore. Today's command continues the run.
 */
// Takes about 120 s: two masters boot, and two releases look at them and recover them.
@Tag("released")
class ReleasedRunIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String MOVED_ASIDE =
      "until ls -d /var/lib/cluster-recovery/*/etcd-data-1; do sleep 0.05; done 2> /dev/null";

  @TempDir Path folder;
  private Lab lab;
  private LabHost survivor;
  private TypedCommands typed;

  @BeforeEach
  void loseOneOfTwo() throws Exception {
    lab = Lab.builder().hosts("master-0", "master-1").kubernetes(true).aws(false).start();
    typed = new TypedCommands(lab, folder);
    survivor = lab.host("master-0");
    Snapshot.save(
        EtcdCluster.at(lab.etcd().endpoint(survivor))
            .tls(lab.etcd().ca(), lab.etcd().cert(), lab.etcd().key())
            .build(),
        folder.resolve("snapshot.db"));
    lab.host("master-1").powerOff();
    writeSiteFile();
  }

  @AfterEach
  void leave() {
    typed.close();
    lab.close();
  }

  @Test
  void resume_releasedRunWithANewMaster_asksAgainAndRecovers() throws Exception {
    String address = lab.create("master-2").address();
    String[] options = {
      "site.yaml", "--lost=master-1", "--snapshot=snapshot.db", "--new=master-2=" + address
    };
    assertFieldsAreKept("survivors", "master-0", "--snapshot=snapshot.db", "--json");
    String plan = assertFieldsAreKept(with(options, "plan", "--json"));
    assertThat(RunbookPlan.fromJson(plan).refusals()).isEmpty();

    String run = begunAndKilled(options);
    assertFieldsAreKept("report", "--json");

    // The released plan did not show the new master's address.
    assertThat(typed.status("resume", run)).isEqualTo(5);
    assertThat(typed.out() + typed.err()).contains("PLAN_OF_OTHER_VERSION", address, "--accept");
    // First to the new plan, then to the release of the controllers.
    answering("yes\nyes\n", () -> typed.recover("resume", run));

    assertThat(typed.nodes(survivor))
        .containsPattern("master-0 +Ready")
        .containsPattern("master-2 +Ready");
    assertRestoredOnceAndReleased(run);
  }

  @Test
  @Tag("full")
  void resume_releasedRunWithoutNewMasters_needsNoNewApproval() throws Exception {
    String run = begunAndKilled("site.yaml", "--lost=master-1", "--own-data");

    // To the release of the controllers.
    answering("yes\n", () -> typed.recover("resume", run));

    assertThat(typed.nodes(survivor)).containsPattern("master-0 +Ready");
    assertRestoredOnceAndReleased(run);
  }

  /** The lab's masters have no kubeconfig, and nobody would correct the lost one's DNS record. */
  private void writeSiteFile() throws Exception {
    released("init", "core@master-0", "-o", "site.yaml");
    Path site = folder.resolve("site.yaml");
    Files.writeString(
        site,
        Files.readString(site)
            .replace("kubeconfig: ''", "kubeconfig: " + lab.kubeconfig(survivor))
            .replaceFirst(", peerUrl: 'https://etcd-1[^']*'", ""));
  }

  /** {@return the JSON of the released command} */
  private String assertFieldsAreKept(String... line) throws Exception {
    String was = released(line);
    typed.recover(line);
    assertThat(JsonFields.of(was)).hasSizeGreaterThan(1);
    assertThat(JsonFields.of(typed.out())).containsAll(JsonFields.of(was));
    return was;
  }

  /** {@return the name of the run} At a terminal, it holds the controllers. */
  private String begunAndKilled(String... options) throws Exception {
    Process running = start(true, with(options, "run"));
    try {
      running.getOutputStream().write("yes\n".getBytes(UTF_8));
      running.getOutputStream().flush();
      survivor.run(LIMIT, "sh", "-c", MOVED_ASIDE).orThrow();
    } catch (RuntimeException e) {
      throw new AssertionError(printed("out") + printed("err"), e);
    } finally {
      running.destroyForcibly().waitFor();
    }
    return released("report").split(" ", 2)[0];
  }

  private void assertRestoredOnceAndReleased(String run) {
    assertThat(survivor.script("cd /var/lib/cluster-recovery; ls -d * */*").orThrow().lines())
        .doesNotContain("lock", "controllers-held.json")
        .anyMatch(file -> file.endsWith("/controllers-released.json"))
        .filteredOn(file -> file.contains("/etcd-data-"))
        .hasSize(1);
    typed.recover("report", run);
    assertThat(typed.out().lines().findFirst().orElseThrow()).endsWith("DONE");
  }

  /** {@return what a command of the release printed, which has to succeed} */
  private String released(String... line) throws Exception {
    int status = start(false, line).waitFor();
    assertThat(status).as("%s%n%s%n%s", List.of(line), printed("out"), printed("err")).isZero();
    return printed("out");
  }

  private Process start(boolean terminal, String... line) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-Duser.home=" + folder, "-Drecover.terminal=" + terminal));
    command.addAll(List.of("-cp", Release.SECOND.folder() + "/*", Recover.class.getName()));
    command.addAll(List.of(line));
    if (!line[0].equals("report")) {
      command.add("--ssh-config=" + lab.sshConfig());
    }
    return new ProcessBuilder(command)
        .directory(folder.toFile())
        .redirectOutput(folder.resolve("out").toFile())
        .redirectError(folder.resolve("err").toFile())
        .start();
  }

  private String printed(String stream) throws IOException {
    return Files.readString(folder.resolve(stream));
  }
}
