package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.etcd.RecordingHost;
import io.clusterrecovery.etcd.SafetySnapshot;
import io.clusterrecovery.etcd.SystemdEtcd;
import io.clusterrecovery.etcd.internal.members.Witnesses;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.OldData;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SafetySnapshotsTest {
  private static final RunContext RUN = RunContext.standalone();

  @TempDir Path folder;

  @Test
  void before_etcdThatDoesNotGiveIt_goesOnByTheDataThatIsMoved() {
    SafetySnapshot none = before(of(folder, true, false));

    assertThat(none.file()).isEmpty();
    assertThat(none.words()).contains("the old data is kept as the safety copy");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void before_etcdThatDoesNotAnswer_isNotAsked() {
    assertThat(before(of(folder, false, false)).words()).contains("etcd did not answer");
  }

  @Test
  void before_folderThatCannotBeMade_isRefusedSinceNothingIsChangedYet() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));

    assertThatThrownBy(() -> before(of(file.resolve("in"), true, false)))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo(Code.FILE_UNWRITABLE));
  }

  @Test
  void after_thatFails_saysWhyAndDoesNotThrow() throws Exception {
    Path file = Files.createFile(folder.resolve("file"));

    assertThat(after(of(file.resolve("in"), true, false)).words()).contains("cannot be created");
    assertThat(after(of(folder, true, false)).words()).contains("was not saved");
  }

  @Test
  void describe_forced_saysThatThereAreNone() {
    Plan.Builder plan = Plan.of("restore", "m0");

    of(folder, true, true).describe(1, plan);

    assertThat(plan.build().facts()).hasSize(1);
    assertThat(plan.build().facts().get(0).value()).startsWith("none");
  }

  @Test
  void describe_folderThatIsNotThereYet_looksForRoomWhereItWillBe() {
    Plan.Builder plan = Plan.of("restore", "m0");

    of(folder.resolve("a/b"), true, false).describe(Long.MAX_VALUE / 4, plan);

    assertThat(plan.build().refusals()).extracting(Refusal::code).containsExactly(Code.DISK_FULL);
  }

  @Test
  void describe_folderThatCannotBeMade_refusesOnlyForTheSnapshotFromBefore() throws Exception {
    Path blocked = Files.createFile(folder.resolve("file")).resolve("in");
    Plan.Builder answering = Plan.of("restore", "m0");
    Plan.Builder stopped = Plan.of("restore", "m0");

    of(blocked, true, false).describe(1, answering);
    of(blocked, false, false).describe(1, stopped);

    assertThat(answering.build().refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.FILE_UNWRITABLE);
    assertThat(stopped.build().refusals()).isEmpty();
    assertThat(stopped.build().warnings())
        .singleElement()
        .asString()
        .contains("The snapshot after the restore cannot be saved");
  }

  @Test
  void after_ownDataThatWasSavedBefore_doesNotFetchTheDatabaseAgain() {
    SafetySnapshot before = new SafetySnapshot(Optional.of(folder.resolve("before.db")), 7, "");

    SafetySnapshot after = of(folder, true, false).after(Optional.empty(), before, RUN);

    assertThat(after.file()).isEmpty();
    assertThat(after.words()).isEqualTo("the one from before has all but the last writes");
  }

  private static SafetySnapshot before(SafetySnapshots snapshots) {
    return snapshots.before(new OldDataWatch(OldData.NONE, OldData.NONE), RUN);
  }

  private static SafetySnapshot after(SafetySnapshots snapshots) {
    return snapshots.after(Optional.empty(), SafetySnapshots.none("no answer"), RUN);
  }

  private static SafetySnapshots of(Path folder, boolean answers, boolean without) {
    return new SafetySnapshots(settings(folder, without), answers);
  }

  private static RestoreSettings settings(Path folder, boolean without) {
    return new RestoreSettings(
        new RestoreSettings.Survivor(
            new RecordingHost("h"),
            QuorumRestorerTest.silent(),
            "m0",
            URI.create("https://m0.test:2380")),
        new RestoreSettings.Others(
            Set.of(),
            Map.of(),
            Map.of(),
            new Witnesses(List.of(), Map.of()),
            false,
            List.of(),
            List.of(),
            Set.of()),
        new RestoreSettings.Platform(
            SystemdEtcd.unit("etcd"), Optional.empty(), Optional.empty(), List.of()),
        Optional.empty(),
        new RestoreKind(false, false, false, Optional.empty()),
        new RestoreSettings.Overrides(
            without ? Set.of(Setting.WITHOUT_SAFETY_SNAPSHOTS) : Set.of(), Optional.empty()),
        new RestoreSettings.Tuning(
            Duration.ofSeconds(1),
            false,
            0,
            folder,
            UnaryOperator.identity(),
            Duration.ofSeconds(1)));
  }
}
