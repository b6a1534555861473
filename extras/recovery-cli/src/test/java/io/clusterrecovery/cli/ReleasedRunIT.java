package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static io.clusterrecovery.cli.TypedCommands.with;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.release.Release;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The released command writes a site file, begins a run, and is killed in the middle of the
 * restore. Today's command continues the run.
 */
// Takes about 240 s: for each release, two masters boot and are recovered.
@Tag("released")
@Tag("heavy")
class ReleasedRunIT {
  private static final String MOVED_ASIDE = "/var/lib/cluster-recovery/*/etcd-data-1";

  @TempDir Path folder;
  private Lab lab;
  private LabHost survivor;
  private TypedCommands typed;

  static List<Release> releases() {
    return Release.SECOND.andLater();
  }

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
  }

  @AfterEach
  void leave() {
    typed.close();
    lab.close();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void resume_releasedRunWithANewMaster_recovers(Release release) throws Exception {
    ReleasedCommands released = new ReleasedCommands(release, lab, folder);
    writeSiteFile(released);
    String address = lab.create("master-2").address();
    String[] options = {
      "site.yaml", "--lost=master-1", "--snapshot=snapshot.db", "--new=master-2=" + address
    };
    released.assertFieldsAreKept(
        typed, "survivors", "master-0", "--snapshot=snapshot.db", "--json");
    String plan = released.assertFieldsAreKept(typed, with(options, "plan", "--json"));
    assertThat(RunbookPlan.fromJson(plan).refusals()).isEmpty();

    String run = released.killedAt(survivor, MOVED_ASIDE, with(options, "run"));
    released.assertFieldsAreKept(typed, "report", "--json");

    if (release == Release.SECOND) {
      // The released plan did not show the new master's address.
      assertThat(typed.status("resume", run)).isEqualTo(5);
      assertThat(typed.out() + typed.err()).contains("PLAN_OF_OTHER_VERSION", address, "--accept");
    }
    // First to the new plan, if there is one, then to the release of the controllers.
    answering("yes\nyes\n", () -> typed.recover("resume", run));

    assertThat(typed.nodes(survivor))
        .containsPattern("master-0 +Ready")
        .containsPattern("master-2 +Ready");
    assertRestoredOnceAndReleased(run);
  }

  @ParameterizedTest
  @MethodSource("releases")
  @Tag("long")
  void resume_releasedRunWithoutNewMasters_needsNoNewApproval(Release release) throws Exception {
    ReleasedCommands released = new ReleasedCommands(release, lab, folder);
    writeSiteFile(released);
    String run =
        released.killedAt(
            survivor, MOVED_ASIDE, "run", "site.yaml", "--lost=master-1", "--own-data");

    // To the release of the controllers.
    answering("yes\n", () -> typed.recover("resume", run));

    assertThat(typed.nodes(survivor)).containsPattern("master-0 +Ready");
    assertRestoredOnceAndReleased(run);
  }

  /** The lab's masters have no kubeconfig, and nobody would correct the lost one's DNS record. */
  private void writeSiteFile(ReleasedCommands released) throws Exception {
    released.recover(0, "init", "core@master-0", "-o", "site.yaml");
    Path site = folder.resolve("site.yaml");
    Files.writeString(
        site,
        Files.readString(site)
            .replace("kubeconfig: ''", "kubeconfig: " + lab.kubeconfig(survivor))
            .replaceFirst(", peerUrl: 'https://etcd-1[^']*'", ""));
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
}
