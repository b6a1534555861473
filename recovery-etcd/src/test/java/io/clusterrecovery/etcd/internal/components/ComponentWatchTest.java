package io.clusterrecovery.etcd.internal.components;

import static io.clusterrecovery.etcd.internal.components.PrintedMaster.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Poll;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.testkit.FakeClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComponentWatchTest {
  private final PrintedMaster master = new PrintedMaster();
  private final FakeClock clock = new FakeClock();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          listen tcp 10.0.0.1:2381: bind: address already in use | nginx (process 7) listens on 10.0.0.1:2381 | Free port 2381
          listen tcp 10.0.0.9:2381: bind: cannot assign | not among this host's addresses (10.0.0.1) | give the host that address
          open /pki/log: no such file or directory | /srv/pki/log does not exist | Create /srv/pki/log
          mkdir /data/member: permission denied | --data-dir leads to /data/member | Mount it
          lookup etcd-0.test on 10.0.0.2:53: no such host | etcd-0.test does not resolve | DNS
          flag provided but not defined: -data-dir | Its settings have --data-dir | remove --data-dir
          """)
  void await_etcdKeepsCrashing_endsEarlyWithErrorAndHostState(
      String error, String known, String cure) {
    master.listeners = "listener=LISTEN 0 1 10.0.0.1:2381 *:* users:((\"nginx\",pid=7,fd=3))\n";

    RecoveryException failure = await("etcd", 1, error, "goroutine 1 [running]:", "main.main()");

    assertThat(failure.code()).isEqualTo(Code.VERIFICATION_FAILED);
    assertThat(failure.found()).contains("On m0: etcd crashes", error, known);
    assertThat(failure.next()).contains(cure);
    assertThat(clock.elapsed()).isLessThan(Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @CsvSource({"etcd, 0, panic: from before the wait", "kube-scheduler, 1, leaderelection lost"})
  void await_crashesThatMayPass_explainsThemAtTheLimit(String program, int pace, String error) {
    RecoveryException failure = await(program, pace, error);

    assertThat(failure.code()).isEqualTo(Code.WAIT_TIMED_OUT);
    assertThat(failure.found())
        .contains("Last seen: no answer. On m0: " + program, error)
        .doesNotContain("..");
  }

  @Test
  void await_errorQuotesAValue_namesItsSetting() {
    master.pod("etcd", "--data-dir=/hourly");

    assertThat(await("etcd", 1, "unknown mode \"/hourly\"").next()).contains("--data-dir");
  }

  @Test
  void await_noTimeIsLeft_doesNotClaimToHaveWaited() {
    RecoveryException failure =
        catchThrowableOfType(
            RecoveryException.class,
            () ->
                ComponentWatch.ofPrograms(master.host, "etcd")
                    .await(
                        RunContext.builder().clock(clock).build(),
                        Wait.named("etcd", Duration.ofMillis(1)),
                        () -> Poll.notYet("it is active.")));

    assertThat(failure.found())
        .isEqualTo("Had no time left to wait for: etcd. Last seen: it is active.");
  }

  /** The pace is the number of restarts in ten seconds. */
  private RecoveryException await(String program, int pace, String... lines) {
    master.ages.remove(program);
    return catchThrowableOfType(
        RecoveryException.class,
        () ->
            ComponentWatch.ofPrograms(master.host, program)
                .await(
                    RunContext.builder().clock(clock).build(),
                    Wait.named(program, Duration.ofMinutes(2)),
                    () -> {
                      master.runs.put(
                          program,
                          run(
                              program,
                              5 + pace * (int) (clock.elapsed().toSeconds() / 10),
                              5,
                              "FinishedAt:9 ExitCode:1",
                              lines));
                      return Poll.notYet("no answer.");
                    }));
  }
}
