package io.clusterrecovery.internal.journal;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Clock;
import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.JournalStore;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.InputLimit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The append-only record of a run: intent before and outcome after each change, each line with a
 * checksum and forced to disk before the run goes on.
 *
 * <p>A last line torn by a crash is cut off; a broken line before it makes the journal unusable.
 * The file is locked against a second run, of this process or another, while it is open. An
 * interrupt does not keep a line from being written.
 */
public final class Journal implements AutoCloseable {
  private static final String OTHER_FILE =
      "Wait until that run has ended, or use another journal file.";

  private static final String OTHER_COPY =
      "If a host has a copy of this journal, %s and resume from there. Otherwise start a new run with a new journal file."
          .formatted(Setting.FETCH_JOURNAL);

  /** Other lines go with the next of these: what they tell, the world tells as well. */
  private static final Set<JournalEntry.Kind> COPIED =
      Set.of(
          JournalEntry.Kind.INTENT,
          JournalEntry.Kind.VALUE,
          JournalEntry.Kind.STEP_END,
          JournalEntry.Kind.RUN_END);

  private final String name;
  private final @Nullable Path path;
  private final JournalSink file;
  private final Clock clock;
  private final List<JournalEntry> entries = new ArrayList<>();

  /** The file's bytes: what a later version has added to a line is not lost in a copy. */
  private final ByteArrayOutputStream content = new ByteArrayOutputStream();

  private @Nullable JournalCopier copier;

  private Journal(
      String name,
      @Nullable Path path,
      JournalSink file,
      Clock clock,
      byte[] read,
      JournalLines lines) {
    this.name = name;
    this.path = path;
    this.file = file;
    this.clock = clock;
    lines.entries().forEach(this::add);
    this.content.write(read, 0, lines.length());
  }

  /** Opens the journal, and makes it if there is none. */
  public static Journal open(Path path, Clock clock) {
    try {
      LockedFile.create(path);
      return locked(path, clock);
    } catch (ClosedByInterruptException e) {
      throw refused(
          Code.INTERRUPTED,
          "The run was interrupted.",
          "Start the run again when you are ready.",
          null);
    } catch (IOException e) {
      String how = "cannot be opened: " + FailureText.of(e, path);
      throw unusable(path, how, "Correct the path or its permissions, or use another file.", e);
    }
  }

  /** Opens the journal in a caller's store, where it may be empty. */
  public static Journal open(JournalStore store, Clock clock) {
    try {
      List<String> stored = store.read();
      byte[] content =
          stored.stream()
              .map(line -> line + "\n")
              .collect(Collectors.joining())
              .getBytes(StandardCharsets.UTF_8);
      JournalLines lines = readable(store.toString(), content);
      if (lines.entries().size() != stored.size()) {
        throw unusable(store, "is damaged in line " + stored.size(), OTHER_COPY, null);
      }
      StoreSink sink = new StoreSink(store, stored.size());
      return new Journal(store.toString(), null, sink, clock, content, lines);
    } catch (IOException e) {
      String how = "cannot be read: " + FailureText.of(e);
      throw unusable(store, how, "Check that the store can be reached, then try again.", e);
    }
  }

  /** {@return a journal without lines, which is kept nowhere} */
  public static Journal empty() {
    return inMemory("", Clock.system(), new byte[0]);
  }

  /** {@return the lines of a file, which another process may have open} The file stays as it is. */
  public static Journal readOnly(Path path) {
    try {
      return inMemory(path.toString(), Clock.system(), InputLimit.RUN_RECORD.read(path));
    } catch (IOException e) {
      String how = "cannot be read: " + FailureText.of(e, path);
      throw unusable(path, how, "Correct the path or its permissions.", e);
    }
  }

  /** {@return the lines in these bytes, under this name} */
  public static Journal readOnly(String name, byte[] content) {
    return inMemory(name, Clock.system(), content);
  }

  /** {@return a copy whose further lines are kept nowhere} It needs no closing. */
  public synchronized Journal inMemory() {
    return inMemory(name, clock, content.toByteArray());
  }

  private static Journal inMemory(String name, Clock clock, byte[] content) {
    return new Journal(name, null, JournalSink.NOWHERE, clock, content, readable(name, content));
  }

  /** Opens a journal that is there. */
  public static Journal openExisting(Path path, Clock clock) {
    requireThere(path);
    return open(path, clock);
  }

  public static void requireThere(Path path) {
    if (!Files.exists(path)) {
      throw unusable(path, "does not exist", "Check the path of the journal file.", null);
    }
  }

  private static Journal locked(Path path, Clock clock) throws IOException {
    LockedFile file =
        LockedFile.open(path)
            .orElseThrow(() -> {
              String found = "The journal " + path + " is in use by another run.";
              return refused(Code.JOURNAL_LOCKED, found, OTHER_FILE, null);
            });
    try {
      return read(path, file, clock);
    } catch (RuntimeException | IOException e) {
      file.close();
      throw e;
    }
  }

  private static Journal read(Path path, LockedFile file, Clock clock) throws IOException {
    byte[] content = file.content();
    JournalLines lines = readable(path.toString(), content);
    file.cutOffAfter(lines.length());
    return new Journal(path.toString(), path, file, clock, content, lines);
  }

  private static JournalLines readable(String name, byte[] content) {
    JournalLines lines = JournalLines.of(content);
    if (lines.later()) {
      String found =
          "The journal %s was written by a newer version of the SDK. This version cannot read line %s."
              .formatted(name, lines.broken());
      String next =
          "Resume that run with the newer version. For a new run, use a new journal file.";
      throw refused(Code.JOURNAL_UNUSABLE, found, next, null);
    }
    if (lines.broken() != 0) {
      throw unusable(name, "is damaged in line " + lines.broken(), OTHER_COPY, null);
    }
    return lines;
  }

  /** {@return the lines of the latest run} */
  public synchronized List<JournalEntry> entries() {
    return List.copyOf(entries);
  }

  /**
   * Adds a line; it is on disk when this returns.
   *
   * @throws RefusedException if it cannot be written: then nothing must be changed any more
   */
  public synchronized void append(JournalEntry.Kind kind, String key, String detail) {
    JournalEntry entry = new JournalEntry(clock.now(), kind, key, detail);
    byte[] line = JournalLines.format(entry).getBytes(StandardCharsets.UTF_8);
    try {
      file.append(line);
    } catch (JournalSink.TakenOverException e) {
      String found = "Another process has continued the run in the journal " + name + ".";
      throw refused(Code.JOURNAL_LOCKED, found, "Follow the run there.", e);
    } catch (IOException e) {
      String why = path == null ? FailureText.of(e) : FailureText.of(e, path);
      String found = "The journal " + name + " cannot be written: " + why + ".";
      String next =
          "Check the free disk space and the permissions of the file, then resume the run.";
      throw refused(Code.JOURNAL_UNUSABLE, found, next, e);
    }
    add(entry);
    content.writeBytes(line);
    if (copier != null && isCopiedAtOnce(entry) && hasChanges()) {
      copier.copy(content.toByteArray());
    }
  }

  /**
   * A decision or a permission has no effect before the next change, whose intent takes it to the
   * host.
   */
  private static boolean isCopiedAtOnce(JournalEntry entry) {
    return COPIED.contains(entry.kind())
        && !DecisionLog.isDecision(entry)
        && !entry.key().equals(PermissionLog.KEY);
  }

  private void add(JournalEntry entry) {
    if (entry.kind() == JournalEntry.Kind.NEXT_RUN) {
      entries.clear();
    }
    entries.add(entry);
  }

  /** Has copies made from the first change on; who made the copier closes it. */
  public synchronized void copyWith(JournalCopier copier) {
    this.copier = copier;
  }

  /** Whether a change was begun, in this process or before. */
  public synchronized boolean hasChanges() {
    return entries.stream().anyMatch(e -> e.kind() == JournalEntry.Kind.INTENT);
  }

  @Override
  public synchronized void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException("the journal " + name + " cannot be closed", e);
    }
  }

  private static RefusedException unusable(
      Object journal, String how, String next, @Nullable Exception cause) {
    String found = "The journal " + journal + " " + how + ".";
    return refused(Code.JOURNAL_UNUSABLE, found, next, cause);
  }
}
