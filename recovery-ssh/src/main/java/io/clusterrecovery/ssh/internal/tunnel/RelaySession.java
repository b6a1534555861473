package io.clusterrecovery.ssh.internal.tunnel;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.ssh.internal.shell.Exec;
import io.clusterrecovery.ssh.internal.shell.Runner;
import io.clusterrecovery.ssh.internal.tunnel.RelayFrames.Frame;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run of {@code relay.sh}, which describes the requests and the frames. */
final class RelaySession implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RelaySession.class);
  private static final String WHAT = "the command that relays connections";
  private static final Duration START_LIMIT = Duration.ofSeconds(30);
  private static final Duration END_LIMIT = Duration.ofSeconds(5);

  /** Variables of the login, such as TMOUT and BASH_ENV, would change what bash does. */
  private static final Command COMMAND =
      HostScripts.sh(
          "exec env -i PATH=\"$PATH\" LC_ALL=C bash --norc -c \"$1\" relay",
          HostScripts.load(RelaySession.class, "relay.sh"));

  private final Runner runner;
  private final Failures failures;
  private final Map<Integer, Consumer<Frame>> streams = new ConcurrentHashMap<>();
  private final AtomicInteger lastId = new AtomicInteger();
  private final CountDownLatch readyOrEnded = new CountDownLatch(1);
  private final Exec exec;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean ready;
  private volatile boolean ended;

  RelaySession(Runner runner, Failures failures) {
    this.runner = runner;
    this.failures = failures;
    String mark = "@" + UUID.randomUUID() + ";";
    this.exec = runner.feed(WHAT, COMMAND, new RelayFrames(mark, this::deliver, this::end));
    send(mark + "\n");
  }

  void awaitReady() {
    try {
      boolean inTime = readyOrEnded.await(START_LIMIT.toNanos(), TimeUnit.NANOSECONDS);
      if (!ready) {
        try {
          throw inTime
              ? explainEnd()
              : cannotStart("no answer in " + START_LIMIT.toSeconds() + " s");
        } finally {
          close();
        }
      }
    } catch (InterruptedException e) {
      throw failures.interrupted(WHAT, "nothing", e);
    }
  }

  private RecoveryException explainEnd() throws InterruptedException {
    if (!exec.await(END_LIMIT)) {
      return cannotStart("its output is garbled");
    }
    runner.requireEnd(exec);
    return cannotStart(
        new CommandResult(exec.status(), "", exec.err().text(), Duration.ZERO).summary());
  }

  private RecoveryException cannotStart(String why) {
    return failures.refused(
        Code.TUNNEL_REFUSED,
        WHAT + " did not start: " + why + ".",
        "Check that user %s can run bash, dd, flock and timeout on that host."
            .formatted(runner.login()));
  }

  /** {@return the id of a new connection} Its frames go to a consumer that must not block. */
  int register(Consumer<Frame> stream) {
    int id = lastId.incrementAndGet();
    streams.put(id, stream);
    if (ended) {
      end();
    }
    return id;
  }

  void release(int id) {
    streams.remove(id);
    send(id + " close\n");
  }

  /** Sends a request of a connection, unless that was released. */
  synchronized void request(int id, String request) {
    if (streams.containsKey(id)) {
      send(id + " " + request);
    }
  }

  /** A failure reaches all connections as the end of the session. */
  private synchronized void send(String bytes) {
    try {
      exec.stdin().write(bytes.getBytes(ISO_8859_1));
      exec.stdin().flush();
    } catch (IOException e) {
      LOG.debug("the relay takes no more requests", e);
      end();
    }
  }

  private void deliver(Frame frame) {
    if (frame.kind().equals("ready")) {
      ready = true;
      readyOrEnded.countDown();
    }
    streams.getOrDefault(frame.id(), late -> {}).accept(frame);
  }

  private void end() {
    ended = true;
    readyOrEnded.countDown();
    streams.forEach((id, stream) -> stream.accept(new Frame(id, "broken", "")));
  }

  boolean hasEnded() {
    return ended;
  }

  @Override
  public void close() {
    if (!closed.getAndSet(true)) {
      end();
      exec.abandon();
    }
  }
}
