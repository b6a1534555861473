package io.clusterrecovery.etcd.internal.platform.openshift4;

import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Source.BACKUP;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Source.FRESH_BACKUP;
import static io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Source.OWN_DATA;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.RestoreMethod.Gate;
import io.clusterrecovery.etcd.RestoreMethod.Restoration;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotFixture;
import io.clusterrecovery.etcd.internal.platform.openshift4.FakeMaster.KilledException;
import io.clusterrecovery.etcd.internal.platform.openshift4.OpenShift4Order.Backup;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Restores in memory. What goes wrong by OpenShift's scripts alone is provoked in these tests:
 *
 * <table>
 * <caption>Dangers and their tests</caption>
 * <tr><th>danger</th><th>test</th></tr>
 * <tr><td>The pod of {@code quorum-restore.sh} throws out members at its next start.</td>
 *     <td>{@link #carryOut_ownDataFrom418_forcesANewClusterOnceAndStartsTheUsualPod}</td></tr>
 * <tr><td>The pod of {@code cluster-restore.sh} does not start a second time.</td>
 *     <td>{@link #carryOut_ownDataBefore418_makesABackupFirst}</td></tr>
 * <tr><td>{@code cluster-restore.sh} fails half way if {@code /var/lib/etcd} has leftovers.</td>
 *     <td>{@link #carryOut_backupOnAMasterWithLeftoversAndWithoutTheImage_seesToBothFirst}</td></tr>
 * <tr><td>After a second restore, revisions can go back.</td>
 *     <td>{@link #raisesRevisions_byWhatTheScriptAdds_isAboveAllThatWereSeen}</td></tr>
 * <tr><td>Lost masters that boot go on as the old cluster.</td>
 *     <td>{@link OpenShift4FenceTest}</td></tr>
 * <tr><td>Up to 4.17, a backup without a manifest leaves no API server.</td>
 *     <td>{@link BackupFilesTest}</td></tr>
 * </table>
 */
class OpenShift4RestoreTest {
  private static final RunId RUN = new RunId("20260101-000000-1");
  private static final int MOST_COMMANDS = 24;

  @TempDir Path folder;
  private final OpenGate gate = new OpenGate();

  @Test
  void carryOut_ownDataFrom418_forcesANewClusterOnceAndStartsTheUsualPod() {
    FakeMaster master = new FakeMaster("4.21");

    List<String> changed = restored(master, OWN_DATA);

    assertThat(changed)
        .containsExactly("stop", "copy-aside", "script", "start", "usual-pod", "manifests-back");
    assertThat(master.kept).isEqualTo(FakeMaster.OLD);
    assertWhole(master, FakeMaster.FORCED);
  }

  @Test
  void carryOut_ownDataBefore418_makesABackupFirst() {
    FakeMaster master = new FakeMaster("4.16");

    List<String> changed = restored(master, FRESH_BACKUP);

    assertThat(changed)
        .containsExactly(
            "save", "stop", "move-aside", "script", "start", "usual-pod", "manifests-back");
    assertThat(master.acts).containsSubsequence("cluster-backup.sh", "manifests aside", "script");
    assertWhole(master, FakeMaster.RESTORED);
    assertThat(master.files)
        .hasEntrySatisfying(
            "/etc/kubernetes/manifests/kube-apiserver-pod.yaml",
            manifest -> assertThat(manifest).endsWith("# backup"));
  }

  @Test
  void carryOut_backupOnAMasterWithLeftoversAndWithoutTheImage_seesToBothFirst() {
    FakeMaster master = new FakeMaster("4.21");
    master.litter = true;
    master.image = false;

    assertThat(restored(master, BACKUP))
        .containsExactly(
            "pull",
            "copy-backup",
            "stop",
            "move-aside",
            "tidy",
            "script",
            "start",
            "usual-pod",
            "manifests-back");
    assertWhole(master, FakeMaster.RESTORED);
  }

  @Test
  void carryOut_gateThatDoesNotOpen_leavesEtcdAlone() {
    FakeMaster master = new FakeMaster("4.21");
    gate.closed = true;

    assertThatThrownBy(() -> restored(master, BACKUP)).hasMessage("quorum is there");

    assertThat(master.acts).doesNotContain("end", "manifests aside", "move data");
  }

  /** The same run goes on from wherever it was killed, and a host may have booted since. */
  @ParameterizedTest
  @MethodSource
  void carryOut_killedAfterAnyChange_isFinishedByTheNextAttempt(
      String version, OpenShift4Source source, boolean reboots) {
    String data = source == OWN_DATA ? FakeMaster.FORCED : FakeMaster.RESTORED;
    int kills = 0;
    for (int after : IntStream.rangeClosed(1, MOST_COMMANDS).toArray()) {
      FakeMaster master = new FakeMaster(version).killingAfter(after);
      master.litter = true;
      try {
        restored(master, source);
      } catch (KilledException killed) {
        kills++;
        if (reboots) {
          master.reboot();
        }
        restored(master, source);
      }
      assertWhole(master, data);
      assertThat(master.kept).as("killed after %d", after).isEqualTo(FakeMaster.OLD);
    }
    assertThat(kills).isGreaterThan(10);
  }

  static Stream<Arguments> carryOut_killedAfterAnyChange_isFinishedByTheNextAttempt() {
    return Stream.of(true, false)
        .flatMap(reboots ->
            Stream.of(
                Arguments.of("4.21", OWN_DATA, reboots),
                Arguments.of("4.21", BACKUP, reboots),
                Arguments.of("4.16", BACKUP, reboots),
                Arguments.of("4.16", FRESH_BACKUP, reboots)));
  }

  @ParameterizedTest
  @CsvSource({"4.12, ''", "4.16, ETCD_ETCDCTL_RESTORE_ENABLE_BUMP=true", "4.21, ''"})
  void carryOut_backup_asksForTheBumpOnlyWhereTheHostKnowsTheSwitch(
      String release, String variable) {
    FakeMaster master = new FakeMaster(release);

    restored(master, BACKUP);

    assertThat(master.variable).isEqualTo(variable);
  }

  /** After a restore the raft index begins anew, so a second one can give revisions that were. */
  @ParameterizedTest
  @CsvSource({
    "4.21, 1000, 1199, true",
    "4.21, 1000, 1200, false",
    "4.21, 100, 2044, false",
    "4.21, '', 2044, true",
    "4.16, 1000, 2044, true",
    "4.16, 1000, 1000000000, false",
    "4.12, 1000, 0, false"
  })
  void raisesRevisions_byWhatTheScriptAdds_isAboveAllThatWereSeen(
      String release, String raftIndex, long unseen, boolean raises) {
    HostAnswers answers = new HostAnswers("release=" + release + "\nraft=" + raftIndex + "\n");
    OpenShift4Facts facts = new OpenShift4Facts(answers, Optional.empty(), Optional.empty());
    Backup backup = new Backup(SnapshotFixture.whole("00"), folder, unseen, Optional.empty());

    assertThat(order(new FakeMaster(release), BACKUP, Optional.of(backup)).raisesRevisions(facts))
        .isEqualTo(raises);
  }

  @Test
  void prepareUndo_restoredMaster_putsTheOldDataAndManifestsBack() {
    FakeMaster master = new FakeMaster("4.16");
    restored(master, BACKUP);
    master.files.put("/var/lib/cluster-recovery/" + RUN + "/unit-was", "ActiveState=active\n");
    Plan.Builder plan = Plan.of("roll back", "m0");
    RunContext run = RunContext.standalone();

    OpenShift4Undo.prepare(master, RUN, plan).act().accept(run);

    assertThat(ids(plan.build().changes()))
        .containsExactly("stop", "move-out", "move-back", "start");
    assertThat(master.data).isEqualTo(FakeMaster.OLD);
    assertThat(master.etcdManifest()).isEqualTo(FakeMaster.USUAL);
    assertThat(master.files.get("/etc/kubernetes/manifests/kube-apiserver-pod.yaml"))
        .doesNotContain("backup");
    assertThat(master.kubelet).isTrue();
  }

  /** {@return what it changed} */
  private List<String> restored(FakeMaster master, OpenShift4Source source) {
    RunContext run = RunContext.builder().runId(RUN).deadline(Duration.ofSeconds(10)).build();
    String runFolder = "/var/lib/cluster-recovery/" + RUN;
    Plan.Builder plan = Plan.of("restore", "m0");
    Restoration restoration =
        OpenShift4Restore.prepare(
            order(master, source), OpenShift4Facts.of(master, runFolder), run, plan);
    Consumer<RunContext> restart = OpenShift4Restart.prepare(master, run, plan);
    assertThat(plan.build().refusals()).isEmpty();
    restoration.carryOut(run);
    assertThat(master.serving).as("etcd answers when it is verified").isTrue();
    if (restoration.settle(run)) {
      assertThat(master.serving).as("etcd answers with its usual pod").isTrue();
    }
    restart.accept(run);
    assertThat(ids(run.changed())).isSubsetOf(ids(plan.build().changes()));
    return ids(run.changed());
  }

  private OpenShift4Order order(FakeMaster master, OpenShift4Source source) {
    return order(master, source, source == BACKUP ? Optional.of(backup()) : Optional.empty());
  }

  private OpenShift4Order order(
      FakeMaster master, OpenShift4Source source, Optional<Backup> backup) {
    URI peer = URI.create("https://10.0.0.4:2380");
    return new OpenShift4Order(master, "m0", peer, gate, source, backup, Duration.ofMinutes(1));
  }

  private Backup backup() {
    try {
      Path file = Files.writeString(folder.resolve("snapshot_1.db"), "snapshot");
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
      Snapshot like = SnapshotFixture.whole(HexFormat.of().formatHex(digest));
      Snapshot snapshot =
          new Snapshot(file, like.size(), like.sha256(), like.checksum(), like.contents());
      return new Backup(snapshot, file, 0, Optional.empty());
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static void assertWhole(FakeMaster master, String data) {
    assertThat(master.data).isEqualTo(data);
    assertThat(master.etcdManifest()).isEqualTo(FakeMaster.USUAL);
    assertThat(master.files)
        .containsKeys(
            OpenShift4Files.USERS.stream()
                .map(name -> OpenShift4Files.MANIFESTS + "/" + name)
                .toArray(String[]::new));
    assertThat(master.serving && master.kubelet).isTrue();
    assertThat(master.saved).as("a copy of the backup is left").isFalse();
  }

  private static List<String> ids(List<Change> changes) {
    return changes.stream().map(c -> c.id().replaceAll("^[a-z]*/|@.*", "")).toList();
  }

  private static final class OpenGate implements Gate {
    private boolean closed;

    @Override
    public List<Change> changes() {
      return List.of();
    }

    @Override
    public void pass(RunContext run) {
      if (closed) {
        throw new IllegalStateException("quorum is there");
      }
    }
  }
}
