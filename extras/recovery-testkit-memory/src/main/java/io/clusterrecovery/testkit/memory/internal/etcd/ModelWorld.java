package io.clusterrecovery.testkit.memory.internal.etcd;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Hosts and their etcds. A subclass brings the time and the network: a history has a scheduler and
 * faults, and {@link DirectWorld} answers each call at once.
 */
abstract class ModelWorld {
  /** The machines by their names. */
  final SortedMap<String, Machine> machines = new TreeMap<>();

  /** The ids of the members that have raised NOSPACE. */
  final Set<String> alarmed = new TreeSet<>();

  /** Whether lost members have returned after the SDK's last look at all members. */
  boolean backSinceTheLook;

  /** The events during slow work. Without it, nothing takes time. */
  Optional<SlowWork> slowWork = Optional.empty();

  /** Whether the SDK's machine has a {@link ModelDirectWay} to the members. */
  boolean routed;

  private final Map<String, Agreed> snapshots = new ConcurrentHashMap<>();
  private final ModelEtcd etcd =
      new ModelEtcd(machines.values(), this::connected, this::at, this::elapsed);

  abstract Instant now();

  abstract Duration elapsed();

  /** Lets the calling thread wait for slow work. */
  abstract void pause(Duration time);

  /** {@return the machine that a host name or an address leads to} */
  abstract Optional<Machine> at(String address);

  abstract boolean connected(Machine one, Machine other);

  /** Whether the SDK reaches that machine. */
  abstract boolean isReached(Machine machine);

  /**
   * Has something done on a machine by a program elsewhere, as the network lets it.
   *
   * @param ends how the call can fail
   * @param act does it, or gives nothing as long as that cannot be done
   */
  abstract <T> T call(Machine machine, String what, Ends ends, Function<Machine, Optional<T>> act);

  /** Whether the model deceives the SDK, so that this rule has no effect. */
  boolean lacks(Rule rule) {
    return false;
  }

  /** Lets a call that takes no time fail, if that is its fate. */
  void checkCall(Machine machine, String what, RuntimeException lost) {}

  /** Tells that a cluster was made of this content. */
  void restored(Agreed from) {}

  final ModelEtcd etcd() {
    return etcd;
  }

  /** {@return the site's own machines} */
  final Collection<Machine> machines() {
    return machines.values().stream().filter(at -> !at.neighbour).toList();
  }

  /** {@return the machine that each address leads to} */
  final Map<String, Machine> byAddress() {
    return machines.values().stream()
        .collect(
            Collectors.toMap(
                Machine::address, at -> at, (one, other) -> one.neighbour ? one : other));
  }

  /** Keeps the content of a snapshot file, which is known by its digest. */
  final void keep(String sha256, Agreed content) {
    snapshots.put(sha256, content);
  }

  final Agreed snapshot(String sha256) {
    return Optional.ofNullable(snapshots.get(sha256))
        .orElseThrow(
            () -> new IllegalStateException("a cluster in memory restores only its own snapshots"));
  }

  /**
   * The failures of a call.
   *
   * @param limit when the caller gives up
   */
  record Ends(Duration limit, RuntimeException unreached, RuntimeException lost) {}
}
