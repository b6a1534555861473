package io.clusterrecovery.internal.shared.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.host.Lookout.Outcome;
import io.clusterrecovery.internal.shared.host.PortProbe.Place;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PortWatchTest {
  private static final Place OFF = new Place("10.0.0.11", 2380);
  private static final Place SSH = new Place("10.0.0.12", 22);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final LaptopClock clock = new LaptopClock();
  private final PortWatch watch = new PortWatch(clock);
  private final List<Integer> waits = new ArrayList<>();
  private Outcome outcome = Outcome.LATE;
  private Duration way = Duration.ofMillis(100);
  private Runnable meanwhile = () -> {};

  private final Lookout lookout =
      (ports, seconds) -> {
        waits.add(seconds);
        meanwhile.run();
        Duration took = outcome == Outcome.LATE ? way.plusSeconds(seconds) : way;
        clock.pause(took);
        return new Lookout.Attempt(Map.of(OFF, outcome), took);
      };

  /** Its wall time can go on while its elapsed time stands still. */
  private static final class LaptopClock implements Clock {
    private Duration elapsed = Duration.ZERO;
    private Duration slept = Duration.ZERO;

    @Override
    public Instant now() {
      return Instant.EPOCH.plus(elapsed).plus(slept);
    }

    @Override
    public Duration elapsed() {
      return elapsed;
    }

    @Override
    public void pause(Duration time) {
      elapsed = elapsed.plus(time);
    }

    void sleep() {
      slept = slept.plusSeconds(2);
    }
  }

  @Test
  void ask_silenceHasLasted_waitsOnlyASecond() {
    assertThat(ask(LIMIT)).isEqualTo(Outcome.LATE);
    assertThat(ask(LIMIT)).isEqualTo(Outcome.LATE);

    assertThat(waits).containsExactly(10, 1);
  }

  @Test
  void ask_afterABriefLook_waitsForTheRest() {
    ask(Duration.ZERO);
    clock.pause(Duration.ofSeconds(3));
    ask(LIMIT);

    assertThat(waits).containsExactly(1, 6);
  }

  @Test
  void ask_hostHasReturned_neverGetsTheOldAnswer() {
    ask(LIMIT);
    outcome = Outcome.OPEN;

    assertThat(ask(LIMIT)).isEqualTo(Outcome.OPEN);
    assertThat(watch.staysSilent(lookout, List.of(OFF), LIMIT)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"OPEN", "CLOSED", "UNRESOLVED"})
  void ask_afterAnotherOutcome_startsFromZero(Outcome between) {
    ask(LIMIT);
    outcome = between;
    ask(LIMIT);
    outcome = Outcome.LATE;
    ask(LIMIT);

    assertThat(waits).containsExactly(10, 1, 1, 10);
  }

  @Test
  void ask_afterAGap_startsFromZero() {
    ask(LIMIT);
    clock.pause(Duration.ofSeconds(5));
    ask(LIMIT);

    assertThat(waits).containsExactly(10, 10);
  }

  @Test
  void ask_afterASleep_startsFromZero() {
    ask(LIMIT);
    watch.ageOf("no leader");
    clock.pause(Duration.ofSeconds(1));
    clock.sleep();

    assertThat(watch.ageOf("no leader")).isZero();
    ask(LIMIT);
    assertThat(waits).containsExactly(10, 10);
  }

  @Test
  void ask_sleepDuringTheAttempt_triesAgain() {
    ask(LIMIT);
    meanwhile =
        () -> {
          clock.sleep();
          meanwhile = () -> {};
        };
    ask(LIMIT);

    assertThat(waits).containsExactly(10, 1, 10);
  }

  @Test
  void ask_connectionIsLost_failsAndStartsFromZero() {
    ask(LIMIT);
    meanwhile =
        () -> {
          throw Refusals.refused(Code.HOST_UNREACHABLE, "Gone.", "Wait.");
        };
    assertThatThrownBy(() -> ask(LIMIT)).hasMessageContaining("Gone.");
    meanwhile = () -> {};
    ask(LIMIT);

    assertThat(waits).containsExactly(10, 1, 10);
  }

  @Test
  void ask_slowLink_givesTheAttemptLonger() {
    way = Duration.ofMillis(1500);
    ask(LIMIT);
    ask(LIMIT);

    assertThat(waits).containsExactly(10, 2);
  }

  @Test
  void grace_oneCommandHasWaitedForItsLogin_goesByTheQuickest() {
    ask(LIMIT);
    Lookout late =
        (_, seconds) ->
            new Lookout.Attempt(Map.of(OFF, Outcome.LATE), Duration.ofSeconds(seconds + 3));
    watch.ask(late, List.of(OFF), Duration.ZERO);

    assertThat(watch.grace()).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void ask_lookupHasUsedUpTheTime_triesAgainForLonger() {
    meanwhile = () -> outcome = waits.size() == 1 ? Outcome.UNTRIED : Outcome.OPEN;

    assertThat(ask(Duration.ZERO)).isEqualTo(Outcome.OPEN);
    assertThat(waits).containsExactly(1, 3);
  }

  @Test
  void staysSilent_unknownPort_asksNothing() {
    assertThat(watch.staysSilent(lookout, List.of(OFF), LIMIT)).isFalse();
    assertThat(waits).isEmpty();
  }

  @Test
  void record_olderAttemptEndsLaterWithASign_keepsTheSign() {
    PortRecord silent = PortRecord.of(Outcome.LATE, seconds(1), seconds(1), seconds(2));
    PortRecord open = PortRecord.of(Outcome.OPEN, seconds(0), seconds(3), seconds(3));

    assertThat(silent.then(open).outcome()).isEqualTo(Outcome.OPEN);
  }

  @Test
  void record_olderAttemptEndsLaterInSilence_countsItsTime() {
    PortRecord routine = PortRecord.of(Outcome.LATE, seconds(1), seconds(3), seconds(4));
    PortRecord asked = PortRecord.of(Outcome.LATE, seconds(0), LIMIT, LIMIT);

    assertThat(routine.answers(seconds(0), LIMIT, seconds(1))).isFalse();
    assertThat(routine.then(asked).answers(seconds(0), LIMIT, seconds(1))).isTrue();
    assertThat(routine.then(asked).answers(seconds(2), LIMIT, seconds(1))).isFalse();
  }

  @Test
  @Timeout(60)
  void during_hostIsOff_keepsTryingItsPortAloneAndLeavesNoThread() throws InterruptedException {
    BlockingQueue<List<Place>> routine = new LinkedBlockingQueue<>();
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    Thread asker = Thread.currentThread();
    Lookout real =
        (ports, seconds) -> {
          if (!Thread.currentThread().equals(asker)) {
            threads.add(Thread.currentThread());
            routine.add(ports);
            Concurrently.join(new CompletableFuture<>());
          }
          return new Lookout.Attempt(
              Map.of(OFF, Outcome.LATE, SSH, Outcome.OPEN), seconds(seconds));
        };

    try (PortWatch.Use use = PortWatch.use()) {
      use.run(() ->
          PortWatch.during(() -> PortWatch.current().ask(real, List.of(OFF, SSH), seconds(1))));

      assertThat(routine.take()).containsExactly(OFF);
      assertThat(routine.take()).as("an attempt that overlaps the first").containsExactly(OFF);
    }

    assertThat(threads).hasSize(2).noneMatch(Thread::isAlive);
  }

  @Test
  void here_triesRealPorts() throws IOException {
    Place port;
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = new Place("localhost", server.getLocalPort());
      assertThat(watch.ask(Lookout.HERE, List.of(port), LIMIT)).containsEntry(port, Outcome.OPEN);
    }
    assertThat(watch.ask(Lookout.HERE, List.of(port), LIMIT)).containsEntry(port, Outcome.CLOSED);
  }

  private @Nullable Outcome ask(Duration limit) {
    return watch.ask(lookout, List.of(OFF), limit).get(OFF);
  }

  private static Duration seconds(int count) {
    return Duration.ofSeconds(count);
  }
}
