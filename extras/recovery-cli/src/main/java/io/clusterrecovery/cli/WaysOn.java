package io.clusterrecovery.cli;

import io.clusterrecovery.Printable;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.internal.shared.Quoting;
import io.clusterrecovery.internal.shared.Wrapped;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells what a run that has stopped was, and how to continue it or give it up. */
record WaysOn(StoredRun run, Recording.Part part) {
  /** The changes from which on a rewind's cluster may no longer serve. */
  private static final Pattern STOPS_ETCD = Pattern.compile("/(fence|restore/stop)\\b");

  String text() {
    String again = "To continue: " + part.again(run);
    RunHistory history = RunHistory.read(run.journal());
    boolean locks =
        history.state() == RunHistory.State.NOT_ENDED
            || (history.state() == RunHistory.State.STOPPED && history.hasChanges());
    if (part == Recording.Part.ROLLBACK || !locks) {
      return again;
    }
    String abandon = "To give it up, without a change of data:\n  " + abandon(run);
    return String.join(
            "\n", mayOldDataServe(history) ? List.of(abandon, again) : List.of(again, abandon))
        + "\n"
        + Wrapped.hanging("The run was: ", typed(), "  ");
  }

  static String abandon(StoredRun run) {
    return "recover rollback %s --abandon".formatted(run.name());
  }

  private String typed() {
    return Printable.line(
        arguments().stream()
            .map(Quoting::ifNeeded)
            .collect(Collectors.joining(" ", "recover ", "")));
  }

  /** By the journal alone, which is all that the last words after Ctrl-C have time for. */
  private boolean mayOldDataServe(RunHistory history) {
    return (arguments().indexOf("rewind") == 0
            || history.remembered().containsKey("acceptance-lapsed"))
        && history.begun().stream().noneMatch(STOPS_ETCD.asPredicate());
  }

  private List<String> arguments() {
    try {
      return run.asked().arguments();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
