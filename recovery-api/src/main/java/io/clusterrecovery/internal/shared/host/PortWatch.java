package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.internal.shared.host.Lookout.Outcome;
import io.clusterrecovery.internal.shared.host.PortProbe.Place;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.internal.shared.threads.ReadOnlyWork;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps trying the ports of hosts that are off, from the first question about one until the command
 * or run ends. So the long wait for silence passes once, while the SDK plans and uploads, and each
 * later question takes about a second. A question never gets an old answer: see {@link PortRecord}.
 *
 * <p>The watch only observes. It covers the threads that its work starts. Thread-safe.
 *
 * <p>It runs one command of three seconds on the survivor every 2.5 s. It leaves an open port
 * alone, repeats no login that was denied, and rests ten minutes after the last question, and on a
 * host whose sshd has refused a session. A login through a jump host, a {@code ProxyCommand} or the
 * system's ssh is not watched, and takes its whole limit at each question.
 */
public final class PortWatch {
  /** The time that an attempt has after a question, on a link that is not slow. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private static final Duration LONGEST_GRACE = Duration.ofSeconds(5);

  /** A living host usually answers by then, and its port needs no watch. */
  private static final Duration HEAD_START = Duration.ofSeconds(1);

  /** The two clocks part by more than this only if the machine has slept, or its time was set. */
  private static final Duration MOST_DRIFT = Duration.ofMillis(500);

  private static final Duration END_LIMIT = Duration.ofSeconds(2);
  private static final ThreadLocal<PortWatch> CURRENT = new InheritableThreadLocal<>();

  private final Clock clock;
  private final Map<Lookout, WatchPost> posts = new ConcurrentHashMap<>();
  private final Map<Object, Duration> firstSeen = new ConcurrentHashMap<>();
  private final Set<Thread> threads = new HashSet<>();
  private Duration lastElapsed;
  private Instant lastTime;
  private Duration slept = Duration.ZERO;
  private int users;

  PortWatch(Clock clock) {
    this.clock = clock;
    this.lastElapsed = clock.elapsed();
    this.lastTime = clock.now();
  }

  /** Does the work under a watch; inside another one, under that. */
  public static <T> T during(Supplier<T> work) {
    try (Use use = use()) {
      return use.run(work);
    }
  }

  /** {@return a share of the watch, for work that spans several calls} The last one ends it. */
  public static Use use() {
    return current().new Use();
  }

  /** {@return the watch of this work} Outside of one, each question waits for its whole limit. */
  public static PortWatch current() {
    PortWatch watch = CURRENT.get();
    return watch != null && watch.isOn() ? watch : new PortWatch(Clock.system());
  }

  /** One user's share. */
  public final class Use implements AutoCloseable {
    private boolean closed;

    Use() {
      synchronized (PortWatch.this) {
        users++;
      }
    }

    public <T> T run(Supplier<T> work) {
      PortWatch outer = CURRENT.get();
      CURRENT.set(PortWatch.this);
      try {
        return work.get();
      } finally {
        CURRENT.set(outer);
      }
    }

    @Override
    public void close() {
      if (!closed) {
        closed = true;
        end(leave());
      }
    }
  }

  /**
   * {@return how each port answers now}
   *
   * @param limit how long a port must have been silent
   * @throws RecoveryException if the lookout cannot ask: then nothing is known of the ports
   */
  public Map<Place, Outcome> ask(Lookout from, List<Place> ports, Duration limit) {
    return post(from).ask(ports, limit);
  }

  /**
   * {@return whether a call to these ports would find no machine, and can be left out} Returns
   * false at once, unless they were silent at the last attempt.
   */
  public boolean staysSilent(Lookout from, List<Place> ports, Duration limit) {
    WatchPost post = post(from);
    return !ports.isEmpty()
        && ports.stream().allMatch(port -> post.find(port).filter(PortRecord::isSilent).isPresent())
        && post.ask(ports, limit).values().stream().allMatch(Outcome::isSilent);
  }

  /** Begins to watch these ports, and does not wait. */
  public void begin(Lookout from, List<Place> ports) {
    post(from).begin(ports);
  }

  /**
   * Begins to watch the ports of a call, unless that gets an answer soon.
   *
   * @param answered completes with whether it has
   */
  public void beginUnless(CompletableFuture<Boolean> answered, Lookout from, List<Place> ports) {
    if (!ports.isEmpty()) {
      var _ =
          answered
              .copy()
              .completeOnTimeout(false, HEAD_START.toMillis(), TimeUnit.MILLISECONDS)
              .thenAccept(inTime -> {
                if (!inTime) {
                  begin(from, ports);
                }
              });
    }
  }

  /**
   * {@return for how long this watch has known a state} The state must have a counter that shows
   * any change in between.
   */
  public Duration ageOf(Object state) {
    Duration now = now();
    return now.minus(firstSeen.computeIfAbsent(state, _ -> now));
  }

  /**
   * {@return the time that an attempt has after a question} A command takes three round trips. The
   * quickest one shows the link; the others have also waited for a login or a processor.
   */
  public Duration grace() {
    Duration link =
        posts.entrySet().stream()
            .filter(post -> !post.getKey().equals(Lookout.HERE))
            .flatMap(post -> post.getValue().roundTrip().stream())
            .min(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    return link.compareTo(LONGEST_GRACE) > 0 ? LONGEST_GRACE : PortRecord.longer(GRACE, link);
  }

  private WatchPost post(Lookout from) {
    return posts.computeIfAbsent(from, _ -> new WatchPost(this, from));
  }

  /** The elapsed time stands still while a laptop sleeps. After that, all starts from zero. */
  synchronized Duration now() {
    Duration elapsed = clock.elapsed();
    Instant time = clock.now();
    Duration drift = Duration.between(lastTime, time).minus(elapsed.minus(lastElapsed));
    if (drift.compareTo(MOST_DRIFT) > 0) {
      slept = slept.plus(drift);
      firstSeen.clear();
    }
    lastElapsed = elapsed;
    lastTime = time;
    return elapsed.plus(slept);
  }

  /** {@return how long this machine has slept so far} */
  synchronized Duration slept() {
    return slept;
  }

  void pause(Duration time) {
    try {
      clock.pause(time);
    } catch (InterruptedException e) {
      throw Concurrently.interrupted(e);
    }
  }

  /** {@return whether this thread tries ports that nobody waits for} A host may refuse that. */
  public static boolean isRoutine() {
    return Thread.currentThread() instanceof Routine;
  }

  /** It inherits nothing, since it outlives the look that has asked first. */
  private static final class Routine extends Thread {
    Routine(Runnable work) {
      super(null, work, "recovery-watch", 0, false);
      setDaemon(true);
    }
  }

  synchronized void start(Runnable work) {
    if (isOn()) {
      Thread thread = new Routine(() -> runUntilEnd(work));
      threads.add(thread);
      thread.start();
    }
  }

  private void runUntilEnd(Runnable work) {
    try {
      ReadOnlyWork.run(() -> {
        work.run();
        return true;
      });
    } catch (RecoveryException e) {
      if (e.code() != Code.INTERRUPTED) {
        throw e;
      }
    } finally {
      synchronized (this) {
        threads.remove(Thread.currentThread());
      }
    }
  }

  private synchronized boolean isOn() {
    return users > 0;
  }

  private synchronized List<Thread> leave() {
    return --users == 0 ? List.copyOf(threads) : List.of();
  }

  /** An interrupt also ends the command on the host. After a kill, that ends at its own limit. */
  private static void end(List<Thread> threads) {
    threads.forEach(Thread::interrupt);
    Duration end = Clock.system().elapsed().plus(END_LIMIT);
    try {
      for (Thread thread : threads) {
        var _ = thread.join(end.minus(Clock.system().elapsed()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
