package io.clusterrecovery;

import io.clusterrecovery.internal.shared.plan.LossEntry;
import org.jspecify.annotations.Nullable;

/** One kind of data that a plan would lose, and how much of it. Immutable. */
public final class Loss {
  /** The effect on the data. */
  public enum Effect {
    /** The objects were created after the snapshot, and disappear. */
    DISAPPEARS,
    /** The objects were changed after the snapshot, and get older content. */
    REVERTS,
    /** The objects were deleted after the snapshot, and come back. */
    RETURNS,
    /** Writes are or may be lost, and the SDK does not know their effect. */
    UNKNOWN
  }

  private final LossEntry entry;

  Loss(LossEntry entry) {
    this.entry = entry;
  }

  /**
   * {@return a resource such as {@code pods}; {@code keys} for keys of etcd; {@code writes} if the
   * kind is unknown}
   */
  public String kind() {
    return entry.kind();
  }

  /** {@return what happens to the data} */
  public Effect effect() {
    return entry.effect();
  }

  /** {@return the number; unless it {@link #isExact}, a lower bound that can be 0} */
  public long count() {
    return entry.count();
  }

  /** {@return whether the SDK has counted all of them} */
  public boolean isExact() {
    return entry.exact();
  }

  /** {@return the loss in words for a person} */
  public String text() {
    return entry.text();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Loss loss && entry.equals(loss.entry);
  }

  @Override
  public int hashCode() {
    return entry.hashCode();
  }

  @Override
  public String toString() {
    return Printable.line(text());
  }
}
