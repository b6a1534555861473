package io.clusterrecovery.internal.journal;

import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;

import io.clusterrecovery.Command;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunId;
import io.clusterrecovery.Secret;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import io.clusterrecovery.internal.shared.threads.DaemonThreads;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import io.clusterrecovery.internal.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Keeps a copy of a journal on a host: each time the whole file, put into place by renaming, so
 * that what is there is always a journal.
 *
 * <p>Copies are made by a thread of its own. The run waits for one at most {@link #LIMIT}; from the
 * first that fails or is late on it waits for none until one has succeeded again, so that a host
 * that has died costs a recovery seconds and not its life.
 */
public final class JournalCopier implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(15);
  private static final String SCRIPT = HostScripts.load(JournalCopier.class, "copy-journal.sh");

  private final RemoteHost host;
  private final RunId run;
  private final Consumer<String> tell;
  private final ExecutorService thread;
  private final AtomicLong newest = new AtomicLong();
  private Future<?> latest = CompletableFuture.completedFuture(null);
  private byte[] last = {};
  private boolean behind;

  /** Creates it; {@code tell} hears, in the run's own thread, when the copy falls behind. */
  public JournalCopier(RemoteHost host, RunId run, Consumer<String> tell) {
    this.host = host;
    this.run = run;
    this.tell = tell;
    this.thread =
        Executors.newSingleThreadExecutor(DaemonThreads.named("journal copy to " + host.name()));
  }

  /**
   * Has this content copied, and waits for it unless the copy is behind anyway.
   *
   * @param content the journal from its first byte on
   */
  void copy(byte[] content) {
    long number = newest.incrementAndGet();
    Future<?> earlier = latest;
    latest = thread.submit(() -> send(content, number));
    last = content;
    if (behind && earlier.isDone()) {
      await(earlier);
    }
    if (!behind) {
      await(latest);
    }
  }

  private void await(Future<?> copying) {
    try {
      copying.get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
      caughtUp();
    } catch (TimeoutException e) {
      fellBehind("copying takes longer than " + Durations.words(LIMIT));
    } catch (ExecutionException e) {
      fellBehind(FailureText.of(e.getCause()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the run ends at its next safe point
    }
  }

  private void send(byte[] content, long number) {
    if (number < newest.get()) {
      return; // a later one holds all of this
    }
    try (Secret secret = Secret.of(content)) {
      List<String> arguments = List.of(RunFolder.of(run), String.valueOf(content.length));
      Command copy = HostScripts.command("/bin/sh", "cluster-recovery", SCRIPT, arguments);
      // Like a read, a copy may be ended or repeated. So it needs no command of its own.
      ReadOnlyWork.run(() ->
          HostCommands.runChecked(
              host, "copying the journal", copy.asRoot().stdin(secret).limit(LIMIT)));
    }
  }

  private void caughtUp() {
    if (behind) {
      tell.accept("the copy of the journal on %s is complete again".formatted(labelOf(host)));
    }
    behind = false;
  }

  private void fellBehind(String why) {
    if (!behind) {
      String line = "the recovery continues, but the journal is not copied to %s: %s";
      tell.accept(line.formatted(labelOf(host), why));
    }
    behind = true;
  }

  /** Gives a copy that is behind one more chance. */
  @Override
  public void close() {
    if (behind) {
      byte[] content = last;
      await(thread.submit(() -> send(content, newest.get())));
    }
    thread.shutdownNow();
  }
}
