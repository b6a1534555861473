package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.EventListener;
import io.clusterrecovery.Master;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Advice.Need;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.Quorum;
import io.clusterrecovery.site.ClusterDescription;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.ClusterRestore;
import io.clusterrecovery.site.Diagnosis;
import io.clusterrecovery.site.MasterChange;
import io.clusterrecovery.site.Remedy;
import io.clusterrecovery.site.SettledScope;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.NullUnmarked;

/**
 * A cluster whose members are in given states, and an operator who diagnoses it, follows the first
 * advice, and diagnoses again.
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

  private final List<Machine> machines = new ArrayList<>();
  private final Set<String> off = new TreeSet<>();
  private final List<Action> taken = new ArrayList<>();
  private ClusterDescription cluster;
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

  /** The same for given states, where the seed decides only the faults. */
  static World troubled(List<MemberState> states, long seed) {
    OutageHistory history = new OutageHistory(states, true, Optional.of(new Random(seed)));
    Histories.inFolder(history::run);
    return history.world;
  }

  private void run(Path files) throws IOException {
    folder = files;
    Outage outage = new Outage(world, states, folder);
    machines.addAll(outage.machines);
    cluster = SettledScope.of(new ModelSite(world).describe(machines, folder));
    if (world.rewinding) {
      carryOut(() ->
          ClusterRestore.of(cluster)
              .survivor("a")
              .restoring(restorer -> restorer.fromSnapshot(outage.snapshot).rewind())
              .build());
      taken.add(Action.RESTORE_SNAPSHOT);
    }
    for (int step = 0; step < MOST_STEPS && world.violations().isEmpty(); step++) {
      world.scheduler().pass(SETTLING);
      ClusterDiagnoser.Builder diagnoser =
          ClusterDiagnoser.on(cluster).lost(off.toArray(String[]::new));
      if (withSnapshot) {
        diagnoser.snapshot(outage.snapshot);
      }
      Diagnosis found = world.scheduler().runAtOnce(diagnoser.build()::diagnose);
      world.tell(found.summary() + " " + found.advice());
      if (found.advice().isEmpty()) {
        requireWhole(found);
        return;
      }
      if (!follow(found)) {
        return;
      }
    }
    world.violated("the advice leads in a circle: " + taken);
  }

  /** {@return whether the operator can go on} */
  private boolean follow(Diagnosis found) {
    Advice advice = found.advice().get(0);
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
          named.forEach(machine -> {
            machine.on = !machine.gone;
            if (machine.gone) {
              off.add(machine.name());
            }
          });
      case ADD, REPLACE, REMOVE -> {
        if (advice.needs() == Need.HOST) {
          joinNewHosts(advice, named);
        } else {
          carryOut(() -> found.remedy(advice, advice.needs()).orElseThrow());
        }
      }
      case RESTORE_OWN_DATA, RESTORE_DATABASE_COPY, RESTORE_SNAPSHOT -> {
        requireReasonToRestore();
        carryOut(() -> found.remedy(advice, advice.needs()).orElseThrow());
      }
      case DISCARD, RENEW, FREE_SPACE, RESUME, ABANDON, ROLL_BACK, RELEASE_CONTROLLERS ->
          world.violated("unexpected advice: " + advice);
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
                      .noneMatch(state ->
                          state.compareTo(MemberState.REMOVED) < 0 && state != MemberState.GONE)
                  || states.contains(MemberState.FOREIGN);
        };
    if (!reason) {
      world.violated("the advice stops without a reason: " + advice);
    }
  }

  /** A new host has the name of the one that is gone. */
  private void joinNewHosts(Advice advice, List<Machine> named) {
    MasterChange change = MasterChange.of(cluster);
    for (Machine machine : named) {
      machine.replace(null);
      machine.enabled = false;
      machine.gone = false;
      machine.on = true;
      Master master = cluster.host(machine.name()).master();
      if (advice.action() == Action.ADD) {
        change.add(master);
      } else {
        change.replace(machine.name(), master);
      }
    }
    carryOut(change::build);
  }

  private void requireReasonToRestore() {
    long able = states.stream().filter(MemberState::canVote).count();
    if (able >= new Quorum((int) states.stream().filter(MemberState::isVoter).count()).needed()) {
      world.violated("a restore is advised where a start would do");
    }
  }

  /** A run that was killed, or has failed for a lost call, is resumed once. */
  private void carryOut(Supplier<Remedy> remedy) {
    if (chance.isEmpty()) {
      try {
        world
            .scheduler()
            .runAtOnce(() ->
                remedy
                    .get()
                    .runbook()
                    .clock(world.scheduler())
                    .listener(EventListener.NONE)
                    .build()
                    .run())
            .orThrow();
      } catch (RecoveryException e) {
        world.violated("the remedy fails: " + e.getMessage());
      }
      return;
    }
    Path journals = folder.resolve("run-" + taken.size());
    journals.toFile().mkdir();
    Operator operator = new Operator(world, () -> remedy.get().runbook(), () -> {}, journals);
    Operator.Ended ended =
        operator.run(
            chance
                .filter(Random::nextBoolean)
                .map(random -> new Program("first", 1 + random.nextInt(MOST_CALLS)))
                .orElseGet(() -> new Program("first")));
    world.faults().calm();
    if (!ended.isDone()) {
      world.scheduler().pass(SETTLING);
      ended = operator.resume(new Program("again"));
    }
    if (!ended.isDone()) {
      world.violated("the remedy fails: " + ended);
    }
  }

  private void requireWhole(Diagnosis found) {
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
}
