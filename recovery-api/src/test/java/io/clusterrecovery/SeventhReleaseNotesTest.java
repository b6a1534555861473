package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanNotes;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan with each kind of note that release 40aba07f added. The file is never made anew. */
class SeventhReleaseNotesTest {
  private static final Path STORED =
      Path.of("src/test/resources/io/clusterrecovery/40aba07f/notes-plan.json");

  private final Plan stored;

  SeventhReleaseNotesTest() throws IOException {
    stored = Plan.fromJson(Files.readString(STORED));
  }

  @ParameterizedTest
  @CsvSource({"CAUTION, The log of a says: no space.", "REWIND_BUMPS, ''", "SCOPE, 'a, d'"})
  void in_storedNote_givesItsValue(PlanNotes kind, String value) {
    assertThat(kind.in(stored)).containsExactly(value);
  }

  @ParameterizedTest
  @CsvSource({
    "SILENT_WORKERS, Look at the changed workers.",
    "CHANGED_WORKERS, Look at the silent workers."
  })
  void without_oneSubject_closesOnlyItsTask(TaskSubject subject, String left) {
    assertThat(OpenTasks.without(stored, subject.name()::equals).remaining()).containsExactly(left);
  }
}
