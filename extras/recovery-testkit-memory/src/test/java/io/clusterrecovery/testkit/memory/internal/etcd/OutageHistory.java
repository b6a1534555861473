package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Master;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.EtcdDiagnosis;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberRetirer;
import io.clusterrecovery.etcd.QuorumRestorerBuilder;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.internal.diagnosis.ClusterLook;
import io.clusterrecovery.etcd.internal.diagnosis.DiagnosisRules;
import io.clusterrecovery.etcd.internal.members.Quorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/**
 * A cluster whose members are in given states, and an operator who diagnoses it, follows the first
 * advice, and diagnoses again. Remedies are the SDK's own operations, put together as {@code
 * recovery-site} does.
 */
@NullUnmarked
final class OutageHistory {
  private static final int MOST_STEPS = 12;
  private static final int MOST_CALLS = 400;
  private static final Duration SETTLING = Duration.ofSeconds(15);

  private final List<MemberState> states;
  private final boolean withSnapshot;
  private final Optional<Random> chance;
  private final World world;
  private final ModelPlatform platform;
  private final List<Machine> machines = new ArrayList<>();
  private final Set<String> off = new TreeSet<>();
  private final List<Action> taken = new ArrayList<>();
  private Optional<Snapshot> snapshot = Optional.empty();
  private Path folder = Path.of("");

  /**
   * A history that has not begun.
   *
   * @param chance kills the operator's program and loses calls during the first remedy; without it,
   *     nothing else goes wrong
   */
  private OutageHistory(List<MemberState> states, boolean withSnapshot, Optional<Random> chance) {
    this.states = states;
    this.withSnapshot = withSnapshot;
    this.chance = chance;
    this.world = new World(chance.orElseGet(() -> new Random(0)), 100, Set.of());
    this.platform = new ModelPlatform(world, Optional.empty());
  }

  static World calm(List<MemberState> states, boolean withSnapshot) {
    OutageHistory history = new OutageHistory(states, withSnapshot, Optional.empty());
    history.world.faults().calm();
    Histories.inFolder(history::run);
    return history.world;
  }

  /** One history of six is the rewind of a cluster that works. */
  static World troubled(long seed) {
    Random random = new Random(seed);
    List<List<MemberState>> all =
        MemberState.clusters(List.of(1, 2, 3, 3, 3, 5).get(random.nextInt(6)));
    List<MemberState> states = new ArrayList<>(all.get(random.nextInt(all.size())));
    Collections.shuffle(states, random);
    boolean rewind = random.nextInt(6) == 0;
    OutageHistory history =
        new OutageHistory(
            rewind ? Collections.nCopies(states.size(), MemberState.RUNNING) : states,
            true,
            Optional.of(random));
    history.world.rewinding = rewind;
    Histories.inFolder(history::run);
    return history.world;
  }

  private void run(Path files) throws IOException {
    folder = files;
    world.tell("states " + states);
    breakCluster();
    if (world.rewinding) {

      carryOut(
          book ->
              restore(
                  book,
                  "a",
                  List.of(),
                  restorer -> restorer.fromSnapshot(snapshot.orElseThrow().file()).rewind()));
      taken.add(Action.RESTORE_SNAPSHOT);
    }
    for (int step = 0; step < MOST_STEPS && world.violations().isEmpty(); step++) {
      world.scheduler().pass(SETTLING);
      EtcdDiagnosis found =
          DiagnosisRules.decide(
              new ClusterLook(
                  machines.stream().map(machine -> ModelLooks.at(machine, world.etcd())).toList(),
                  List.of(),
                  off,
                  snapshot,
                  false,
                  Optional.empty()));
      world.tell(found.summary() + " " + found.advice());
      if (found.advice().isEmpty()) {
        requireWhole(found);
        return;
      }
      if (!follow(found.advice().get(0))) {
        return;
      }
    }
    world.violated("the advice leads in a circle: " + taken);
  }

  private void breakCluster() throws IOException {
    IntStream.range(0, states.size())
        .forEach(i -> machines.add(world.machine("" + (char) ('a' + i))));
    world.etcd().found(machines);
    world.scheduler().pass(SETTLING);
    world.write(machines.get(0));
    if (withSnapshot) {
      snapshot =
          Optional.of(
              Snapshot.inspect(
                  Files.write(
                      folder.resolve("snapshot.db"),
                      SnapshotFile.of(machines.get(0).data.agreed(), world))));
    }
    world.write(machines.get(0));
    Agreed agreed = machines.get(0).data.agreed();
    for (MemberState state : MemberState.values()) {
      for (int i = 0; i < states.size(); i++) {
        if (states.get(i) == state) {
          Agreed next = state.change(agreed, machines.get(i), world.etcd());
          // A member has no need to hear of its own removal, but it knows of all earlier ones.
          for (int j = 0; j < states.size() && !next.equals(agreed); j++) {
            Machine machine = machines.get(j);
            if (!next.removed().contains(machine.data.member())) {
              machine.data = machine.data.append(machine.data.term(), next);
            }
          }
          agreed = next;
        }
      }
    }
    IntStream.range(0, states.size())
        .forEach(i -> states.get(i).strike(machines.get(i), world.etcd()));
  }

  /** {@return whether the operator can go on} */
  private boolean follow(Advice advice) {
    List<Machine> named = advice.hosts().stream().map(world::machine).toList();
    taken.add(advice.action());
    if (advice.needs() == Need.CHOICE || advice.needs() == Need.SNAPSHOT || named.isEmpty()) {
      requireReasonToStop(advice);
      return false;
    }
    switch (advice.action()) {
      case CURE -> named.forEach(machine -> machine.portTaken = false);
      case START -> named.forEach(world.etcd()::start);
      case WAIT -> {}
      case SWITCH_ON ->
          named.forEach(
              machine -> {
                machine.on = !machine.gone;
                if (machine.gone) {
                  off.add(machine.name());
                }
              });
      case ADD, REPLACE, REMOVE -> change(advice, named);
      case RESTORE_OWN_DATA -> restore(advice, QuorumRestorerBuilder::fromOwnData);
      case RESTORE_DATABASE_COPY -> restore(advice, QuorumRestorerBuilder::fromDatabaseCopy);
      case RESTORE_SNAPSHOT ->
          restore(
              advice,
              restorer ->
                  restorer
                      .fromSnapshot(snapshot.orElseThrow().file())
                      .acceptMemberListOfSnapshot());
      case DISCARD, RENEW -> world.violated("unexpected advice: " + advice);
    }
    return true;
  }

  private void requireReasonToStop(Advice advice) {
    boolean readable =
        states.stream().anyMatch(state -> state.canVote() || state == MemberState.LOG_DAMAGED);
    boolean reason =
        switch (advice.needs()) {
          case CHOICE -> states.contains(MemberState.FOREIGN);
          case SNAPSHOT -> !readable && (!withSnapshot || states.contains(MemberState.FOREIGN));
          default ->
              states.stream()
                      .noneMatch(
                          state ->
                              state.compareTo(MemberState.REMOVED) < 0 && state != MemberState.GONE)
                  || states.contains(MemberState.FOREIGN);
        };
    if (!reason) {
      world.violated("the advice stops without a reason: " + advice);
    }
  }

  /** A new host has the name of the one that is gone. */
  private void change(Advice advice, List<Machine> named) {
    if (advice.needs() == Need.HOST) {
      for (Machine machine : named) {
        machine.replace(null);
        machine.enabled = false;
        machine.gone = false;
        machine.on = true;
      }
    }
    String at =
        names(
                machine ->
                    machine.serves
                        && !named.contains(machine)
                        && machine
                            .data
                            .agreed()
                            .member(machine.data.member())
                            .filter(EtcdMember::votes)
                            .isPresent())
            .get(0);
    List<String> joining = advice.action() == Action.REMOVE ? List.of() : advice.hosts();
    carryOut(
        book -> {
          MemberRetirer.Builder retirer = MemberRetirer.on(Operator.etcd(world, at), platform);
          for (Machine machine : advice.action() == Action.ADD ? List.<Machine>of() : named) {
            if (machine.on) {
              retirer.remove(machine.name(), machine.peerUrl(), world.host(machine.name()));
            } else {
              retirer.remove(machine.name(), machine.peerUrl());
            }
          }
          book.step("remove", retirer.build());
          rejoin(book, at, joining);
        });
  }

  private void restore(Advice advice, Consumer<QuorumRestorerBuilder> source) {
    long able = states.stream().filter(MemberState::canVote).count();
    if (able >= new Quorum((int) states.stream().filter(MemberState::isVoter).count()).needed()) {
      world.violated("a restore is advised where a start would do");
    }
    String on = advice.hosts().get(0);
    carryOut(book -> restore(book, on, advice.lost(), source));
  }

  private void restore(
      Runbook.Builder book, String on, List<String> lost, Consumer<QuorumRestorerBuilder> source) {
    QuorumRestorerBuilder restorer = Operator.restorer(world, platform, on);
    List<String> remaining =
        names(machine -> !machine.name().equals(on) && !lost.contains(machine.name()));
    remaining.forEach(name -> restorer.memberHost(name, world.host(name)));
    lost.forEach(restorer::lost);
    Stream.concat(remaining.stream(), lost.stream())
        .forEach(name -> restorer.memberAt(name, new Master(name, world.machine(name).address())));
    if (lost.isEmpty()) {
      restorer.requireDamage();
    }
    source.accept(restorer);
    book.step("restore quorum", restorer.build());
    rejoin(book, on, remaining);
  }

  private void rejoin(Runbook.Builder book, String at, List<String> names) {
    if (!names.isEmpty()) {
      MemberRetirer.Builder fencing = MemberRetirer.on(Operator.etcd(world, at), platform);
      names.forEach(
          name -> fencing.fenceIfUnlisted(name, world.machine(name).peerUrl(), world.host(name)));
      book.step("fence", results -> fencing.build());
      book.step("grow etcd", results -> Operator.expander(world, platform, at, names));
    }
  }

  /** A run that was killed, or has failed for a lost call, is resumed once. */
  private void carryOut(Consumer<Runbook.Builder> steps) {
    Path journals = folder.resolve("run-" + taken.size());
    journals.toFile().mkdir();
    Operator operator = new Operator(world, steps, () -> {}, journals);
    Operator.Ended ended =
        operator.run(
            chance
                .filter(Random::nextBoolean)
                .map(random -> new Program("first", 1 + random.nextInt(MOST_CALLS)))
                .orElseGet(() -> new Program("first")));
    world.faults().calm();
    if (!ended.isDone() && chance.isPresent()) {
      world.scheduler().pass(SETTLING);
      ended = operator.resume(new Program("again"));
    }
    if (!ended.isDone()) {
      world.violated("the remedy fails: " + ended);
    }
  }

  private void requireWhole(EtcdDiagnosis found) {
    Agreed now = machines.get(0).data.agreed();
    if (found.situation() != Situation.HEALTHY || now.voters().size() != states.size()) {
      world.violated("the cluster is not whole: " + found);
    }
    boolean kept = now.keys().containsKey("key0002");
    boolean keepable =
        !world.rewinding
            && states.stream()
                .anyMatch(state -> state.canVote() || state == MemberState.LOG_DAMAGED);
    if (keepable ? !kept : (kept && world.rewinding)) {
      world.violated("the last write is " + (kept ? "still there" : "lost") + " after " + taken);
    }
    world.afterAll();
  }

  private List<String> names(Predicate<Machine> which) {
    return machines.stream().filter(which).map(Machine::name).toList();
  }
}
