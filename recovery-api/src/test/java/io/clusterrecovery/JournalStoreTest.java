package io.clusterrecovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class JournalStoreTest {
  private final MemoryStore store = new MemoryStore();
  private final List<String> done = new ArrayList<>();

  /** Keeps lines as a database would. */
  private static final class MemoryStore implements JournalStore {
    private final List<String> lines = new ArrayList<>();
    private boolean away;

    @Override
    public synchronized List<String> read() throws IOException {
      requireThere();
      return List.copyOf(lines);
    }

    @Override
    public synchronized boolean append(int expected, String line) throws IOException {
      requireThere();
      return expected == lines.size() && lines.add(line);
    }

    private void requireThere() throws IOException {
      if (away) {
        throw new IOException("the database is away");
      }
    }

    @Override
    public String toString() {
      return "recovery-1 in memory";
    }
  }

  @Test
  void resume_onAnotherMachine_goesOnWithTheSameRun() {
    Report failed = book("first", change -> fail(change.equals("second"))).run();
    assertThat(failed.outcome()).isEqualTo(Outcome.FAILED);

    Report resumed = book("other", change -> {}).resume();

    assertThat(resumed.outcome()).isEqualTo(Outcome.DONE);
    assertThat(resumed.run()).isEqualTo(failed.run());
    assertThat(done).containsExactly("first: first", "other: first", "other: second");
  }

  /** The second one has taken the run over while the first one was busy. */
  @Test
  void run_takenOverMeanwhile_stopsBeforeItsNextChange() {
    Report first =
        book(
                "slow",
                change -> {
                  if (change.equals("first")) {
                    assertThat(book("quick", any -> {}).resume().outcome()).isEqualTo(Outcome.DONE);
                  }
                })
            .run();

    assertThat(first.failure())
        .hasMessageContaining("recovery-1 in memory")
        .isInstanceOfSatisfying(
            RecoveryException.class, e -> assertThat(e.code()).isEqualTo(Code.JOURNAL_LOCKED));
    assertThat(done).containsExactly("quick: first", "quick: second", "slow: first");
  }

  @Test
  void run_journalWithARun_isRefused() {
    assertThat(book("first", change -> {}).run().outcome()).isEqualTo(Outcome.DONE);
    assertThatThrownBy(() -> book("second", change -> {}).run())
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("recovery-1 in memory already contains a run");
  }

  @Test
  void run_storeThatIsAway_changesNothing() {
    store.away = true;
    assertThatThrownBy(() -> book("first", change -> {}).run())
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("the database is away");
    assertThat(done).isEmpty();
  }

  @Test
  void run_storeThatGoesAway_stopsBeforeTheNextChange() {
    Report report = book("only", change -> store.away = true).run();
    assertThat(report.failure())
        .isInstanceOfSatisfying(
            RecoveryException.class, e -> assertThat(e.code()).isEqualTo(Code.JOURNAL_UNUSABLE));
    assertThat(done).containsExactly("only: first");
  }

  private static void fail(boolean now) {
    if (now) {
      throw new IllegalStateException("broken");
    }
  }

  private Runbook book(String worker, Consumer<String> during) {
    Runbook.Builder book = Runbook.named("two changes").journal(store);
    Change first = Change.of("first", "change", "a", "old", "new");
    Change second = Change.of("second", "change", "b", "old", "new");
    Plan plan = Plan.of("change", "a and b").change(first).change(second).build();
    Function<RunContext, Boolean> act =
        run -> {
          for (Change each : plan.changes()) {
            run.change(
                each,
                () -> {
                  during.accept(each.id());
                  done.add(worker + ": " + each.id());
                });
          }
          return true;
        };
    book.step("change", TestStep.with(plan, act));
    return book.build();
  }
}
