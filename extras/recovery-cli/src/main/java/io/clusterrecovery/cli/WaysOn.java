package io.clusterrecovery.cli;

import io.clusterrecovery.Printable;
import io.clusterrecovery.RecoveryPart;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.RunId;
import io.clusterrecovery.internal.shared.plan.Plans;
import io.clusterrecovery.internal.shared.text.Quoting;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tells what a run that has stopped was, and how to continue it or give it up. */
record WaysOn(StoredRun run, Recording.Part part) {
  /** The changes from which on a rewind's cluster may no longer serve. */
  private static final Pattern STOPS_ETCD = Pattern.compile("/(fence|restore/stop)\\b");

  /** The keys by which a journal records that the old cluster came back. */
  private static final Pattern QUORUM_RETURNED =
      Pattern.compile("^acceptance-lapsed$|/oldMajorityReturned-");

  String text() {
    String again = "To continue: " + part.again(run);
    RunHistory history = RunHistory.read(run.journal());
    boolean locks =
        history.state() == RunHistory.State.NOT_ENDED
            || (history.state() == RunHistory.State.STOPPED && history.hasChanges());
    if (part == Recording.Part.ROLLBACK || !locks) {
      return again;
    }
    List<String> ways = new ArrayList<>();
    if (isReplacingData(history.begun())) {
      ways.add("To put the old data back: " + Recording.Part.ROLLBACK.again(run));
    }
    boolean fencing =
        !history.begun().isEmpty()
            && history
                .begun()
                .get(history.begun().size() - 1)
                .matches(RecoveryPart.RESTORE.title() + "/(fence|rewind)\\b.*");
    ways.add(
        "To give it up, %s:\n  %s"
            .formatted(
                fencing ? "and start the programs that it has stopped" : "without a change of data",
                abandon(run)));
    if (mayHoldRestoredCluster(history)) {
      ways.add(
          "To give it up, and release the controllers:\n  %s --release-controllers"
              .formatted(abandon(run)));
    }
    ways.add(mayOldDataServe(history) ? ways.size() : 0, again);
    history
        .run()
        .map(RunId::value)
        .filter(id -> !id.equals(run.name()))
        .ifPresent(id -> ways.add("On another machine, this run has the name " + id + "."));
    return String.join("\n", ways) + "\n" + Wrapped.hanging("The run was: ", typed(), "  ");
  }

  /** A report asks no host, and only the hosts know what another machine has done since. */
  String textForLater() {
    return "If somebody may have ended this run from another machine, run 'recover diagnose'\nfirst: this machine's record would not show that.\n"
        + text();
  }

  static String abandon(StoredRun run) {
    return "recover rollback %s --abandon".formatted(run.name());
  }

  private static boolean mayHoldRestoredCluster(RunHistory history) {
    List<String> done = history.succeeded();
    return history.begun().stream().anyMatch(change -> change.contains("/hold/controllers@"))
        && done.contains(RecoveryPart.RESTORE.title())
        && !done.contains(Plans.RELEASE);
  }

  private static boolean isReplacingData(List<String> begun) {
    return begun.stream().anyMatch(change -> change.contains("/restore/stop"))
        && begun.getLast().contains("/restore/")
        && begun.stream().noneMatch(change -> change.contains("/set-up/"));
  }

  private String typed() {
    return Printable.line(
        arguments().stream()
            .map(Quoting::ifNeeded)
            .collect(Collectors.joining(" ", "recover ", "")));
  }

  /** By the journal alone, which is all that the last words after Ctrl-C have time for. */
  private boolean mayOldDataServe(RunHistory history) {
    boolean rewindHasStoppedNothing =
        arguments().indexOf("rewind") == 0
            && history.begun().stream().noneMatch(STOPS_ETCD.asPredicate());
    return rewindHasStoppedNothing
        || (history.remembered().keySet().stream().anyMatch(QUORUM_RETURNED.asPredicate())
            && history.begun().stream()
                .allMatch(change -> change.startsWith(RecoveryPart.RESTORE.title())));
  }

  private List<String> arguments() {
    try {
      return run.asked().arguments();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
