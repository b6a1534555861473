package io.clusterrecovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.internal.screen.PlanDialog;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryStepTest {
  private final InputStream keyboard = System.in;
  private final PrintStream terminal = System.out;
  private final ByteArrayOutputStream screen = new ByteArrayOutputStream();
  private final World world = new World();

  @AfterEach
  void restoreStreams() {
    System.setIn(keyboard);
    System.setOut(terminal);
  }

  @Test
  void run_planOfAnotherOperation_saysSoInOneSentence() {
    Plan other =
        Plan.of("restore quorum", "m0").fact("etcd", "down").change(TestStep.FIRST).build();

    assertThatThrownBy(() -> TestStep.refusing(Code.DISK_FULL, "No room.").run(other))
        .isInstanceOfSatisfying(
            RefusedException.class,
            e ->
                assertThat(e.refusals())
                    .extracting(Refusal::found)
                    .containsExactly("This plan is for 'restore quorum', not for 'test'."));
  }

  @Test
  void confirmAndRun_twoAnswersInAPipe_showsAsksAndRunsTwice() {
    type("yes\r\nyes");

    world.setting("a").confirmAndRun();
    String result = TestStep.acting(run -> "the result").confirmAndRun();

    assertThat(world.values).containsOnlyKeys("a");
    assertThat(result).isEqualTo("the result");
    assertThat(screen.toString(UTF_8))
        .containsSubsequence("Type yes", "stop etcd", "Type yes", "the result");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\nyes\n", "no\n", "y\n", "yesterday\n"})
  void confirmAndRun_anyOtherAnswer_changesNothing(String answer) {
    type(answer);

    assertRefused(world.setting("a"), Code.NOT_CONFIRMED);
    assertThat(world.values).isEmpty();
  }

  @Test
  void confirmAndRun_refusedPlan_doesNotAsk() {
    type("yes\n");

    assertRefused(TestStep.refusing(Code.DISK_FULL, "No room."), Code.DISK_FULL);
    assertThat(screen.toString(UTF_8)).contains("No room.").doesNotContain("Type yes");
    assertThat(System.in).hasContent("yes\n");
  }

  @Test
  void confirmAndRun_changeWhileThePersonThinks_isRefused() {
    type("yes\n");
    System.setOut(
        new PrintStream(screen, false, UTF_8) {
          @Override
          public void print(String text) {
            if (text.equals(PlanDialog.QUESTION)) {
              world.values.put("a", "other");
            }
          }
        });

    assertRefused(world.setting("a"), Code.PLAN_DRIFTED);
    assertThat(world.values).containsEntry("a", "other");
  }

  @Test
  void confirmAndRun_ofARunbookThatFails_throwsAndContinuesWithItsJournal(@TempDir Path folder) {
    type("no\nyes\nyes\n");
    AtomicBoolean mended = new AtomicBoolean();
    Runbook.Builder book = Runbook.named("own").journal(folder.resolve("journal"));
    book.step("first", world.setting("a"));
    book.step(
        "second",
        TestStep.acting(run -> {
          if (!mended.get()) {
            throw run.failure(Code.DISK_FULL, "No room.", "Make room.", null);
          }
          return "done";
        }));

    assertThatThrownBy(book.build()::confirmAndRun)
        .hasFieldOrPropertyWithValue("code", Code.NOT_CONFIRMED);
    assertThat(folder).isEmptyDirectory();
    assertThatThrownBy(book.build()::confirmAndRun)
        .hasFieldOrPropertyWithValue("code", Code.DISK_FULL);
    mended.set(true);

    assertThat(book.build().confirmAndRun().outcome()).isEqualTo(Outcome.DONE);
    assertThat(screen.toString(UTF_8))
        .containsSubsequence("Type yes", "The journal is", "To continue", "continues run", "DONE");
  }

  private void type(String keys) {
    System.setIn(new ByteArrayInputStream(keys.getBytes(UTF_8)));
    System.setOut(new PrintStream(screen, true, UTF_8));
  }

  private static void assertRefused(RecoveryStep<?> step, Code code) {
    assertThatThrownBy(step::confirmAndRun)
        .isInstanceOfSatisfying(RefusedException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
