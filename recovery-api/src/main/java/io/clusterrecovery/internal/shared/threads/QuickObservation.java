package io.clusterrecovery.internal.shared.threads;

import io.clusterrecovery.Command;
import io.clusterrecovery.TimedOutException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Marks {@link ReadOnlyWork} for which a person waits, such as a diagnosis. A command that should
 * be quick gets {@link #LIMIT}. After one has reached it, the other commands of that host fail at
 * once, so that a hanging host costs this time only once.
 */
public final class QuickObservation {
  public static final Duration LIMIT = Duration.ofSeconds(20);

  /**
   * A command with a longer limit of its own is known to be slow, such as the search of a database.
   */
  private static final Duration LONGEST_QUICK = Duration.ofSeconds(30);

  private static final Duration UNDER_LOAD = Duration.ofSeconds(60);

  private static final ThreadLocal<QuickObservation> CURRENT = new InheritableThreadLocal<>();

  private volatile Duration limit;
  private final Map<String, TimedOutException> hanging = new ConcurrentHashMap<>();
  private final Set<String> forgiven = new HashSet<>();
  private volatile boolean ended;

  private QuickObservation(Duration limit) {
    this.limit = limit;
  }

  /** Does the work; inside another look, as a part of that one. */
  public static <T> T run(Supplier<T> work) {
    return run(LIMIT, work);
  }

  /** Likewise, with another limit. */
  public static <T> T run(Duration limit, Supplier<T> work) {
    return current().isPresent() ? work.get() : runApart(limit, work);
  }

  /** Does the work as a look of its own, which also asks a host that has hung. */
  public static <T> T runApart(Duration limit, Supplier<T> work) {
    QuickObservation outer = CURRENT.get();
    QuickObservation look = new QuickObservation(limit);
    CURRENT.set(look);
    try {
      return ReadOnlyWork.run(work);
    } finally {
      look.ended = true;
      CURRENT.set(outer);
    }
  }

  /** Lets each host that has hung run commands again, once in this look. */
  public static void giveSecondChance() {
    current()
        .ifPresent(look -> {
          synchronized (look) {
            look.hanging.keySet().removeIf(look.forgiven::add);
          }
        });
  }

  /** Gives the further commands of this look the time that an overloaded host needs. */
  public static void allowForLoad() {
    current()
        .ifPresent(look -> {
          look.limit = UNDER_LOAD;
          look.hanging.values().removeIf(late -> late.limit().compareTo(UNDER_LOAD) < 0);
        });
  }

  /**
   * Runs a host's command.
   *
   * @param own the command's limit, which holds outside a look
   * @param command takes the limit that applies
   */
  public static <T> T runCommand(String host, Duration own, Function<Duration, T> command) {
    Optional<QuickObservation> look = current();
    try {
      return look.isPresent() ? look.get().runLimited(host, own, command) : command.apply(own);
    } catch (TimedOutException e) {
      TimeOuts.report();
      throw e;
    }
  }

  private <T> T runLimited(String host, Duration own, Function<Duration, T> command) {
    TimedOutException earlier = hanging.get(host);
    if (earlier != null) {
      // Only the script's own caller can put its purpose in place of its text.
      throw earlier.waitingFor().contains("sh -c ")
          ? new TimedOutException(
              "an earlier command on " + host,
              earlier.limit(),
              earlier.found(),
              earlier.changed(),
              earlier.next(),
              earlier)
          : earlier;
    }
    boolean quick =
        own.compareTo(LONGEST_QUICK) <= 0
            || own.equals(Duration.ofMinutes(Command.DEFAULT_LIMIT_MINUTES));
    Duration given = limit;
    if (!quick || own.compareTo(given) < 0) {
      return command.apply(own);
    }
    try {
      return command.apply(given);
    } catch (TimedOutException e) {
      if (given.equals(limit)) {
        hanging.putIfAbsent(host, e);
      }
      throw e;
    }
  }

  private static Optional<QuickObservation> current() {
    return Optional.ofNullable(CURRENT.get()).filter(look -> !look.ended);
  }
}
