package io.clusterrecovery.etcd.internal.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.internal.shared.threads.QuickObservation;
import io.clusterrecovery.testkit.FakeHost;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostLoadTest {
  private static final Duration USUAL = Duration.ofMinutes(Command.DEFAULT_LIMIT_MINUTES);
  private final TimedOutException late =
      new TimedOutException(
          "sudo sh -c # shellcheck",
          QuickObservation.LIMIT,
          "still running",
          List.of(),
          "Wait.",
          null);

  @ParameterizedTest
  @CsvSource({"129, overloaded, top", "2, hangs, dead mount"})
  void explain_byTheTasksThatWantAProcessor_tellsLoadFromAHang(
      int running, String evidence, String cure) {
    FakeHost host = FakeHost.named("m0");
    host.on("")
        .does(command ->
            new CommandResult(0, "processors=2\nprocs_running=" + running, "", Duration.ZERO));

    Cause cause = HostLoad.explain("m0", late, HostLoad.read(host));

    assertThat(cause.evidence()).contains(evidence, "want one: " + running);
    assertThat(cause.cure()).contains(cure);
  }

  @Test
  void allowForLoad_hostHasHung_asksItAgainWithMoreTime() {
    Duration given =
        QuickObservation.run(() -> {
          assertThatThrownBy(() ->
                  QuickObservation.runCommand(
                      "m0",
                      USUAL,
                      limit -> {
                        throw late;
                      }))
              .isSameAs(late);
          assertThatThrownBy(() -> QuickObservation.runCommand("m0", USUAL, limit -> limit))
              .hasMessageContaining("an earlier command on m0");
          QuickObservation.allowForLoad();
          return QuickObservation.runCommand("m0", USUAL, limit -> limit);
        });

    assertThat(given).isGreaterThan(QuickObservation.LIMIT);
  }
}
