package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.Setting;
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

/** A plan with each kind of note, as release cf75667a stored it. The file is never made anew. */
class ReleasedNotesTest {
  private static final Path STORED =
      Path.of("src/test/resources/io/clusterrecovery/cf75667a/notes-plan.json");

  private final RunbookPlan stored;
  private final Plan plan;

  ReleasedNotesTest() throws IOException {
    stored = RunbookPlan.fromJson(Files.readString(STORED));
    plan = stored.plans().get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "TIME, a minute",
    "LOSS, 7 revisions",
    "UNSEEN, the API",
    "SKIPPED, AWS is silent",
    "MAKER, alice (worker on vm)",
    "CLOSES, LOST_ADDRESS 10.0.0.11",
    "TOOL_OF_RUNNING_ETCD, ''",
    "NO_LOSS, nothing"
  })
  void in_storedNote_givesItsValue(PlanNotes kind, String value) {
    assertThat(kind.in(plan)).containsExactly(value);
  }

  @Test
  void in_advisedSetting_hasTodaysName() {
    assertThat(PlanNotes.ADVISED.in(plan)).containsExactly(Setting.OWN_DATA.name());
  }

  @ParameterizedTest
  @CsvSource({
    "INTENT, join, add master-3",
    "UNASKED, EC2, no answer",
    "MASTER, 10.0.0.10, master-0",
    "SHOWN_AS, Stored words., Shown words."
  })
  void byKey_storedNote_givesItsKeyAndValue(PlanNotes kind, String key, String value) {
    assertThat(kind.byKey(List.of(plan))).isEqualTo(Map.of(key, value));
  }

  /** The task has a subject named "a" of each kind that the release knew. */
  @Test
  void without_eachOfTodaysSubjects_closesTheStoredTask() {
    List<String> subjects = Stream.of(TaskSubject.values()).map(kind -> kind.of("a")).toList();

    assertThat(plan.remaining()).containsExactly("Look at a.");
    assertThat(OpenTasks.without(plan, subjects::contains).remaining()).isEmpty();
  }

  @Test
  void fromJson_notesForPrograms_shapeTheScreenButAreNotShown() {
    assertThat(stored.toString()).contains("Shown words.", "stop etcd on master-0");
    assertThat(stored.details()).doesNotContain("OWN_DATA", "LOST_ADDRESS", "in place of");
    assertThat(stored.fingerprint()).isEqualTo("eb345201b60b22d7c0cf947ffd45acc4");
  }
}
