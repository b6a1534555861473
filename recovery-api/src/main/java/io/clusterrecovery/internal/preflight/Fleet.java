package io.clusterrecovery.internal.preflight;

import io.clusterrecovery.RemoteHost;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Hosts that are looked at together. A host that fails or hangs costs the others nothing.
 *
 * @param hosts at least one, each with a name of its own
 * @param hostLimit how long the look at one host may take
 */
public record Fleet(List<RemoteHost> hosts, int atATime, Duration hostLimit) {
  private static final int AT_A_TIME = 16;
  private static final Duration HOST_LIMIT = Duration.ofSeconds(60);

  public Fleet {
    if (hosts.isEmpty()) {
      throw new IllegalArgumentException("at least one host is needed");
    }
    Set<String> names = new HashSet<>();
    for (RemoteHost host : hosts) {
      if (!names.add(host.name())) {
        throw new IllegalArgumentException("two hosts have the name " + host.name());
      }
    }
  }

  public static Fleet of(Collection<? extends RemoteHost> hosts) {
    return new Fleet(List.copyOf(hosts), AT_A_TIME, HOST_LIMIT);
  }

  public Fleet eachWithin(Duration limit) {
    return new Fleet(hosts, atATime, limit);
  }

  /**
   * {@return the results and the failures by the names of the hosts, in the order of the hosts} An
   * interrupt ends the looks too, and is a refusal.
   *
   * @param what the name of the look for messages, such as "looking at etcd"
   * @param look never returns null; is called in several threads at the same time
   */
  public <T> FleetResult<T> observe(String what, Function<RemoteHost, T> look) {
    return new FleetRun<>(what, this, look).run();
  }

  @Override
  public String toString() {
    return "hosts " + String.join(", ", hosts.stream().map(RemoteHost::name).toList());
  }
}
