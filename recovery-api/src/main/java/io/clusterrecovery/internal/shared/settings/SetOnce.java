package io.clusterrecovery.internal.shared.settings;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A setting that a builder accepts at most once, so that a second call cannot silently replace it.
 * The static methods do the same for a plain field.
 */
public final class SetOnce<T> {
  private final String setter;
  private @Nullable T held;

  public SetOnce(String setter) {
    this.setter = setter;
  }

  /** {@return the value, if the field holds none yet} */
  public static <T> T value(String setter, @Nullable T held, T value) {
    requireNonNull(value, setter);
    if (held != null) {
      throw new IllegalStateException("%s was already set to '%s'".formatted(setter, held));
    }
    return value;
  }

  /** {@return the field's value, which the caller must have set} */
  public static <T> T required(String setter, @Nullable T held) {
    if (held == null) {
      String call = setter.endsWith(")") ? setter : setter + "(…)";
      throw new IllegalStateException("missing setting: call " + call);
    }
    return held;
  }

  public T required() {
    return required(setter, held);
  }

  public void set(T value) {
    held = value(setter, held, value);
  }

  /** Takes the other's value, unless this has one. */
  public void fillFrom(SetOnce<T> other) {
    held = held == null ? other.held : held;
  }

  /** {@return the field's value, or else the other one} */
  public static <T> @Nullable T either(@Nullable T held, @Nullable T other) {
    return held == null ? other : held;
  }

  public T or(T fallback) {
    return held == null ? fallback : held;
  }

  public boolean isSet() {
    return held != null;
  }

  public @Nullable T orNull() {
    return held;
  }

  public Optional<T> optional() {
    return Optional.ofNullable(held);
  }
}
