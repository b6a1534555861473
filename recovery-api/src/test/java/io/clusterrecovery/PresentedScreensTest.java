package io.clusterrecovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.plan.OpenTasks;
import io.clusterrecovery.internal.shared.plan.PlanEntry.MasterOf;
import io.clusterrecovery.internal.shared.plan.PlanEntry.ShownAs;
import io.clusterrecovery.internal.shared.plan.SdkSteps;
import io.clusterrecovery.internal.shared.plan.Task;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class PresentedScreensTest {
  private final Plan.Builder first =
      Plan.of("restore", "m0")
          .change(Change.of("stop", "stop etcd", "10.0.0.1", "running", "stopped"))
          .add(new MasterOf("10.0.0.1", "m0"))
          .add(new ShownAs("release", ""))
          .add(new ShownAs("backup", "snapshot"));
  private final Plan.Builder release = Plan.of("release", "m0");
  private final ByteArrayOutputStream progress = new ByteArrayOutputStream();

  @Test
  void screens_namesInThePlan_areTheSameInPlanProgressAndReport() {
    RunbookPlan plan = book().plan();
    Report report = book().run();

    assertThat(
            List.of(plan.summary(), plan.toString(), progress.toString(UTF_8), report.toString()))
        .allSatisfy(screen ->
            assertThat(screen)
                .contains("snapshot")
                .doesNotContain("10.0.0.1", "release", "backup"));
    assertThat(report.steps())
        .extracting(Report.Step::name)
        .containsExactly("restore", "release", "backup");
  }

  @Test
  void run_hiddenStepMakesAChange_showsIt() {
    release.change(Change.of("start", "start the scheduler", "10.0.0.1", "held", "running"));

    assertThat(book().run().toString()).contains("release");
    assertThat(progress.toString(UTF_8)).contains("start the scheduler on m0", "release: DONE");
  }

  @Test
  void plan_warningThatALaterStepSettles_isHiddenAndKeepsTheFingerprint() {
    OpenTasks.warn(first, Task.about("etcd-1", "It lists etcd-1."));
    RunbookPlan open = book().plan();
    OpenTasks.willClose(first, "etcd-1");

    assertThat(open.summary()).contains("It lists");
    assertThat(book().plan().summary()).doesNotContain("It lists");
    assertThat(book().plan().fingerprint()).isEqualTo(open.fingerprint());
  }

  private Runbook book() {
    Runbook.Builder book =
        Runbook.named("book").listener(ConsoleProgress.to(new PrintStream(progress, true, UTF_8)));
    book.step("restore", TestStep.following(first));
    book.step("release", results -> TestStep.following(release));
    book.step("backup", results -> TestStep.following(Plan.of("save", "m0")));
    return SdkSteps.mark(book).build();
  }
}
