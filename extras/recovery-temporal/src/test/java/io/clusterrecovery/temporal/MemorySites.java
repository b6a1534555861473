package io.clusterrecovery.temporal;

import io.clusterrecovery.Change;
import io.clusterrecovery.JournalStore;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Clusters in memory. Their recovery has two steps, and a journal that every worker reaches. */
final class MemorySites implements ClusterSite.Directory {
  static final String SECRET = "token-9f86d081";

  static final String WARNING = "The old members may come back.";
  static final String TASK = "Wipe the old data.";
  private static final Duration SLOW_LIMIT = Duration.ofMinutes(2);

  private final Map<String, Lines> journals = new ConcurrentHashMap<>();

  /** The changes, in order: the cluster and the step. */
  final List<String> changes = new ArrayList<>();

  /** Clusters whose worker dies once between the steps. */
  final Set<String> dying = ConcurrentHashMap.newKeySet();

  /** Clusters whose first step takes until they are none of these any more. */
  final Set<String> slow = ConcurrentHashMap.newKeySet();

  /** Clusters whose second step fails. */
  final Set<String> broken = ConcurrentHashMap.newKeySet();

  /** Clusters whose first step fails. */
  final Set<String> unreachable = ConcurrentHashMap.newKeySet();

  /** Clusters whose worker dies once after the run's end. */
  final Set<String> dyingAtTheEnd = ConcurrentHashMap.newKeySet();

  /** Clusters that cannot be opened. */
  final Set<String> closed = ConcurrentHashMap.newKeySet();

  /** Clusters without a journal. */
  final Set<String> withoutJournal = ConcurrentHashMap.newKeySet();

  final AtomicInteger failedOpenings = new AtomicInteger();

  static final class Lines implements JournalStore {
    final List<String> lines = new ArrayList<>();

    @Override
    public synchronized List<String> read() {
      return List.copyOf(lines);
    }

    @Override
    public synchronized boolean append(int expected, String line) {
      return expected == lines.size() && lines.add(line);
    }
  }

  Lines journal(String name) {
    return journals.computeIfAbsent(name, any -> new Lines());
  }

  @Override
  public ClusterSite open(String name) {
    if (closed.contains(name)) {
      failedOpenings.incrementAndGet();
      throw new IllegalStateException("the vault is sealed");
    }
    return new ClusterSite() {
      @Override
      public String identity() {
        return "uid-of-" + name;
      }

      @Override
      public Runbook.Builder runbook() {
        Runbook.Builder book = Runbook.named("recover " + name);
        if (!withoutJournal.contains(name)) {
          book.journal(journal(name));
        }
        book.step("first", new Step(name, "first"));
        book.step("second", new Step(name, "second"));
        return book;
      }

      @Override
      public void close() {
        if (isDone(name, "second") && dyingAtTheEnd.remove(name)) {
          throw new IllegalStateException("the worker dies here");
        }
      }
    };
  }

  private synchronized boolean isDone(String name, String step) {
    return changes.contains(name + ": " + step);
  }

  private synchronized void done(String name, String step) {
    changes.add(name + ": " + step);
  }

  /** Makes one change, unless it is made. */
  private final class Step implements RecoveryStep<Boolean> {
    private final String name;
    private final String step;

    Step(String name, String step) {
      this.name = name;
      this.step = step;
    }

    @Override
    public String operation() {
      return step;
    }

    @Override
    public Prepared<Boolean> prepare(RunContext run) {
      Plan.Builder plan = Plan.of(step, name);
      Change change = Change.of(step, "change the " + step, name, "old", "new");
      boolean isDone = isDone(name, step);
      if (!isDone) {
        plan.change(change).warn(WARNING).remains(TASK);
      }
      return new Prepared<>(
          plan.build(),
          acting -> {
            acting.once("token", () -> SECRET);
            if (!isDone) {
              acting.change(change, this::act);
            }
            return true;
          });
    }

    private void act() {
      Instant end = Instant.now().plus(SLOW_LIMIT);
      while (slow.contains(name)) {
        if (Instant.now().isAfter(end)) {
          throw new IllegalStateException("the test has not let the step go within " + SLOW_LIMIT);
        }
        LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
      }
      if (unreachable.contains(name)) {
        throw new IllegalStateException("no route to the host");
      }
      if (step.equals("second") && broken.contains(name)) {
        throw new IllegalStateException("the disk is full");
      }
      done(name, step);
      if (step.equals("first") && dying.remove(name)) {
        throw new AssertionError("the worker dies here");
      }
    }
  }
}
