package io.clusterrecovery.internal.shared.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.internal.shared.files.Json;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The content of a host's lock, as one line of JSON.
 *
 * @param run the run that holds it
 * @param owner who began that run
 * @param machine the machine it was begun from
 * @param process the process it was begun in, as {@code RunOwner} writes it
 * @param since when it was taken
 * @param journal the file of the run's journal on that machine, or null for a run without one
 * @param tookOverFrom whose lock it took the place of by force, or null
 * @param token differs for each attempt of a run; null in a lock of an earlier release
 * @param runbook the name of the runbook or the operation; null likewise
 * @param restore the kind of restore in words, such as "a rewind to a snapshot"; null likewise, and
 *     for other runs
 * @param scope the run's masters, if they differ from those of its site file; else null
 */
public record LockEntry(
    String run,
    String owner,
    String machine,
    String process,
    Instant since,
    @Nullable String journal,
    @Nullable String tookOverFrom,
    @Nullable String token,
    @Nullable String runbook,
    @Nullable String restore,
    @Nullable String scope) {

  /** The lock's place on a host. */
  public static final String FILE = RunFolder.ROOT + "/lock";

  /** The first words for the restore of a rewind, in each release. */
  public static final String REWIND = "a rewind";

  public LockEntry {
    requireNonNull(run, "run");
    requireNonNull(owner, "owner");
    requireNonNull(machine, "machine");
    requireNonNull(process, "process");
    requireNonNull(since, "since");
  }

  /** A lock as earlier releases wrote it. */
  public LockEntry(
      String run,
      String owner,
      String machine,
      String process,
      Instant since,
      @Nullable String journal,
      @Nullable String tookOverFrom) {
    this(run, owner, machine, process, since, journal, tookOverFrom, null, null, null, null);
  }

  /**
   * {@return the file that records on a host that this run was abandoned or taken over} It has the
   * lock of the run that has done so, and does not count while the host's lock is this run's again.
   */
  public static String abandonmentFile(String run) {
    // The id can come from a host's lock, and must not lead out of the folder.
    return "%s/%s/abandoned".formatted(RunFolder.ROOT, run.replaceAll("[^a-z0-9-]", "-"));
  }

  /** {@return whether its run is a rewind, which stops a cluster that serves} */
  public boolean rewinds() {
    return restore != null && restore.startsWith(REWIND);
  }

  /** {@return the lock of a host; empty if it has none, or a file that is no lock} */
  public static Optional<LockEntry> readOn(RemoteHost host) {
    return read(host, FILE);
  }

  /** {@return the lock in a run's {@link #abandonmentFile}; empty if the host has none} */
  public static Optional<LockEntry> readAbandonmentOn(RemoteHost host, String run) {
    return read(host, abandonmentFile(run));
  }

  private static Optional<LockEntry> read(RemoteHost host, String file) {
    return host.read(file).flatMap(bytes -> parse(new String(bytes, UTF_8)));
  }

  /** {@return the lock in a text; empty if the text is none} */
  public static Optional<LockEntry> parse(String text) {
    try {
      return Optional.of(of(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** {@return the words after "The run is"} */
  public Optional<String> purpose() {
    return Optional.ofNullable(restore)
        .or(() -> Optional.ofNullable(runbook).map("'%s'"::formatted));
  }

  public String text() {
    return Json.write(this);
  }

  /** Fails with an {@link IllegalArgumentException} if the text is no lock. */
  public static LockEntry of(String text) {
    return Json.read(text, LockEntry.class);
  }

  public String words() {
    String where = journal == null ? "without a journal" : "journal " + journal;
    return "locked by %s since %s, for run %s (%s)".formatted(owner, since, run, where);
  }
}
