package io.clusterrecovery.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Plan;
import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.internal.release.Release;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores that a release began, or did, are gone on with by what is here. */
// Takes about 1200 s: the first and the newest release are killed at six changes, others at two.
@Tag("long")
@Tag("released")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedRestoreIT {
  @TempDir Path folder = Path.of("");
  private SystemdSurvivor left;

  @BeforeAll
  void loseTwoOfThree(@TempDir Path lost) throws Exception {
    left = SystemdSurvivor.ofThree(lost);
  }

  @AfterAll
  void stop() {
    left.close();
  }

  @BeforeEach
  void loseQuorumAgain() throws Exception {
    left.loseQuorumAgain();
  }

  static Stream<Arguments> killedRestores() {
    List<String> changes =
        List.of("copy-snapshot", "restore-aside", "stop", "move-aside", "move-in", "start");
    List<String> dataAside = List.of("restore-aside", "move-aside");
    return Stream.of(Release.values())
        .flatMap(release ->
            (release == Release.FIRST || release == Release.newest() ? changes : dataAside)
                .stream().map(id -> Arguments.of(release, "restore/" + id)));
  }

  @ParameterizedTest
  @MethodSource("killedRestores")
  void resume_restoreThatAReleaseBegan_isDone(Release release, String lastChange) throws Exception {
    Path journal = folder.resolve("journal");
    assertThat(restoredBy(release, journal, lastChange)).isEqualTo(RestoreProcess.KILLED);

    new RestoreBook(journal).isDoneWhenResumed(left.restorer(left.ssh()));

    assertThat(left.lab().etcdctl(List.of(left.host()), "get", "/before", "--print-value-only"))
        .isEqualTo("v");
    assertThat(left.host().script("ls -d /var/lib/cluster-recovery/*/etcd-data-*").orThrow())
        .hasLineCount(1);
  }

  @ParameterizedTest
  @EnumSource
  void restoreAndRollback_aReleaseHasRestored_areKnownAndTakenBack(Release release)
      throws Exception {
    assertThat(restoredBy(release, folder.resolve("journal"), "none")).isZero();

    Plan again = left.restorer(left.ssh()).build().plan();
    assertThat(again.satisfied()).as(again.toString()).isTrue();
    left.restorer(left.ssh()).build().rollback();

    left.assertOldDataServes();
  }

  /** The exit status of a process with the released jars. */
  private int restoredBy(Release release, Path journal, String lastChange) throws Exception {
    Lab lab = left.lab().lab;
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    // The third release loads Bouncy Castle within the 10 s of its first handshake.
    command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    command.addAll(List.of("-cp", release.folder() + "/*" + File.pathSeparator + testClasses()));
    command.add(RestoreProcess.class.getName());
    command.add(left.host().address());
    for (Path file :
        List.of(
            lab.sshKey(),
            lab.knownHosts(),
            lab.etcd().ca(),
            lab.etcd().cert(),
            lab.etcd().key(),
            left.snapshot(),
            journal)) {
      command.add(file.toString());
    }
    command.add(lastChange);
    return new ProcessBuilder(command).inheritIO().start().waitFor();
  }

  private static String testClasses() throws Exception {
    return Path.of(RestoreProcess.class.getProtectionDomain().getCodeSource().getLocation().toURI())
        .toString();
  }
}
