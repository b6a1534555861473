package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.plan.SettlingStep;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tasks with subjects, as release fb3dfa33 stored them. The files are never made anew. */
class ReleasedTasksTest {
  private static final Path STORED = Path.of("src/test/resources/io/clusterrecovery/fb3dfa33");
  private static final String OF_TWO_ADDRESSES = "Wipe master-1 and master-2.";

  /** Has a subject named "a" of each kind that the release knew. */
  private static final String OF_EACH_KIND = "Look at a.";

  @TempDir Path folder = Path.of("");

  @Test
  void resume_oneSubjectIsClosed_shortensItsTask() throws IOException {
    assertThat(resumeClosing(List.of(TaskSubject.address("10.0.0.11"))).remaining())
        .containsExactlyInAnyOrder("Wipe master-2.", OF_EACH_KIND);
  }

  @Test
  void resume_eachOfTodaysKindsIsClosed_closesEachStoredKind() throws IOException {
    List<String> subjects = Stream.of(TaskSubject.values()).map(kind -> kind.of("a")).toList();

    assertThat(resumeClosing(subjects).remaining()).containsExactly(OF_TWO_ADDRESSES);
  }

  @Test
  void fromJson_laterStepClosesASubject_leavesItOutAndKeepsTheFingerprint() throws IOException {
    RunbookPlan plan = RunbookPlan.fromJson(Files.readString(STORED.resolve("tasks-plan.json")));

    assertThat(plan.remaining()).containsExactly("Wipe master-2.");
    assertThat(plan.details()).doesNotContain("LOST_ADDRESS");
    assertThat(plan.fingerprint()).isEqualTo("9763fbcf40ede45ac097c2d3e149a0b3");
  }

  private Report resumeClosing(List<String> subjects) throws IOException {
    Path journal = Files.copy(STORED.resolve("tasks.journal"), folder.resolve("journal"));
    Runbook.Builder book = Runbook.named("tasks").journal(journal);
    book.step("restore", TestStep.unchanged(""));
    book.step("join", SettlingStep.of(TestStep.unchanged(""), subjects));
    return book.build().resume().orThrow();
  }
}
