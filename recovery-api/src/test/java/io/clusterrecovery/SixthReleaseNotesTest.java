package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Abandons;
import io.clusterrecovery.internal.shared.plan.PlanEntry.AvoidedByCopy;
import io.clusterrecovery.internal.shared.plan.PlanEntry.EarlierOldData;
import io.clusterrecovery.internal.shared.plan.PlanEntry.EtcdToStart;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Maker;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MemberSource;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MovesData;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoTestimony;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Note;
import io.clusterrecovery.internal.shared.plan.PlanEntry.OtherVersion;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ProvenOrigin;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Restores;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan with each kind of note that release 5c7044ad added. The file is never made anew. */
class SixthReleaseNotesTest {
  private static final Path STORED =
      Path.of("src/test/resources/io/clusterrecovery/5c7044ad/notes-plan.json");

  private final RunbookPlan stored;
  private final Plan restore;

  SixthReleaseNotesTest() throws IOException {
    stored = RunbookPlan.fromJson(Files.readString(STORED));
    restore = stored.plans().get(0);
  }

  @Test
  void fromJson_eachKindOfNote_isItsEntry() {
    assertThat(restore.entries())
        .contains(
            new NoTestimony("EC2 and the API"),
            new EtcdToStart("3.5.16"),
            new Restores("a rewind"),
            new AvoidedByCopy("The log is damaged."),
            new MemberSource("ETCD"),
            new ProvenOrigin(),
            new MovesData(),
            new Abandons("20261123-010203-9b1fa0"),
            new EarlierOldData("\t5"));
  }

  @Test
  void in_storedOldData_givesEachState() {
    assertThat(OldData.in(restore).members())
        .isEqualTo(
            Map.of(
                "a",
                OldData.at(7),
                "b",
                OldData.UNREAD,
                "c",
                OldData.DAMAGED,
                "d",
                OldData.returned(2)));
  }

  @Test
  void losses_storedEntries_haveEachEffect() {
    assertThat(restore.losses())
        .extracting(Loss::kind, Loss::effect, Loss::count, Loss::isExact)
        .containsExactly(
            tuple("Secret", Loss.Effect.DISAPPEARS, 3L, true),
            tuple("ConfigMap", Loss.Effect.REVERTS, 2L, false),
            tuple("Pod", Loss.Effect.RETURNS, 1L, true),
            tuple("writes", Loss.Effect.UNKNOWN, 0L, false));
  }

  /** The stored plan sets a and b from "old" to "new". */
  @ParameterizedTest
  @CsvSource({"new, true", "other, false"})
  void explains_somebodyHasSetOneRecord_holdsOnlyForTheStoredGoal(String value, boolean explained) {
    Plan rest =
        FinishedWork.allow(
            Plan.of("correct DNS", "zone")
                .fact("a", value)
                .fact("b", "old")
                .warn("Wrong: b.")
                .change(Change.of("b", "set", "b", "old", "new"))
                .build(),
            List.of(new Fact("a", value), new Fact("b", "new")),
            List.of(new FinishedWork.Summary("wrong", "Wrong: b.", List.of("b"))));

    assertThat(FinishedWork.explains(stored.plans().get(1), rest)).isEqualTo(explained);
  }

  /** The task has a subject named "a" of each kind that the release knew. */
  @Test
  void without_eachOfTodaysSubjects_closesTheStoredTask() {
    List<String> subjects = Stream.of(TaskSubject.values()).map(kind -> kind.of("a")).toList();

    assertThat(restore.remaining()).containsExactly("Look at a.");
    assertThat(OpenTasks.without(restore, subjects::contains).remaining()).isEmpty();
  }

  @Test
  void fromJson_notesForPrograms_areNotShown() {
    assertThat(stored.plans())
        .flatMap(plan -> plan.all(Note.class))
        .containsOnly(new Maker("alice (ops on desk)"), new OtherVersion());
    assertThat(stored.fingerprint()).isEqualTo("48f9001c55d114aedb029362215d0380");
  }
}
