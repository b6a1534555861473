package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Caution;
import io.clusterrecovery.internal.shared.plan.PlanEntry.RewindBumps;
import io.clusterrecovery.internal.shared.plan.PlanEntry.RunScope;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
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

  @Test
  void fromJson_eachKindOfNote_isItsEntry() {
    assertThat(stored.entries())
        .contains(
            new Caution("The log of a says: no space."), new RewindBumps(), new RunScope("a, d"));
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
