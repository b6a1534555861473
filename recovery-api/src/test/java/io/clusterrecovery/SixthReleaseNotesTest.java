package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.clusterrecovery.internal.shared.plan.FinishedWork;
import io.clusterrecovery.internal.shared.plan.OldData;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanNotes;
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

  @ParameterizedTest
  @CsvSource({
    "NO_TESTIMONY, EC2 and the API",
    "ETCD_VERSION, 3.5.16",
    "RESTORE, a rewind",
    "AVOIDED_BY_COPY, The log is damaged.",
    "MEMBER_SOURCE, ETCD",
    "PROVEN_ORIGIN, ''",
    "MOVES_DATA, ''",
    "ABANDONS, 20261123-010203-9b1fa0"
  })
  void in_storedNote_givesItsValue(PlanNotes kind, String value) {
    assertThat(kind.in(restore)).containsExactly(value);
  }

  @Test
  void in_storedOldData_givesEachState() {
    assertThat(OldData.in(restore, PlanNotes.OLD_DATA).members())
        .isEqualTo(
            Map.of("a", "7", "b", OldData.UNREAD, "c", OldData.DAMAGED, "d", OldData.returned(2)));
    assertThat(OldData.in(restore, PlanNotes.OLD_DATA_BEFORE)).isEqualTo(OldData.upTo(5));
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
        .flatMap(PlanNotes::forPeople)
        .containsOnly("planned by alice (ops on desk)", PlanNotes.OTHER_VERSION.of(""));
    assertThat(stored.fingerprint()).isEqualTo("48f9001c55d114aedb029362215d0380");
  }
}
