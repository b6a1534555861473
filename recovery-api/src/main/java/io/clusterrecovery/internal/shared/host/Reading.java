package io.clusterrecovery.internal.shared.host;

import io.clusterrecovery.Code;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.threads.UnreadNotes;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The result of a read: known, absent, or failed with its reason. A failed read is neither yes nor
 * no, so there is no default value. The caller refuses, or goes on with a note that the person
 * sees.
 */
public sealed interface Reading<T> {
  /** The host has answered with a value. */
  record Known<T>(T value) implements Reading<T> {}

  /** The host has answered that there is no such thing. */
  record Absent<T>() implements Reading<T> {}

  /** The read has failed. */
  record Failed<T>(RecoveryException why) implements Reading<T> {}

  /** Reads a value that may be absent. An interrupt is thrown. */
  static <T> Reading<T> find(Supplier<Optional<T>> read) {
    try {
      return read.get().<Reading<T>>map(Known::new).orElseGet(Absent::new);
    } catch (RecoveryException e) {
      if (e.code() == Code.INTERRUPTED) {
        throw e;
      }
      return new Failed<>(e);
    }
  }

  /** Reads a value that is never absent. */
  static <T> Reading<T> of(Supplier<T> read) {
    return find(() -> Optional.of(read.get()));
  }

  default <R> Reading<R> map(Function<T, R> change) {
    return find(() -> orRefuse().map(change));
  }

  /** {@return the value; empty if it is absent} Throws the reason of a failed read. */
  default Optional<T> orRefuse() {
    if (this instanceof Failed<T> failed) {
      throw failed.why();
    }
    return this instanceof Known<T> known ? Optional.of(known.value()) : Optional.empty();
  }

  /**
   * {@return the value; empty if it is absent or unread} For a read that must not block a recovery.
   * {@link UnreadNotes} shows its failure.
   *
   * @param question continues "The SDK cannot tell", such as "whether etcd runs"
   */
  default Optional<T> orNote(String question) {
    if (this instanceof Failed<T> failed) {
      UnreadNotes.add(question, Refusals.reasons(failed.why()).get(0).found());
      return Optional.empty();
    }
    return orRefuse();
  }
}
