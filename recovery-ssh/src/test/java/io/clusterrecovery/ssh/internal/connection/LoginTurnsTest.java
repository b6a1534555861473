package io.clusterrecovery.ssh.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.ssh.internal.Failures;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LoginTurnsTest {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final String server = UUID.randomUUID().toString();
  private final AtomicInteger tries = new AtomicInteger();
  private final Semaphore begun = new Semaphore(0);
  private final CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();

  @AfterEach
  void endLogins() {
    mayEnd.complete(true);
  }

  @Test
  void take_serverAnswersThreeLogins_letsTheFourthWait() throws InterruptedException {
    List<CompletableFuture<Boolean>> logins = Stream.generate(() -> hold(true)).limit(4).toList();
    begun.acquire(3);

    assertThat(begun.tryAcquire(1500, TimeUnit.MILLISECONDS)).isFalse();
    mayEnd.complete(true);
    assertThat(logins).allMatch(Concurrently::join);
  }

  @Test
  void take_hostIsOff_letsNoLoginWaitForAnothersLimit() throws InterruptedException {
    List<CompletableFuture<Boolean>> logins = Stream.generate(() -> hold(false)).limit(4).toList();

    begun.acquire(4);

    assertThat(logins).noneMatch(CompletableFuture::isDone);
  }

  @Test
  void take_turnedAwayBesideAnotherLogin_triesAgain() throws InterruptedException {
    var _ = hold(true);
    begun.acquire();

    int result =
        LoginTurns.take(
            server,
            LIMIT,
            _ -> {
              mayEnd.complete(true);
              return tries.get() == 0 ? turnAway() : tries.incrementAndGet();
            });

    assertThat(result).isEqualTo(2);
  }

  @Test
  void take_turnedAwayAlone_failsAtOnce() {
    assertThatThrownBy(() -> LoginTurns.take(server, LIMIT, _ -> turnAway()))
        .hasMessageContaining("MaxStartups");
    assertThat(tries).hasValue(1);
  }

  private int turnAway() {
    tries.incrementAndGet();
    throw ConnectFailure.turnedAway("Exceeded MaxStartups", new Failures(server), null);
  }

  private CompletableFuture<Boolean> hold(boolean answered) {
    return Concurrently.start(() -> {
      try {
        return LoginTurns.take(
            server,
            LIMIT,
            turn -> {
              turn.follow(() -> answered);
              begun.release();
              return Concurrently.join(mayEnd);
            });
      } catch (InterruptedException e) {
        throw new AssertionError(e);
      }
    });
  }
}
