package io.clusterrecovery;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;
import static io.clusterrecovery.internal.shared.host.Labeled.labelOf;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.journal.Journal;
import io.clusterrecovery.internal.journal.JournalCopier;
import io.clusterrecovery.internal.shared.host.HostCommands;
import io.clusterrecovery.internal.shared.host.HostScripts;
import io.clusterrecovery.internal.shared.host.RunFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds and fetches copies of journals on hosts. Runs with {@link Runbook.Builder#journalCopyOn}
 * leave these copies in {@code /var/lib/cluster-recovery/RUN/journal} with mode 0600. You need them
 * if the machine that ran the recovery is lost too.
 */
public final class JournalCopy {
  private static final String LIST = HostScripts.load(JournalCopier.class, "list-journals.sh");

  private JournalCopy() {}

  /**
   * {@return the runs whose journals are copied on the host, the newest first} Changes nothing.
   *
   * @throws RecoveryException if the host cannot be asked
   */
  public static List<RunId> runsOn(RemoteHost host) {
    CommandResult listed =
        HostCommands.runChecked(
            host,
            "listing the copied journals",
            HostScripts.command("/bin/sh", "cluster-recovery", LIST, List.of()).asRoot());
    return listed.wholeOut().lines().map(RunId::new).sorted(newestFirst()).toList();
  }

  /**
   * {@return the history in a host's copy of a journal; empty if it has none} Changes nothing.
   *
   * @throws RecoveryException if the host cannot be asked, or the copy is damaged or above 1 MiB
   */
  public static Optional<RunHistory> read(RemoteHost host, RunId run) {
    String path = RunFolder.of(run) + "/journal";
    return host.read(path)
        .map(bytes -> new RunHistory(Journal.readOnly(path + " on " + labelOf(host), bytes)));
  }

  /** An id begins with the time at which its run began. */
  private static Comparator<RunId> newestFirst() {
    return Comparator.comparing(RunId::value).reversed();
  }

  /**
   * Fetches the journal of a run, so that a runbook of the same name and steps can {@linkplain
   * Runbook#resume() resume} it from here. The copy stays on the host.
   *
   * @param host the host that has the copy
   * @param run the run, as {@link #runsOn} lists it and a lock of a host names it
   * @param file where to put it, readable by its owner alone; must not be there
   * @throws RefusedException with {@link Code#FILE_UNWRITABLE} if the file is there already, or
   *     with {@link Code#JOURNAL_UNUSABLE} if the host has no copy of that run, or a damaged one;
   *     nothing was changed
   */
  public static void fetch(RemoteHost host, RunId run, Path file) {
    requireNonNull(run, "run");
    if (Files.exists(file)) {
      String found = "The file %s already exists.".formatted(file);
      throw refused(Code.FILE_UNWRITABLE, found, "Name another file.", null);
    }
    List<RunId> runs = runsOn(host);
    if (!runs.contains(run)) {
      String there = runs.isEmpty() ? "no journals" : "the journals of these runs: " + runs;
      String found = "%s has no journal of run %s. It has %s.".formatted(labelOf(host), run, there);
      throw refused(
          Code.JOURNAL_UNUSABLE,
          found,
          "Use the id of a run that has a journal there, or use another host.",
          null);
    }
    host.download(RunFolder.of(run) + "/journal", file, progress -> {});
    try (Journal journal = Journal.openExisting(file, Clock.system())) {
      journal.entries();
    }
  }
}
