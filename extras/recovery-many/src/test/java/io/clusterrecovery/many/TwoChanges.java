package io.clusterrecovery.many;

import io.clusterrecovery.Change;
import io.clusterrecovery.JournalStore;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.temporal.JdbcJournal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;

/** A runbook with its journal in PostgreSQL. It also runs with the jars of a release. */
public final class TwoChanges {
  private TwoChanges() {}

  /** {@return the id of a run that has created the table, and failed in its first change} */
  public static String begin(DataSource database) throws IOException {
    JdbcJournal.createTable(database);
    Runnable failing =
        () -> {
          throw new IllegalStateException("broken");
        };
    return book(JdbcJournal.in(database, "a"), "released", failing, new ArrayList<>())
        .run()
        .run()
        .toString();
  }

  static Runbook book(
      JournalStore journal, String worker, Runnable duringTheFirstChange, List<String> done) {
    Change first = Change.of("first", "change", "a", "old", "new");
    Change second = Change.of("second", "change", "b", "old", "new");
    Runbook.Builder book = Runbook.named("two changes").journal(journal);
    book.step(
        "change",
        new RecoveryStep<Boolean>() {
          @Override
          public String operation() {
            return "change";
          }

          @Override
          public Prepared<Boolean> prepare(RunContext run) {
            return new Prepared<>(
                Plan.of("change", "a and b").change(first).change(second).build(),
                acting -> {
                  acting.change(
                      first,
                      () -> {
                        duringTheFirstChange.run();
                        done.add(worker + ": first");
                      });
                  acting.change(
                      second,
                      () -> {
                        done.add(worker + ": second");
                      });
                  return true;
                });
          }
        });
    return book.build();
  }
}
