package io.clusterrecovery.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.Upload;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.ssh.internal.connection.KeepAlive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A host that falls silent, with its network or by itself, and comes back. */
// Takes about 40 s: hosts that do not answer are waited for.
class AwayHostIT {
  /** Not shared: after these tests, the host stays unreachable for some seconds. */
  @RegisterExtension static final OneHost HOST = new OneHost();

  /** Late enough for a busy machine; TCP alone would take a quarter of an hour. */
  private static final Duration NOTICED = KeepAlive.SILENCE.plusMinutes(2);

  /** Shorter than usual, so that a test is as well. */
  private static final Duration SILENCE = Duration.ofSeconds(4);

  @TempDir Path dir;
  private final OneHost.Target target;

  AwayHostIT(OneHost.Target target) {
    this.target = target;
  }

  @AfterEach
  void plug() {
    target.inside("ip link set eth0 up; pkill -CONT sshd; rm -f /tmp/ran");
  }

  @Test
  void run_serverProcessesStand_isNoticedWithinSeconds() {
    try (SshHost host = target.ssh()) {
      CompletableFuture<?> running = started(host);
      target.inside("pkill -STOP -f '^sshd(-session)?: core'");
      assertThat(failureWithin(NOTICED, running)).isEqualTo(Code.CONNECTION_LOST);
    }
  }

  @Test
  void upload_networkGone_isNoticedWithinSecondsThoughAWriteIsStuck() throws IOException {
    Path file = Files.write(dir.resolve("file"), new byte[300 << 20]);
    try (SshHost host = withoutPatience()) {
      CompletableFuture<?> sending = new CompletableFuture<>();
      CompletableFuture<?> uploading =
          async(() ->
              host.upload(
                  Upload.of(file, "/srv/away/file"),
                  progress -> {
                    if (progress.bytes() > 1 << 20) {
                      sending.complete(null);
                    }
                  }));
      sending.join();
      unplug();
      assertThat(failureWithin(NOTICED, uploading))
          .isIn(Code.CONNECTION_LOST, Code.HOST_UNREACHABLE);
    }
    target.inside("rm -rf /srv/away");
  }

  @Test
  void read_hostReboots_goesOnWhenItIsBack() {
    try (SshHost host = impatient().build().connect()) {
      target.host().powerOff();
      CompletableFuture<byte[]> reading = async(() -> host.read("/etc/hostname").orElseThrow());
      Eventually.holds("it is noticed", () -> host.toString().endsWith("not connected"));
      target.host().boot();
      assertThat(reading.join()).asString(UTF_8).isEqualTo("ssh-0\n");
    } finally {
      target.host().boot();
    }
  }

  @Test
  void run_mayHaveBeenStarted_isNeverRepeated_andTheNextIsStartedOnce() {
    try (SshHost host = impatient().build()) {
      CompletableFuture<?> running = started(host);
      unplug();
      assertThat(failureWithin(NOTICED, running)).isEqualTo(Code.CONNECTION_LOST);
      CompletableFuture<String> next =
          async(() -> host.run(Command.of("sh", "-c", "echo next >>/tmp/ran")).text());
      target.inside("ip link set eth0 up");
      next.join();
      assertThat(target.inside("cat /tmp/ran")).isEqualTo("ran\nnext");
    }
  }

  @Test
  void run_awayForLongerThanTheLimit_isRefused() {
    try (SshHost host = withoutPatience().connect()) {
      unplug();
      Eventually.holds("it is noticed", () -> host.toString().endsWith("not connected"));
      CompletableFuture<?> running = async(() -> host.run(Command.of("touch", "/tmp/ran")));
      assertThat(failureWithin(NOTICED, running)).isEqualTo(Code.HOST_UNREACHABLE);
    }
    assertThat(target.host().run("test", "-e", "/tmp/ran").ok()).isFalse();
  }

  private void unplug() {
    target.inside("ip link set eth0 down");
  }

  private SshHostBuilder impatient() {
    return target.withKeys().silence(SILENCE);
  }

  private SshHost withoutPatience() {
    return impatient().connectLimit(Duration.ofSeconds(2)).reconnectLimit(Duration.ZERO).build();
  }

  /**
   * Starts it again if a busy machine was silent for longer than {@link #SILENCE} before it ran.
   */
  private CompletableFuture<?> started(SshHost host) {
    Command command = Command.of("sh", "-c", "echo ran >>/tmp/ran; exec sleep 60");
    Deque<CompletableFuture<?>> tries = new ArrayDeque<>();
    tries.add(async(() -> host.run(command)));
    Eventually.holds(
        "it runs",
        () -> {
          boolean runs = target.host().run("test", "-s", "/tmp/ran").ok();
          if (!runs && tries.getLast().isCompletedExceptionally()) {
            tries.add(async(() -> host.run(command)));
          }
          return runs;
        });
    return tries.getLast();
  }

  private static Code failureWithin(Duration limit, CompletableFuture<?> running) {
    Duration start = Clock.system().elapsed();
    try {
      throw new AssertionError("it ended well: " + running.join());
    } catch (CompletionException e) {
      assertThat(Clock.system().elapsed().minus(start)).isLessThan(limit);
      return e.getCause() instanceof RecoveryException failure ? failure.code() : Code.UNEXPECTED;
    }
  }

  private static <T> CompletableFuture<T> async(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> DaemonThreads.start("test", task));
  }
}
