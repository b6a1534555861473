package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.etcd.internal.Urls;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All etcds of a model: they elect leaders, agree on changes and catch up. Its world makes one call
 * at a time.
 */
final class ModelEtcd {
  /** etcd's default election timeout; a member forgets its leader after that. */
  private static final Duration FORGET = Duration.ofSeconds(1);

  private static final Duration ELECT = Duration.ofMillis(1500);

  private final Collection<Machine> machines;
  private final BiPredicate<Machine, Machine> connected;
  private final Function<String, Optional<Machine>> resolver;
  private final Supplier<Duration> clock;
  private int lives;

  /** Whether a firewall drops the calls of old members to a restored cluster, and no others. */
  boolean oneWay;

  private int ids = 0xa0;

  /**
   * Etcds that do not run yet.
   *
   * @param connected whether two hosts reach each other
   * @param resolver gives the host that a name leads to today
   */
  ModelEtcd(
      Collection<Machine> machines,
      BiPredicate<Machine, Machine> connected,
      Function<String, Optional<Machine>> resolver,
      Supplier<Duration> clock) {
    this.machines = machines;
    this.connected = connected;
    this.resolver = resolver;
    this.clock = clock;
  }

  /** Founds a cluster, and starts it. */
  void found(List<Machine> founders) {
    List<EtcdMember> members = new ArrayList<>();
    for (Machine machine : founders) {
      members.add(voter(newId(), machine.name(), machine.peerUrl(), machine.clientUrl()));
    }
    Agreed first = new Agreed(1, new TreeMap<>(), members, Set.of());
    int life = ++lives;
    for (int i = 0; i < founders.size(); i++) {
      founders.get(i).data =
          new Data("c" + life, life, members.get(i).id(), 1, members.size(), first);
      start(founders.get(i));
    }
  }

  /** The result of {@code etcdutl snapshot restore}: another cluster, with one member. */
  Data restored(Agreed snapshot, Machine machine, long bump) {
    int life = ++lives;
    String id = newId();
    List<EtcdMember> alone = List.of(voter(id, machine.memberName(), machine.peerUrl(), null));
    Agreed content = new Agreed(snapshot.revision() + bump, snapshot.keys(), alone, Set.of());
    return new Data("c" + life, life, id, 1, 1, content);
  }

  /** The result of {@code --force-new-cluster}: the same cluster, without the others. */
  Data forced(Data own) {
    Set<String> removed = new HashSet<>(own.agreed().removed());
    own.agreed().members().forEach(m -> removed.add(m.id()));
    removed.remove(own.member());
    List<EtcdMember> alone = own.agreed().member(own.member()).stream().toList();
    Agreed committed = own.stored().database();
    Agreed content = new Agreed(committed.revision(), committed.keys(), alone, removed);
    return new Data(own.cluster(), ++lives, own.member(), own.term() + 1, own.index() + 1, content);
  }

  private static EtcdMember voter(String id, String name, URI peer, @Nullable URI client) {
    return new EtcdMember(
        id, name, List.of(peer), client == null ? List.of() : List.of(client), Role.VOTER);
  }

  String newId() {
    return Integer.toHexString(++ids);
  }

  /** Has the host's supervisor keep etcd running. */
  void start(Machine machine) {
    machine.enabled = true;
    settle();
  }

  /** Starts a member that was added; it may have no data yet. */
  void join(Machine machine, List<String> initialCluster) {
    machine.joining = initialCluster;
    start(machine);
  }

  void stop(Machine machine) {
    machine.enabled = false;
    machine.endEtcd();
    settle();
  }

  /** A supervisor's repeated attempt to start etcd. */
  private void supervise(Machine machine) {
    if (!machine.on) {
      machine.endEtcd();
    }
    if (!machine.on
        || machine.fenced
        || !machine.enabled
        || machine.runs
        || machine.cannotStart()) {
      return;
    }
    if (machine.data == null) {
      invited(machine).ifPresent(data -> machine.data = data);
    }
    if (machine.data != null) {
      machine.runs = true;
      machine.started = clock.get();
      machine.lonely = clock.get();
    }
  }

  /**
   * A member without data asks the hosts at the given peer URLs who it is; they must list as many
   * as it was told.
   */
  private Optional<Data> invited(Machine machine) {
    return running().stream()
        .filter(m -> m.serves && connected.test(machine, m))
        .filter(m -> machine.joining.stream().anyMatch(entry -> entry.endsWith("=" + m.peerUrl())))
        .filter(m -> resolver.apply(Urls.host(m.peerUrl())).orElse(m).equals(m))
        .map(Machine::data)
        .filter(theirs -> theirs.agreed().members().size() == machine.joining.size())
        .filter(theirs -> listed(theirs.agreed(), machine).isPresent())
        .findFirst()
        .map(theirs -> {
          Agreed known = theirs.agreed();
          String id = listed(known, machine).orElseThrow().id();
          Agreed nothing = new Agreed(1, new TreeMap<>(), known.members(), known.removed());
          return new Data(theirs.cluster(), theirs.life(), id, 0, 0, nothing);
        });
  }

  private static Optional<EtcdMember> listed(Agreed agreed, Machine machine) {
    return agreed.members().stream()
        .filter(m -> m.peerUrls().contains(machine.peerUrl()))
        .findFirst();
  }

  /** Brings all etcds to where they are at this time: after each change, and before each look. */
  void settle() {
    Duration now = clock.get();
    machines.forEach(this::supervise);
    for (Machine machine : running()) {
      if (machine.leader != null && leads(machine.leader) && hears(machine, machine.leader)) {
        machine.lonely = null;
      } else if (machine.lonely == null) {
        machine.lonely = now;
      } else if (now.minus(machine.lonely).compareTo(FORGET) >= 0) {
        machine.leader = null;
      }
    }
    running().stream()
        .filter(m -> m.leader == null && now.minus(since(m)).compareTo(ELECT) >= 0)
        .filter(m -> isBacked(m, voter -> voter.leader == null || !leads(voter.leader)))
        .findFirst()
        .ifPresent(this::elect);
    running().forEach(this::follow);
    running().forEach(this::publish);
  }

  private Duration since(Machine machine) {
    return machine.lonely == null ? clock.get() : machine.lonely;
  }

  private List<Machine> running() {
    return machines.stream().filter(m -> m.runs).toList();
  }

  /** Whether it is still a leader that a majority hears: etcd has a leader check that. */
  private boolean leads(Machine leader) {
    return leader.runs && leader.leader == leader && canLead(leader);
  }

  /** Whether two etcds take each other's messages. */
  private boolean hears(Machine one, Machine other) {
    return one == other
        || (one.runs
            && other.runs
            && connected.test(one, other)
            && one.data().cluster().equals(other.data().cluster())
            && !one.data().agreed().removed().contains(other.data().member())
            && !other.data().agreed().removed().contains(one.data().member()));
  }

  /** Whether a majority of the voters that it knows hears it, and would accept its log. */
  boolean canLead(Machine candidate) {
    return isBacked(candidate, voter -> true);
  }

  /** A voter that hears a leader votes for nobody else, so those are left out of an election. */
  private boolean isBacked(Machine candidate, Predicate<Machine> by) {
    Agreed agreed = candidate.data().agreed();
    boolean votes = agreed.member(candidate.data().member()).filter(EtcdMember::votes).isPresent();
    long votesFor =
        running().stream()
            .filter(m -> !m.slow && hears(candidate, m) && by.test(m))
            .filter(m -> agreed.member(m.data().member()).filter(EtcdMember::votes).isPresent())
            .filter(m -> candidate.data().reaches(m.data()))
            .count();
    return votes && votesFor >= new Quorum(agreed.voters().size()).needed();
  }

  private void elect(Machine leader) {
    long term =
        1
            + running().stream()
                .filter(m -> hears(leader, m))
                .mapToLong(m -> m.data().term())
                .max()
                .orElse(0);
    leader.leader = leader;
    leader.lonely = null;
    leader.data = leader.data().append(term, leader.data().agreed());
  }

  /** A member calls only its own peers. While they all answer, no stranger can turn it away. */
  private boolean hearsAllPeers(Machine machine) {
    List<EtcdMember> peers = machine.data().agreed().members();
    return peers.size() > 1
        && peers.stream()
            .allMatch(peer ->
                running().stream()
                    .anyMatch(m -> m.data().member().equals(peer.id()) && hears(m, machine)));
  }

  /** {@return the etcds that a member reaches at the peer URLs in its list} */
  Stream<Machine> callees(Machine machine) {
    return machine.data().agreed().members().stream()
        .flatMap(peer -> peer.peerUrls().stream())
        .flatMap(url -> resolver.apply(Urls.host(url)).stream())
        .filter(m -> m.runs && connected.test(machine, m))
        .filter(m -> !(oneWay && isStranger(m, machine)));
  }

  /** Whether a restore has made it, or its cluster, after the other's list was written. */
  private static boolean isStranger(Machine one, Machine to) {
    return one.data().life() != to.data().life()
        && to.data().agreed().member(one.data().member()).isEmpty();
  }

  /** Any member does that, leader or not ({@code streamHandler} in etcd's rafthttp/http.go). */
  private static boolean turnsAway(Machine called, Machine caller) {
    return called.data().cluster().equals(caller.data().cluster())
        && called.data().agreed().removed().contains(caller.data().member());
  }

  /** Takes over what its leader has; one that was removed ends by itself. */
  private void follow(Machine machine) {
    if (callees(machine).anyMatch(m -> isStranger(m, machine) && turnsAway(m, machine))) {
      machine.enabled = false;
      machine.endEtcd();
      return;
    }
    Optional<Machine> leader =
        running().stream()
            .filter(m -> m.leader == m && leads(m) && hears(m, machine))
            .filter(m -> m.data().agreed().member(machine.data().member()).isPresent())
            .findFirst();
    if (leader.isEmpty()) {
      boolean removed =
          machine.data().agreed().removed().contains(machine.data().member())
              || running().stream()
                  .filter(m -> m.leader == m && leads(m) && connected.test(m, machine))
                  .filter(m -> m.data().cluster().equals(machine.data().cluster()))
                  .filter(m -> !machine.data().agreed().removed().contains(m.data().member()))
                  .filter(m -> !hearsAllPeers(machine) && !isStranger(m, machine))
                  .anyMatch(m -> m.data().agreed().removed().contains(machine.data().member()));
      if (removed) {
        machine.enabled = false;
        machine.endEtcd();
      }
      return;
    }
    machine.leader = leader.get();
    machine.lonely = null;
    machine.serves = true;
    if (!machine.slow) {
      machine.data = leader.get().data().of(machine.data().member());
    }
  }

  private void publish(Machine machine) {
    if (!machine.runs || machine.leader == null || !leads(machine.leader)) {
      return;
    }
    String id = machine.data().member();
    boolean published =
        machine.leader().data().agreed().member(id).stream()
            .anyMatch(m -> m.started() && m.clientUrls().contains(machine.clientUrl()));
    if (!published) {
      commit(machine, now -> now.publish(id, machine.memberName(), machine.clientUrl()));
    }
  }

  /**
   * Has a member agree on a change with the others.
   *
   * @return whether it was agreed on
   */
  boolean commit(Machine by, UnaryOperator<Agreed> change) {
    Machine leader = by.leader;
    if (leader == null || !leads(leader) || !hears(by, leader)) {
      return false;
    }
    Data next = leader.data().append(leader.data().term(), change.apply(leader.data().agreed()));
    if (next.agreed().removed().contains(next.member())) {
      // A leader that removes itself ends only after its followers have that entry.
      running().stream()
          .filter(m -> m.leader == leader && !m.slow && hears(leader, m))
          .toList()
          .forEach(m -> m.data = next.of(m.data().member()));
    }
    leader.data = next;
    running().forEach(this::follow);
    return true;
  }

  /** Whether a majority answers it now: what a linearizable read finds out. */
  boolean reads(Machine by) {
    return by.leader != null && leads(by.leader) && hears(by, by.leader);
  }

  /** With how many of these the member has been connected for so long, itself included. */
  long connectedWith(Machine by, List<EtcdMember> members, Duration since) {
    Duration latest = clock.get().minus(since);
    return running().stream()
        .filter(m -> hears(by, m) && (m == by || m.started.compareTo(latest) <= 0))
        .filter(m -> members.stream().anyMatch(e -> e.id().equals(m.data().member())))
        .count();
  }

  /** A member's log index, as a member that hears it knows; 0 if none does. */
  long indexOf(Machine by, String id) {
    return running().stream()
        .filter(m -> hears(by, m) && m.data().member().equals(id))
        .mapToLong(m -> m.data().index())
        .findFirst()
        .orElse(0);
  }

  /** The lives of the site's clusters that could take writes at this moment. */
  Set<Integer> taking() {
    Set<Integer> taking = new HashSet<>();
    running().stream()
        .filter(m -> !m.neighbour && canLead(m))
        .forEach(m -> taking.add(m.data().life()));
    return taking;
  }
}
