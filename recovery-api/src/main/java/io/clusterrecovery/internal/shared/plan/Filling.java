package io.clusterrecovery.internal.shared.plan;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RunContext;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The settings that a cluster's description gives an operation where the caller has set none. Each
 * comes as a builder of that operation, from which the caller's builder takes what it lacks.
 *
 * <p>Some are known only during a run, such as the address of a host that an earlier step makes.
 * The operation then declares the settings that it has so far, and lets {@link #prepare} plan it.
 *
 * @param <B> the operation's builder
 */
public abstract class Filling<B> {
  private static final Map<Class<?>, BiConsumer<?, ?>> ACCESS = new ConcurrentHashMap<>();

  /** Called once by each builder, whose public methods cannot show an internal type. */
  public static <B> void accessBy(Class<B> builder, BiConsumer<B, Filling<B>> attaching) {
    ACCESS.put(builder, attaching);
  }

  /** {@return the builder, which now takes its defaults from here} */
  @SuppressWarnings("unchecked")
  public final B attachTo(B builder) {
    ((BiConsumer<B, Filling<B>>) requireNonNull(ACCESS.get(builder.getClass())))
        .accept(builder, this);
    return builder;
  }

  /** {@return the settings that depend neither on the new masters nor on the run} */
  public abstract B base();

  public abstract boolean hasNewMasters();

  /** {@return all settings; empty if only a run can know them} */
  public abstract Optional<B> findWhole();

  /** Plans the operation that {@code build} makes of all settings, or defers it to its turn. */
  public abstract <R> Prepared<R> prepare(
      RunContext run, String operation, Function<B, RecoveryStep<R>> build);
}
