package io.clusterrecovery.internal.shared.threads;

import io.clusterrecovery.Printable;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Brings the reasons of failed optional reads to the person. A plan, a run and a diagnosis each
 * collect those of their work, so that a reader cannot forget it. Outside of these, the log warns.
 */
public final class UnreadNotes {
  private static final ThreadLocal<UnreadNotes> CURRENT = new InheritableThreadLocal<>();

  private final Consumer<String> reader;
  private final Consumer<String> overhearing;
  private final Set<String> questions = new HashSet<>();
  private boolean ended;

  private UnreadNotes(Consumer<String> reader, Consumer<String> overhearing) {
    this.overhearing = overhearing;
    this.reader = reader;
  }

  /**
   * Does the work. The reader gets one note for each question, also from the work's own threads.
   */
  public static <T> T collect(Consumer<String> reader, Supplier<T> work) {
    UnreadNotes outer = CURRENT.get();
    return collectIn(new UnreadNotes(reader, outer == null ? note -> {} : outer.overhearing), work);
  }

  /** Likewise, and also gives the reader the notes of the work's plans, from several threads. */
  public static <T> T collectWithInner(Consumer<String> reader, Supplier<T> work) {
    return collectIn(new UnreadNotes(note -> {}, reader), work);
  }

  private static <T> T collectIn(UnreadNotes own, Supplier<T> work) {
    UnreadNotes outer = CURRENT.get();
    CURRENT.set(own);
    try {
      return work.get();
    } finally {
      own.end();
      CURRENT.set(outer);
    }
  }

  /** Adds a note. See {@code Reading.orNote}. */
  public static void add(String question, String reason) {
    String note = "The SDK cannot tell %s. %s".formatted(question, reason);
    UnreadNotes notes = CURRENT.get();
    if (notes == null) {
      LoggerFactory.getLogger(UnreadNotes.class).warn(Printable.line(note));
    } else {
      notes.tell(question, note);
    }
  }

  /** Nobody uses the result of a read that outlasts its work. */
  private synchronized void tell(String question, String note) {
    if (!ended && questions.add(question)) {
      reader.accept(note);
      overhearing.accept(note);
    }
  }

  private synchronized void end() {
    ended = true;
  }
}
