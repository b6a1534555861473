package io.clusterrecovery.internal.shared.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.JournalCopy;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.TestStep;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReadingTest {
  private final List<String> notes = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(ints = {124, 137})
  void reads_commandWasEnded_giveNoAnswer(int status) {
    RemoteHost host = answering(status, "");

    assertThatThrownBy(() -> JournalCopy.runsOn(host)).hasMessageContaining("status " + status);
    assertThatThrownBy(() -> HostPrograms.refusal(host)).hasMessageContaining("status " + status);
    assertThatThrownBy(() -> HostCommands.hasFiles(host, List.of("/a")))
        .hasMessageContaining("status " + status)
        .hasMessageNotContaining("half");
  }

  @ParameterizedTest
  @CsvSource({"0, half, 0", "2, , 0", "1, , 1", "137, , 1"})
  void orNote_anyStatus_notesOnlyAFailure(int status, String value, int count) {
    Optional<String> read =
        UnreadNotes.collect(
            notes::add,
            () ->
                HostCommands.read(answering(status, ""), "reading", Command.of("cat"), 2)
                    .orNote("it"));

    assertThat(read).isEqualTo(Optional.ofNullable(value));
    assertThat(notes).hasSize(count);
  }

  @Test
  void of_interrupt_isThrown() {
    RefusedException interrupt = Refusals.refused(Code.INTERRUPTED, "Stopped.", "Start again.");

    assertThatThrownBy(() ->
            Reading.of(() -> {
              throw interrupt;
            }))
        .isSameAs(interrupt);
  }

  @Test
  void plan_lookupFailsInAScriptOnAnotherThread_showsItWithTheSameFingerprint() {
    Plan failed = reading(answering(0, "the resolver has not answered for etcd-1")).plan();

    assertThat(failed.toString()).contains("cannot tell where etcd-1 leads");
    assertThat(failed.fingerprint()).isEqualTo(reading(answering(0, "")).plan().fingerprint());
  }

  @Test
  void summary_intentBeginsLikeAHarmlessOne_showsIt() {
    RecoveryStep<?> step = reading(answering(0, ""));
    Runbook.Builder book = Runbook.named("own");
    book.step("look", step);
    book.step("tidy up", results -> step.map(any -> true));

    assertThat(book.describe("tidy up", "save the logs and wipe m1").build().plan().summary())
        .contains("wipe m1");
  }

  private static RecoveryStep<?> reading(RemoteHost host) {
    return new TestStep<>(
        "look",
        run -> {
          Concurrently.map(List.of(host), one -> HostCommands.runScript(one, "looking", ":"));
          return new Prepared<>(Plan.of("look", "m0").build(), acting -> true);
        });
  }

  private static RemoteHost answering(int status, String err) {
    return mock(
        RemoteHost.class,
        call ->
            call.getMethod().getName().equals("run")
                ? new CommandResult(status, "half", err, Duration.ZERO)
                : "m0");
  }
}
