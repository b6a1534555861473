package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Clock;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.EtcdCluster;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.MemberStarter;
import io.clusterrecovery.etcd.RestoreMethod;
import io.clusterrecovery.etcd.internal.client.EtcdEndpoints;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterReader;
import io.clusterrecovery.site.internal.cluster.SimulatedClients;
import io.clusterrecovery.testkit.memory.internal.etcd.ModelWorld.Ends;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The model without a scheduler: any thread may call it, and gets its answer at once. A host that
 * is lost fails each call without the wait that a network would cause. Thread-safe.
 */
public final class DirectWorld extends ModelWorld {
  private static final Duration TICK = Duration.ofMillis(500);

  /** Every election is over after this time, so that a longer one needs no more ticks. */
  private static final Duration SETTLED = Duration.ofSeconds(10);

  private static final int FIRST_ADDRESS = 10;
  private static final int LAST_ADDRESS = 254;

  private final Clock clock;
  private final Function<String, Optional<String>> resolver;
  private final ModelPlatform platform = new ModelPlatform(this);

  private final Set<Machine> cutOff = new HashSet<>();

  /** The time up to which the etcds have come. */
  private Duration elapsed;

  /**
   * A world without hosts.
   *
   * @param resolver gives the address of a host name
   */
  public DirectWorld(Clock clock, Function<String, Optional<String>> resolver) {
    this.clock = clock;
    this.resolver = resolver;
    this.elapsed = clock.elapsed();
  }

  /** Makes a host whose etcd has no data, and does not run. */
  public synchronized void create(String name) {
    if (machines.containsKey(name)) {
      throw new IllegalArgumentException("the host name '%s' is taken".formatted(name));
    }
    int number = FIRST_ADDRESS + machines.size();
    if (number > LAST_ADDRESS) {
      throw new IllegalStateException("the cluster's network has no free address");
    }
    String address = "10.0.0." + number;
    String url = "http://" + address;
    machines.put(
        name, new Machine(name, address, URI.create(url + ":2380"), URI.create(url + ":2379")));
  }

  /** Starts a cluster on these hosts, each with its peer URL. */
  public synchronized void found(Map<String, URI> peerUrls) {
    peerUrls.forEach((name, url) -> machine(name).peerUrl = url);
    etcd().found(peerUrls.keySet().stream().map(this::machine).toList());
  }

  public void lose(String name) {
    change(name, machine -> machine.on = false);
  }

  public void stopEtcd(String name) {
    change(name, etcd()::stop);
  }

  public void fillDatabase(String name) {
    change(name, machine -> alarmed.add(machine.data().member()));
  }

  public void startEtcd(String name) {
    change(name, etcd()::start);
  }

  public void liftFence(String name) {
    change(name, machine -> machine.fenced = false);
  }

  public void damage(String name, MemberHealth.Data damage) {
    change(
        name,
        machine -> {
          if (machine.data == null) {
            throw new IllegalStateException(name + " has no data to damage");
          }
          if (machine.condition != MemberHealth.Data.DATABASE_DAMAGED) {
            machine.condition = damage;
          }
          machine.endEtcd();
        });
  }

  public void cutOff(String name) {
    change(name, cutOff::add);
  }

  public void reconnect(String name) {
    change(name, cutOff::remove);
  }

  private synchronized void change(String name, Consumer<Machine> change) {
    catchUp();
    change.accept(machine(name));
    etcd().settle();
  }

  public synchronized ClusterDescription describe(
      List<String> masters, Path folder, SimulatedClients clients, ClusterReader reader) {
    return new ModelSite(this, Optional.of(clients))
        .describe(masters.stream().map(this::machine).toList(), folder, reader);
  }

  /** {@return the host at that address, also one that was created after a description} */
  synchronized @Nullable RemoteHost findHost(String address) {
    Machine machine = byAddress().get(address);
    return machine == null ? null : new ModelHost(this, machine);
  }

  public synchronized boolean has(String name) {
    return machines.containsKey(name);
  }

  public synchronized void write(String key) {
    etcd().commit(serving(), now -> now.put(key));
  }

  public synchronized byte[] snapshot() {
    return SnapshotFile.of(agreed(), this);
  }

  public synchronized Set<String> keys() {
    return Collections.unmodifiableSet(new TreeSet<>(agreed().keys().keySet()));
  }

  public synchronized List<String> voters() {
    return agreed().voters().stream().map(EtcdMember::name).sorted().toList();
  }

  public synchronized boolean hasQuorum() {
    catchUp();
    return machines().stream().anyMatch(etcd()::reads);
  }

  public synchronized boolean isOn(String name) {
    return machine(name).on;
  }

  /** {@return the hosts on which etcd runs} */
  public synchronized List<String> running() {
    catchUp();
    return machines().stream().filter(m -> m.runs).map(Machine::name).toList();
  }

  public synchronized String address(String name) {
    return machine(name).address();
  }

  public synchronized URI peerUrl(String name) {
    return machine(name).peerUrl();
  }

  public synchronized RemoteHost host(String name) {
    return new ModelHost(this, machine(name));
  }

  public synchronized EtcdCluster endpoints(List<String> names) {
    List<URI> urls = names.stream().map(name -> machine(name).clientUrl()).toList();
    return new EtcdEndpoints(urls, url -> new ModelClient(this, url))
        .asCluster(names.stream().map(this::host).toList());
  }

  public RestoreMethod restoreMethod() {
    return platform;
  }

  public MemberStarter memberStarter() {
    return platform;
  }

  private Machine machine(String name) {
    Machine machine = machines.get(name);
    if (machine == null) {
      throw new IllegalArgumentException(
          "there is no host '%s'; the hosts are %s".formatted(name, machines.keySet()));
    }
    return machine;
  }

  private Machine serving() {
    catchUp();
    return machines().stream()
        .filter(etcd()::reads)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("etcd has no quorum"));
  }

  private Agreed agreed() {
    return serving().data().agreed();
  }

  /** Lets happen what the etcds have done since the last call. */
  private void catchUp() {
    Duration now = clock.elapsed();
    Duration end = elapsed.plus(SETTLED);
    while (elapsed.plus(TICK).compareTo(now) < 0 && elapsed.compareTo(end) < 0) {
      elapsed = elapsed.plus(TICK);
      etcd().settle();
    }
    elapsed = now;
    etcd().settle();
  }

  @Override
  Instant now() {
    return clock.now();
  }

  @Override
  synchronized Duration elapsed() {
    return elapsed;
  }

  /** No work is slow here. */
  @Override
  void pause(Duration time) {}

  @Override
  synchronized Optional<Machine> at(String host) {
    String address = resolver.apply(host).orElse(host);
    return machines().stream().filter(m -> m.address().equals(address)).findFirst();
  }

  @Override
  boolean connected(Machine one, Machine other) {
    return one.on
        && other.on
        && (one == other || !(cutOff.contains(one) || cutOff.contains(other)));
  }

  @Override
  boolean isReached(Machine machine) {
    return machine.on;
  }

  @Override
  synchronized <T> T call(
      Machine machine, String what, Ends ends, Function<Machine, Optional<T>> act) {
    catchUp();
    if (!isReached(machine)) {
      throw ends.unreached();
    }
    return act.apply(machine).orElseThrow(ends::lost);
  }
}
