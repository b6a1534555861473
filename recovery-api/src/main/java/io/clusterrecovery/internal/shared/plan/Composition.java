package io.clusterrecovery.internal.shared.plan;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.Change;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.internal.shared.net.DnsName;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an operation and a runbook with a caller's own steps tell each other while the operation
 * plans. The runbook tells what the earlier steps are going to do, and the operation tells its
 * settings. The step's {@link RunContext} carries it, so it also reaches an operation inside
 * another step.
 */
public final class Composition {
  /** The name of the fact in a plan whose step is planned again, and in full, in its turn. */
  public static final String DEFERRED = "planned in its turn";

  private static volatile @Nullable Function<RunContext, Optional<Composition>> access;

  /**
   * The steps before this one. In a step's turn they are done, so only the time is left.
   *
   * @param changes those that they have planned
   * @param willRestore whether one of them is a restore with work to do
   * @param mayRestore whether one of them is a restore, or has no plan yet
   * @param restoredAt the time from which this run's restored etcd may have taken writes
   */
  public record Earlier(
      List<Change> changes, boolean willRestore, boolean mayRestore, Optional<Instant> restoredAt) {
    static final Earlier NONE = new Earlier(List.of(), false, false, Optional.empty());

    /** {@return whether one of the changes is made on the host with this name} */
    public boolean changesHost(String name) {
      return changes.stream().anyMatch(change -> change.on().equals(name));
    }

    /** {@return the words of the values that they leave in the DNS record with this name} */
    public Optional<List<String>> findRecord(String name) {
      return changes.stream()
          .filter(change -> change.id().startsWith(Plans.RECORD))
          .filter(change ->
              Stream.of(change.id().split("/", -1))
                  .anyMatch(part -> DnsName.normalized(part).equals(DnsName.normalized(name))))
          .map(change -> Stream.of(change.to().split("[ ,]+", -1)))
          .reduce(Stream::concat)
          .map(Stream::toList);
    }
  }

  private final Earlier earlier;
  private final List<String> settings = new CopyOnWriteArrayList<>();
  private volatile @Nullable Instant verifiedAt;
  private volatile boolean declared;

  public Composition(Earlier earlier) {
    this.earlier = earlier;
  }

  /** Called once by {@link RunContext}, whose public methods cannot show an internal type. */
  public static void accessBy(Function<RunContext, Optional<Composition>> lookUp) {
    access = SetOnce.value("access", access, lookUp);
  }

  private static @Nullable Composition of(RunContext run) {
    return requireNonNull(access).apply(run).orElse(null);
  }

  /**
   * Tells the runbook, if there is one, the settings that decide what the operation may do. The
   * words must be the same in each process.
   *
   * @return the steps before the operation
   */
  public static Earlier declare(RunContext run, Supplier<SettingList> settings) {
    Composition current = of(run);
    if (current == null) {
      return Earlier.NONE;
    }
    if (!current.declared) {
      current.settings.addAll(settings.get().lines());
    }
    return current.earlier;
  }

  /**
   * As {@link #declare}, for settings that stand for all that the operation will declare. A name,
   * for example, stands for the address that its host gets during the run.
   */
  public static Earlier declareAll(RunContext run, Supplier<SettingList> settings) {
    Earlier earlier = declare(run, settings);
    Composition current = of(run);
    if (current != null) {
      current.declared = true;
    }
    return earlier;
  }

  /** {@return whether steps before the operation have yet to make changes} */
  public static boolean hasEarlierWork(RunContext run) {
    Composition current = of(run);
    return current != null
        && (current.earlier.mayRestore() || !current.earlier.changes().isEmpty());
  }

  /** {@return whether a step before the operation may be a restore} */
  public static boolean mayFollowRestore(RunContext run) {
    Composition current = of(run);
    return current != null && current.earlier.mayRestore();
  }

  /** {@return the restore, which tells the runbook when it was verified} */
  public static <R> Prepared<R> reporting(
      RunContext run, Prepared<R> restore, Function<R, Instant> verifiedAt) {
    Composition current = of(run);
    if (current == null) {
      return restore;
    }
    return new Prepared<>(
        restore.plan(),
        acting -> {
          R result = restore.act().apply(acting);
          current.verifiedAt = verifiedAt.apply(result);
          return result;
        });
  }

  /**
   * {@return the plan of a step that cannot see its cluster yet} It has the changes that the step
   * expects, and the refusals that no earlier step can cure.
   */
  public static <R> Prepared<R> defer(Plan expected, String reason) {
    Function<RunContext, R> never =
        acting -> {
          throw new IllegalStateException("this step must be planned again in its turn");
        };
    return new Prepared<>(
        Plan.of(expected.operation(), expected.target())
            .fact(DEFERRED, reason)
            .addAll(expected)
            .build(),
        never);
  }

  public List<String> settings() {
    return List.copyOf(settings);
  }

  public Optional<Instant> verifiedAt() {
    return Optional.ofNullable(verifiedAt);
  }
}
