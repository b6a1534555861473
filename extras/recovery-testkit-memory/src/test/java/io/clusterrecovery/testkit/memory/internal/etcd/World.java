package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.internal.client.EtcdCallException;
import io.clusterrecovery.testkit.memory.internal.aws.ModelZone;
import io.clusterrecovery.testkit.memory.internal.etcd.Faults.Fate;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullUnmarked;

/** The model in a history: its scheduler, its network with faults, and what must always hold. */
@NullUnmarked
final class World extends ModelWorld {
  /** The random parts of a history: ids of runs, and the folder of its journals. */
  private static final Pattern RANDOM =
      Pattern.compile("\\d{8}-\\d{6}-[0-9a-f]{6}|(?<=/history)\\d+");

  private static final Duration MOMENT = Duration.ofMillis(50);

  /** The number of calls to a member before the client gives up. */
  private static final int TRIES = 10;

  /** The machine on which the SDK runs. */
  private static final String HERE = "here";

  private final Set<Set<String>> cuts = new HashSet<>();
  private final Set<String> promised = new HashSet<>();
  private int addresses;
  private boolean acted;
  private Duration checked = Duration.ZERO;
  private final Set<String> written = new HashSet<>();
  private final List<String> told = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private final Scheduler scheduler = new Scheduler(this, this::check);

  /** Whether the operator has asked for a rewind, which takes quorum away. */
  boolean rewinding;

  /** The lives of the clusters that the outage itself has founded beside the real one. */
  final Set<Integer> rivals = new HashSet<>();

  /** The site's own newest backup. */
  Optional<StorySite.Saved> backup = Optional.empty();

  final Neighbour neighbour = new Neighbour(this);
  final FailingReads failingReads = new FailingReads();
  final ModelZone zone = new ModelZone(scheduler);

  private final Faults faults;
  private final Set<Rule> without;

  /**
   * An empty world.
   *
   * @param without the rules of the SDK that the model takes out
   */
  World(Random random, int rarity, Set<Rule> without) {
    this.faults = new Faults(random, rarity);
    this.without = Set.copyOf(without);
  }

  @Override
  boolean lacks(Rule rule) {
    return without.contains(rule);
  }

  @Override
  Instant now() {
    return scheduler.now();
  }

  @Override
  Duration elapsed() {
    return scheduler.elapsed();
  }

  @Override
  void pause(Duration time) {
    scheduler.pause(time);
  }

  ModelHost host(String name) {
    return new ModelHost(this, machine(name));
  }

  Scheduler scheduler() {
    return scheduler;
  }

  Faults faults() {
    return faults;
  }

  /** {@return that machine, which is made if there is none} */
  Machine machine(String name) {
    return machines.computeIfAbsent(
        name,
        any ->
            new Machine(
                name,
                addressOf(name),
                URI.create("http://" + name + ".test:2380"),
                URI.create("http://" + name + ".test:2379")));
  }

  /** {@return what a story calls a host after a new one has got its name} */
  static String formerName(String name) {
    return name.toUpperCase(Locale.ROOT);
  }

  /** {@return a new empty host with the name of this one, and another address} */
  Machine reuseName(Machine old) {
    String name = old.name();
    old.rename(formerName(name));
    machines.put(old.name(), machines.remove(name));
    Machine fresh = machine(name);
    fresh.moveTo(newAddress());
    fresh.advertiseAddress();
    return fresh;
  }

  void swapNames(Machine one, Machine other) {
    String name = one.name();
    Map<String, String> swapped = Map.of(name, other.name(), other.name(), name);
    List<Set<String>> before = List.copyOf(cuts);
    cuts.clear();
    before.forEach(ends ->
        cuts.add(
            ends.stream().map(end -> swapped.getOrDefault(end, end)).collect(Collectors.toSet())));
    one.rename(other.name());
    other.rename(name);
    machines.put(one.name(), one);
    machines.put(other.name(), other);
  }

  String newAddress() {
    return "10.0.1." + ++addresses;
  }

  static String addressOf(String name) {
    return "10.0.0." + (int) name.charAt(0);
  }

  @Override
  Optional<Machine> at(String host) {
    String address = zone.resolve(host).orElse(host);
    // The record of a host stays with it when a new host gets its name.
    return machines.values().stream()
        .filter(at -> address.equals(at.clientUrl().getHost()))
        .findFirst()
        .or(() -> Optional.ofNullable(machines.get(address)))
        .map(Machine::address)
        .or(() -> Optional.of(address))
        .map(byAddress()::get);
  }

  void cut(String one, String other) {
    cuts.add(Set.of(one, other));
  }

  /** Nobody reaches it any more but those that are cut off with it. */
  void cutOffWith(String name, Collection<String> others) {
    cut(HERE, name);
    machines.keySet().stream()
        .filter(m -> !m.equals(name) && !others.contains(m))
        .forEach(m -> cut(m, name));
  }

  void heal() {
    cuts.clear();
  }

  @Override
  boolean connected(Machine one, Machine other) {
    return one.on
        && other.on
        && (one == other
            || one.neighbour
            || other.neighbour
            || !cuts.contains(Set.of(one.name(), other.name())));
  }

  @Override
  boolean isReached(Machine machine) {
    return machine.on && !cuts.contains(Set.of(HERE, machine.name()));
  }

  /** Notes what happened, for whoever looks into a history. */
  synchronized void tell(String what) {
    String same = RANDOM.matcher(what).replaceAll("N");
    told.add("%9.3f %s".formatted(scheduler.elapsed().toMillis() / 1000.0, same));
  }

  List<String> told() {
    return List.copyOf(told);
  }

  synchronized void violated(String what) {
    if (violations.stream().noneMatch(v -> v.endsWith(what))) {
      tell("VIOLATED: " + what);
      violations.add(what);
    }
  }

  void require(boolean holds, String otherwise) {
    if (!holds) {
      violated(otherwise);
    }
  }

  List<String> violations() {
    return List.copyOf(violations);
  }

  /** A client writes a key through a member; what is acknowledged must stay. */
  void write(Machine through) {
    String key = "key%04d".formatted(written.size() + 1);
    written.add(key);
    etcd().settle();
    if (through.serves && etcd().commit(through, now -> now.put(key))) {
      promised.add(key);
    }
  }

  /** {@return each key that a client has tried to write so far} */
  Set<String> written() {
    return Set.copyOf(written);
  }

  /** The restored content is all that must be there from now on. */
  @Override
  void restored(Agreed from) {
    promised.clear();
    promised.addAll(from.keys().keySet());
  }

  /** When all is done: whoever can come back does, and the cluster has what it must have. */
  void afterAll() {
    machines.values().forEach(Machine::boot);
    scheduler.pass(Duration.ofSeconds(30));
    machines.values().forEach(machine -> tell(machine.toString()));
    List<Machine> serving = machines.values().stream().filter(etcd()::reads).toList();
    if (serving.isEmpty()) {
      violated("no cluster takes writes in the end");
      return;
    }
    Data now = serving.get(0).data;
    List<String> lost =
        promised.stream().filter(key -> !now.agreed().keys().containsKey(key)).sorted().toList();
    if (!lost.isEmpty()) {
      violated("writes are lost: " + lost);
    }
    machines.values().stream()
        .filter(m -> m.runs && m.data.life() != now.life())
        .forEach(m -> violated(m.name() + " came back with old data"));
  }

  /**
   * After each event: there are never two clusters that take writes. Where nobody has done anything
   * since the last look, a moment later is soon enough.
   */
  private void check() {
    if (!acted && scheduler.elapsed().minus(checked).compareTo(MOMENT) < 0) {
      return;
    }
    acted = false;
    checked = scheduler.elapsed();
    etcd().settle();
    requireOneCluster();
  }

  private void requireOneCluster() {
    Set<Integer> taking = etcd().taking();
    taking.removeAll(rivals);
    if (taking.size() > 1) {
      violated("two clusters take writes");
    }
  }

  @Override
  <T> T call(Machine machine, String what, Ends ends, Function<Machine, Optional<T>> act) {
    if (!Program.isHere()) {
      return callAtOnce(machine, what, ends, act);
    }
    return scheduler.call(line -> {
      String who = line.place() + " " + what + " on " + machine.name();
      Fate fate = faults.fate();
      Duration back = faults.way();
      Runnable arrived =
          () -> {
            if (!isReached(machine)) {
              tell(who + ": not reached");
              line.fail(ends.limit(), ends.unreached());
            } else if (fate == Fate.REQUEST_LOST) {
              tell(who + ": lost");
              line.fail(ends.limit(), ends.lost());
            } else {
              attempt(new Call<>(line, machine, who, ends, fate, back, act), TRIES);
            }
          };
      scheduler.in(faults.way(), arrived);
    });
  }

  @Override
  void checkCall(Machine machine, String what, RuntimeException lost) {
    failingReads.answer(machine, what, lost, () -> true);
  }

  /** Outside of a {@link Program}, a call takes no time. That is much quicker. */
  private synchronized <T> T callAtOnce(
      Machine machine, String what, Ends ends, Function<Machine, Optional<T>> act) {
    if (!isReached(machine)) {
      throw ends.unreached();
    }
    Set<Integer> before = etcd().taking();
    try {
      return failingReads.answer(
          machine, what, ends.lost(), () -> act.apply(machine).orElseThrow(ends::lost));
    } catch (RecoveryException | EtcdCallException e) {
      throw e;
    } catch (RuntimeException e) {
      violated("the model failed: " + e);
      throw e;
    } finally {
      requireQuorumKept(before, what + " on " + machine.name());
      requireOneCluster();
    }
  }

  private record Call<T>(
      Line<T> line,
      Machine machine,
      String who,
      Ends ends,
      Fate fate,
      Duration back,
      Function<Machine, Optional<T>> act) {}

  private <T> void attempt(Call<T> call, int tries) {
    etcd().settle();
    Set<Integer> before = etcd().taking();
    try {
      Optional<T> result = call.act.apply(call.machine);
      acted = true;
      if (result.isPresent()) {
        tell(call.who + (call.fate == Fate.WELL ? "" : ": done, the answer is lost"));
        requireQuorumKept(before, call.who);
        if (call.fate == Fate.WELL) {
          call.line.answer(call.back, result.get());
          return;
        }
      } else if (tries > 0) {
        scheduler.in(call.ends.limit().dividedBy(TRIES), () -> attempt(call, tries - 1));
        return;
      }
    } catch (RecoveryException | EtcdCallException e) {
      tell(call.who + ": " + e.getMessage().lines().findFirst().orElse(""));
      call.line.fail(call.back, e);
      return;
    } catch (RuntimeException e) {
      violated("the model failed: " + e);
      call.line.fail(call.back, e);
      return;
    }
    call.line.fail(call.ends.limit(), call.ends.lost());
  }

  private void requireQuorumKept(Set<Integer> before, String who) {
    if (!rivals.containsAll(before) && rivals.containsAll(etcd().taking()) && !rewinding) {
      violated("quorum was lost by " + who);
    }
  }
}
