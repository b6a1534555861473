package io.clusterrecovery;

import static java.util.Objects.requireNonNull;

import io.clusterrecovery.internal.Deadline;
import io.clusterrecovery.internal.preflight.FleetRun;
import io.clusterrecovery.internal.shared.settings.Limits;
import io.clusterrecovery.internal.shared.settings.SetOnce;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A group of hosts that are checked in the same way, several at a time.
 *
 * <p>Each check runs in its own thread. Each host has its own time limit, which starts with its
 * check. At the limit, the next host gets its turn, even if the thread of the slow check ignores
 * the interrupt. So a host that does not answer delays the others by no more than its own limit. A
 * failure on one host is returned together with the results of the others, and is never thrown.
 *
 * <p>Use a fleet only for checks that change nothing: after a failure, it cannot say what a check
 * has changed. Immutable and thread-safe; does not close its hosts.
 */
public final class Fleet {
  /** The default limit for one host, in seconds: {@value}. */
  public static final int DEFAULT_HOST_LIMIT_SECONDS = 60;

  /** The default number of hosts that are checked at the same time: {@value}. */
  public static final int DEFAULT_AT_A_TIME = 16;

  private final List<RemoteHost> hosts;
  private final int atATime;
  private final Duration hostLimit;
  private final @Nullable Duration limit;

  private Fleet(Builder settings) {
    this.hosts = settings.hosts;
    this.atATime = settings.atATime == null ? DEFAULT_AT_A_TIME : settings.atATime;
    this.hostLimit =
        settings.hostLimit == null
            ? Duration.ofSeconds(DEFAULT_HOST_LIMIT_SECONDS)
            : settings.hostLimit;
    this.limit = settings.limit;
  }

  /** {@return a builder for these hosts, at least one, each with a name of its own} */
  public static Builder of(RemoteHost... hosts) {
    return of(List.of(hosts));
  }

  /** {@return a builder for these hosts, at least one, each with a name of its own} */
  public static Builder of(Collection<? extends RemoteHost> hosts) {
    return new Builder(List.copyOf(hosts));
  }

  /**
   * Runs a check on every host.
   *
   * @param what the name of the check for messages, such as "looking at etcd"
   * @param look the check; returns its result, never null; is called in several threads at the same
   *     time
   * @return the results and the failures by the names of the hosts, in the order of the hosts
   * @throws RefusedException with {@link Code#INTERRUPTED} if the calling thread is interrupted;
   *     the checks are interrupted too
   */
  public <T> FleetResult<T> observe(String what, Function<? super RemoteHost, ? extends T> look) {
    requireNonNull(what, "what");
    requireNonNull(look, "look");
    Clock clock = Clock.system();
    Deadline end = limit == null ? Deadline.none() : Deadline.in(limit, clock);
    return new FleetRun<T>(what, hosts, look::apply, atATime, hostLimit, end, clock).run();
  }

  @Override
  public String toString() {
    return "hosts " + String.join(", ", hosts.stream().map(RemoteHost::name).toList());
  }

  /** Collects the settings, each set at most once. Not thread-safe. */
  public static final class Builder {
    private final List<RemoteHost> hosts;
    private @Nullable Integer atATime;
    private @Nullable Duration hostLimit;
    private @Nullable Duration limit;

    private Builder(List<RemoteHost> hosts) {
      if (hosts.isEmpty()) {
        throw new IllegalArgumentException("a fleet needs at least one host");
      }
      Set<String> names = new HashSet<>();
      for (RemoteHost host : hosts) {
        if (!names.add(host.name())) {
          throw new IllegalArgumentException("two hosts have the name " + host.name());
        }
      }
      this.hosts = hosts;
    }

    /**
     * Sets how many hosts are checked at the same time, at least 1; {@value
     * Fleet#DEFAULT_AT_A_TIME} if not set.
     */
    public Builder atATime(int count) {
      if (count < 1) {
        throw new IllegalArgumentException("atATime must be 1 or more, was " + count);
      }
      this.atATime = SetOnce.value("atATime", this.atATime, count);
      return this;
    }

    /**
     * Sets how long the check of one host may take, more than zero; {@value
     * Fleet#DEFAULT_HOST_LIMIT_SECONDS} seconds if not set.
     */
    public Builder hostLimit(Duration limit) {
      this.hostLimit = SetOnce.value("hostLimit", this.hostLimit, Limits.positive("limit", limit));
      return this;
    }

    /**
     * Sets how long all checks together may take, more than zero; if not set, only the limits of
     * the hosts apply.
     */
    public Builder limit(Duration limit) {
      this.limit = SetOnce.value("limit", this.limit, Limits.positive("limit", limit));
      return this;
    }

    /** {@return the fleet; no host is contacted yet} */
    public Fleet build() {
      return new Fleet(this);
    }

    @Override
    public String toString() {
      return "%s hosts, not built yet".formatted(hosts.size());
    }
  }
}
