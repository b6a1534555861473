package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Advised;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Closes;
import io.clusterrecovery.internal.shared.plan.PlanEntry.GrowingLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Intent;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Maker;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MasterOf;
import io.clusterrecovery.internal.shared.plan.PlanEntry.NoLoss;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Skipped;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Takes;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ToolOfRunningEtcd;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unasked;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Unseen;
import io.clusterrecovery.internal.shared.plan.TaskSubject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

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

  @Test
  void fromJson_eachKindOfNote_isItsEntry() {
    assertThat(plan.entries())
        .contains(
            new Takes("a minute"),
            new GrowingLoss("7 revisions"),
            new Unseen("the API"),
            new Skipped("AWS is silent"),
            new Maker("alice (worker on vm)"),
            new Closes("LOST_ADDRESS 10.0.0.11"),
            new ToolOfRunningEtcd(),
            new NoLoss("nothing"),
            new Advised(Setting.OWN_DATA.name()),
            new Intent("join", "add master-3"),
            new Unasked("EC2", "no answer"),
            new MasterOf("10.0.0.10", "master-0"),
            new ShownAs("Stored words.", "Shown words."));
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
