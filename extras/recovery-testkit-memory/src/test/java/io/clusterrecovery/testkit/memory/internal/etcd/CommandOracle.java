package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Outcome;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Report;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.testkit.memory.internal.etcd.TypedCommand.Verb;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullUnmarked;

/** Judges a {@link TypedCommand} by the model's own record from before and after it. */
@NullUnmarked
final class CommandOracle {
  /** The life of the cluster that the members have founded together. */
  private static final int REAL = 1;

  private final World world;
  private final Outage outage;
  private final Verb verb;
  private final Machine target;
  private final Map<Machine, Recorded> before;
  private final Set<Integer> served;

  /** Everything on a machine that a command can change. */
  private record Recorded(
      Data data,
      MemberHealth.Data condition,
      boolean runs,
      boolean enabled,
      boolean fenced,
      Set<String> kept,
      Map<String, String> files) {
    static Recorded of(Machine at) {
      return new Recorded(
          at.data,
          at.condition,
          at.runs,
          at.enabled,
          at.fenced,
          Set.copyOf(at.kept.keySet()),
          Map.copyOf(at.files));
    }

    Set<String> readableKeys() {
      return data == null || condition == MemberHealth.Data.DATABASE_DAMAGED
          ? Set.of()
          : data.agreed().keys().keySet();
    }
  }

  CommandOracle(World world, Outage outage, TypedCommand command) {
    this.world = world;
    this.outage = outage;
    this.verb = command.verb();
    this.target = outage.machines.get(command.target());
    this.before =
        outage.machines.stream().collect(Collectors.toMap(machine -> machine, Recorded::of));
    this.served = world.etcd().taking();
  }

  void judgeRefusal(RuntimeException refusal) {
    world.tell("refused: " + refusal.getMessage());
    for (Machine machine : outage.machines) {
      require(
          Recorded.of(machine).equals(before.get(machine)),
          "the refusal has changed " + machine.name());
    }
  }

  /**
   * {@return whether the command has brought quorum back, and has then stopped at a host that is
   * cut off or has its port taken} Quorum comes first, so such a host is no reason to refuse. The
   * run must finish after the cure.
   */
  boolean awaitsCure(Report report) {
    return report.failure() != null
        && target.data != null
        && !served.contains(target.data.life())
        && world.etcd().reads(target)
        && outage.machines.stream()
            .anyMatch(machine -> machine.portTaken || outage.state(machine) == MemberState.CUT_OFF);
  }

  void judge(Plan plan, Report report) {
    if (report.outcome() == Outcome.REFUSED) {
      judgeRefusal(report.failure());
      return;
    }
    if (report.failure() != null) {
      world.violated("the plan has not foreseen this: " + report.failure().getMessage());
      return;
    }
    world.tell("done: " + plan.warnings() + " " + report.remaining());
    world.scheduler().pass(Outage.SETTLING);
    Optional<Data> result = result();
    require(result.isPresent(), "no cluster serves after a success");
    result.ifPresent(
        now -> {
          requireStillServing(plan);
          requireWrites(now, plan);
          requireGoal(now);
          report
              .remaining()
              .forEach(task -> require(isTrue(task, now), "this task is not true: " + task));
        });
  }

  /** {@return the data of the cluster that the command has worked on} */
  private Optional<Data> result() {
    return outage.machines.stream()
        .filter(machine -> (machine == target) != (verb == Verb.REMOVE))
        .filter(world.etcd()::reads)
        .map(Machine::data)
        .max(Comparator.comparing(data -> data.life() == REAL));
  }

  private void requireStillServing(Plan plan) {
    Set<Integer> stopped = new HashSet<>(served);
    stopped.removeAll(world.etcd().taking());
    outage.machines.stream()
        .filter(machine -> isGivenUp(machine, plan))
        .map(machine -> before.get(machine).data().life())
        .filter(life -> life != REAL)
        .forEach(stopped::remove);
    require(stopped.size() <= (verb == Verb.REWIND ? 1 : 0), "a cluster no longer serves");
  }

  /**
   * Each key in the model was acknowledged. The outage itself has lost those that nobody can read.
   */
  private void requireWrites(Data now, Plan plan) {
    Set<String> accounted = new HashSet<>(now.agreed().keys().keySet());
    for (Machine machine : outage.machines) {
      boolean untouched = machine.on && Recorded.of(machine).equals(before.get(machine));
      if (untouched || namesLoss(machine, plan)) {
        accounted.addAll(before.get(machine).readableKeys());
      }
    }
    for (Machine machine : outage.machines) {
      require(
          machine.gone || accounted.containsAll(before.get(machine).readableKeys()),
          "the plan has not named the lost writes of " + machine.name());
    }
  }

  private boolean namesLoss(Machine machine, Plan plan) {
    return isGivenUp(machine, plan)
        || warns(plan, "The restore loses what only " + machine.name() + " has")
        || warns(plan, "loses every change after the snapshot")
        || (machine == target
            && plan.facts().stream()
                .anyMatch(
                    fact -> fact.name().equals("would be lost") && !fact.value().startsWith("no")));
  }

  private static boolean isGivenUp(Machine machine, Plan plan) {
    return warns(plan, "The data on [^.]*\\b" + machine.name() + "\\b[^.]* is of another cluster");
  }

  private static boolean warns(Plan plan, String pattern) {
    return plan.warnings().stream().anyMatch(Pattern.compile(pattern).asPredicate());
  }

  private void requireGoal(Data now) {
    if (verb == Verb.REMOVE) {
      require(!isListed(target, now), "the removed member is still listed");
      require(target.gone || (target.fenced && !target.runs), "the removed member can start again");
      return;
    }
    for (Machine machine : verb.restores() ? outage.machines : List.of(target)) {
      require(
          machine.gone ? !isListed(machine, now) : votes(machine, now),
          machine.name() + " does not have its place in the cluster");
    }
    Data was = before.get(target).data();
    if (verb == Verb.REPLACE) {
      require(was == null || !was.member().equals(now.member()), "the member is still the old one");
    } else if (verb == Verb.REWIND || verb == Verb.RESTORE_SNAPSHOT) {
      require(
          now.agreed().keys().keySet().equals(Set.of("key0001")),
          "the keys are not the snapshot's");
    }
  }

  private static boolean isListed(Machine machine, Data now) {
    return now.agreed().members().stream()
        .anyMatch(member -> member.peerUrls().contains(machine.peerUrl()));
  }

  private boolean votes(Machine machine, Data now) {
    return world.etcd().reads(machine)
        && machine.data.life() == now.life()
        && now.agreed().member(machine.data.member()).filter(EtcdMember::votes).isPresent();
  }

  /** A kind of task that is not known here is false, so that no new one is passed over. */
  private boolean isTrue(String task, Data now) {
    List<Machine> gone = outage.machines.stream().filter(machine -> machine.gone).toList();
    String names = gone.stream().map(Machine::name).collect(Collectors.joining("(, | and )"));
    if (task.matches(
        "(Add new masters in place of %s, such as|Keep the old hosts of %<s off) .*"
            .formatted(names))) {
      return gone.stream().noneMatch(machine -> isListed(machine, now));
    }
    if (task.startsWith("Keep the snapshot from before the rewind")) {
      return verb == Verb.REWIND
          && Files.exists(Path.of(task.substring(task.lastIndexOf(": ") + 2)));
    }
    if (task.startsWith("Keep the members' old data too.")) {
      return verb == Verb.REWIND
          && outage.machines.stream()
              .allMatch(
                  machine ->
                      machine.gone
                          || before.get(machine).data() == null
                          || !machine.kept.isEmpty());
    }
    return verb == Verb.RESTORE_OWN_DATA
        && task.equals("Restart the programs that watch this etcd.");
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      world.violated(otherwise);
    }
  }
}
