package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Code;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullUnmarked;

/**
 * Judges an {@link Attempt} by the model's own record from before and after it. A fault within the
 * attempt excuses only what that fault has done itself.
 */
@NullUnmarked
final class CommandOracle {
  /** The life of the cluster that the members have founded together. */
  private static final int FIRST = 1;

  private final StorySite site;
  private final World world;
  private final Attempt attempt;
  private final Step step;
  private final Machine target;
  private final Map<String, String> records;
  private final LossOracle loss;
  private final Sight sight;
  private final OldClusterOracle old;

  /** The lives of the clusters that would take writes without this attempt. */
  private final Set<Integer> served;

  /** The lives of those that the accepted plan may stop. */
  private final Set<Integer> mayStop = new HashSet<>();

  /** The clusters that the accepted plan gives up by name, whether they serve yet or not. */
  private final Set<Integer> givenUp = new HashSet<>();

  /**
   * The voters that served until a fault after the last change of etcd, with their data at that
   * time.
   */
  private final Map<Machine, Data> silenced = new HashMap<>();

  /**
   * The clusters that no program could see, or that have returned when restored data ran already.
   */
  private final Set<Integer> returned = new HashSet<>();

  /** The voters that served when the attempt woke, with their hosts at that time. */
  private final Map<Machine, HostRecord> votersAtWake = new HashMap<>();

  /** An attempt may repeat the start of restored data that serves already. */
  private final boolean servedAtFirst;

  private boolean pastGate;
  private boolean started;

  /** The id of the change that begins while a fault strikes; empty between two changes. */
  private String beginning = "";

  /** Whether the old cluster has come back between the gate and the start. */
  private boolean returnedInTime;

  /** Its hosts, other than the target. */
  private final Set<Machine> returnedHosts = new HashSet<>();

  /** The hosts as a refusal must leave them. */
  private Map<Machine, HostRecord> unchanged;

  CommandOracle(StorySite site, Attempt attempt) {
    this.site = site;
    this.world = site.world;
    this.attempt = attempt;
    this.step = attempt.command.step();
    this.target = world.machine(step.hosts().get(0));
    this.records = world.zone.addresses();
    this.loss = new LossOracle(site, attempt);
    this.served = world.etcd().taking();
    this.unchanged = attempt.before;
    this.servedAtFirst = world.etcd().reads(target);
    this.sight = new Sight(site, attempt);
    this.old = new OldClusterOracle(site, attempt, loss::isGivenUp, this::workedOn);
    served.stream()
        .filter(life -> !sight.seesCluster(life) || isStranger(life))
        .forEach(returned::add);
    served.removeAll(returned);
  }

  /** {@return whether a cluster runs on strangers alone} */
  private boolean isStranger(int life) {
    return world.machines().stream()
        .filter(at -> at.data != null && at.data.life() == life)
        .allMatch(sight::isStranger);
  }

  /**
   * {@return whether the target runs on the data of a restore that an earlier attempt has finished}
   */
  private boolean isVerified() {
    return site.restores.stream()
        .anyMatch(past ->
            past.survivor() == target
                && past.isRecorded()
                && (past.command().equals(attempt.command)
                    || (!pastGate && target.runs && target.data.life() == past.life())));
  }

  /** The world checks after each call that no cluster has come or gone, except for the rivals. */
  void acceptPlan() {
    world.rewinding = step.is("rewind") || attempt.kind == Attempt.Kind.ROLLBACK;
    givenUp.clear();
    world.machines().stream()
        .filter(at -> at.data != null && loss.isGivenUp(at))
        .map(at -> at.data.life())
        .filter(life -> life != FIRST || attempt.command.isChoice())
        .forEach(givenUp::add);
    mayStop.addAll(givenUp);
    world.rivals.clear();
    world.rivals.addAll(served);
    world.rivals.addAll(returned);
    workedOn()
        .map(Data::life)
        .filter(life -> !givenUp.contains(life) && !returned.contains(life))
        .ifPresent(life -> {
          world.rivals.remove(life);
          if (world.rewinding) {
            mayStop.add(life);
          }
        });
    loss.acceptPlan();
  }

  /** {@return the data of the serving cluster that the command works on} */
  private Optional<Data> workedOn() {
    return attempt.command.masters().stream()
        .filter(at -> serving(at).isPresent())
        .min(
            Comparator.comparing(loss::isGivenUp)
                .thenComparing(at -> step.restores() || !step.hosts("keep").contains(at.name()))
                .thenComparing(at -> !step.restores() && !attempt.before.get(at).on())
                .thenComparing(at -> !step.hosts("through").contains(at.name()))
                .thenComparing(at -> step.hosts().contains(at.name()) != step.restores())
                .thenComparingInt(at -> serving(at).orElseThrow().life()))
        .flatMap(this::serving);
  }

  /** {@return the data that a host serves, or would serve without the fault within the attempt} */
  private Optional<Data> serving(Machine at) {
    return Optional.ofNullable(silenced.get(at))
        .or(() -> Optional.of(at).filter(world.etcd()::reads).map(Machine::data));
  }

  /** Lets a fault strike within the attempt, and takes its effects for given. */
  void strike(Step fault) {
    synchronized (world) {
      if (attempt.changes == 0) {
        requireNothingChanged();
      }
      Set<Integer> before = world.etcd().taking();
      world.machines().stream()
          .filter(at -> world.etcd().reads(at) && StorySite.isVoter(at))
          .forEach(at -> silenced.put(at, at.data));
      site.strike(fault);
      silenced
          .entrySet()
          .removeIf(was ->
              world.etcd().reads(was.getKey())
                  && was.getKey().data.life() == was.getValue().life());
      Set<Integer> after = world.etcd().taking();
      returnedInTime &=
          returnedHosts.stream().anyMatch(at -> at.data != null && after.contains(at.data.life()));
      served.removeIf(life -> before.contains(life) && !after.contains(life));
      after.stream()
          .filter(life -> !before.contains(life))
          .forEach(life -> acceptStarted(life, fault));
      unchanged = HostRecord.ofAll(world);
      old.noteFault();
    }
  }

  private void acceptStarted(int life, Step fault) {
    boolean restored = started || (attempt.kind != Attempt.Kind.ROLLBACK && isVerified());
    boolean outside = fault.hosts().stream().map(world::machine).anyMatch(this::isOutside);
    if (!sight.seesCluster(life) || Excuse.RETURN_AFTER_THE_START.when(restored && outside)) {
      returned.add(life);
      world.rivals.add(life);
    } else if (Excuse.RETURN_AFTER_THE_GATE.when(pastGate && (outside || isAtOwnFence(fault)))) {
      // No check can prevent the stop of the survivor now, but one must prevent the start.
      returnedInTime = true;
      world.machines().stream()
          .filter(at -> at != target && at.runs && at.data.life() == life)
          .forEach(returnedHosts::add);
      served.add(life);
      mayStop.add(life);
      world.rivals.add(life);
    } else {
      served.add(life);
    }
    boolean forced = Excuse.FORCED_MEANWHILE.when(fault.is("force"));
    if ((forced && pastGate)
        || (step.is("discard") && givenUp.contains(life))
        || Excuse.STARTED_BEFORE_ITS_WIPE.when(step.is("discard") && isEmptiedByPlan(life))) {
      world.rivals.add(life);
    }
    if (forced && attempt.changes > 0 && step.is("replace", "remove")) {
      // A person has split the cluster after the last check. The named member leaves either half.
      mayStop.addAll(served);
      world.rivals.addAll(served);
    }
    if (forced
        || Excuse.STARTED_BEFORE_ITS_WIPE.when(isEmptiedByPlan(life))
        || (world.rewinding && world.etcd().reads(target) && target.data.life() == life)) {
      mayStop.add(life);
    }
  }

  /**
   * The plan says of each named host that its etcd is stopped, also if it starts meanwhile. A
   * cluster with further hosts must be given up by name.
   */
  private boolean isEmptiedByPlan(int life) {
    List<Machine> hosts =
        world.machines().stream().filter(at -> at.data != null && at.data.life() == life).toList();
    return (step.is("add", "replace", "discard")
            && hosts.stream().allMatch(at -> step.hosts().contains(at.name())))
        || (step.is("add", "replace", "remove")
            && attempt.changes > 0
            && hosts.stream()
                .anyMatch(at -> step.hosts().contains(at.name()) && loss.isGivenUp(at)));
  }

  /** {@return whether another host starts between a restore's last look at it and its fence} */
  private boolean isAtOwnFence(Step fault) {
    return step.restores()
        && !fault.is("force")
        && fault.hosts().stream()
            .anyMatch(
                name -> !name.equals(target.name()) && beginning.equals("fence@host-" + name));
  }

  /** {@return whether a restore leaves this host without a fence, as lost or as no member} */
  private boolean isOutside(Machine at) {
    Data own = attempt.before.get(target).data();
    return step.restores()
        && (step.hosts("lost").contains(at.name())
            || !attempt.command.masters().contains(at)
            || (own != null
                && at.data != null
                && (own.agreed().removed().contains(at.data.member())
                    || (site.vouched.contains(at)
                        && own.agreed().member(at.data.member()).isEmpty()))));
  }

  /** Hears of each change as it begins, and of the fault that strikes just before it. */
  void beginChange(String id, Runnable strike) {
    pastGate |= id.startsWith("fence@") || id.startsWith("restore/stop@");
    old.beginChange(id);
    if (attempt.changes == 1 && step.is("discard")) {
      requireOtherSideKept();
    }
    beginning = id;
    strike.run();
    beginning = "";
    if (id.startsWith("restore/start@")) {
      started = true;
      // A fenced host runs beside nothing. LossOracle judges the writes that it has taken.
      returnedInTime &=
          returnedHosts.isEmpty() || !returnedHosts.stream().allMatch(at -> at.fenced);
    }
    if (!id.equals("backup")) {
      // The run has to verify this change, and then finds what a fault has broken.
      silenced.clear();
    }
  }

  /** A resume finishes what an accepted discard has begun. */
  private void requireOtherSideKept() {
    world.require(
        !step.hosts("keep").isEmpty()
            || attempt.kind == Attempt.Kind.RESUME
            || attempt.struck
            || step.hosts().stream()
                .map(world::machine)
                .noneMatch(
                    at -> world.etcd().reads(at) && !HostRecord.of(at).readableKeys().isEmpty()),
        "a discard gives up a serving cluster with writes, and keeps no other");
  }

  /** Another person's work is not this attempt's to stop, whatever its own plan has said. */
  void wake() {
    if (!started) {
      loss.wake();
    }
    if (!attempt.overtaken) {
      acceptPlan();
      if (Excuse.RETURN_AFTER_THE_GATE.when(returnedInTime)) {
        world.rivals.addAll(mayStop);
      }
      return;
    }
    served.clear();
    served.addAll(world.etcd().taking());
    served.removeAll(returned);
    mayStop.clear();
    world.machines().stream()
        .filter(at -> world.etcd().reads(at) && StorySite.isVoter(at))
        .forEach(at -> votersAtWake.put(at, HostRecord.of(at)));
  }

  void judge() {
    if (Excuse.OVERTAKEN.when(attempt.overtaken)) {
      votersAtWake.forEach((at, was) ->
          world.require(
              world.etcd().reads(at) && was.isStillOn(at),
              "the woken run has stopped a voter: " + at.name()));
      requireStillServing();
      return;
    }
    if (started && world.etcd().reads(target)) {
      world.require(!returnedInTime, "restored data has started beside returned members");
      old.requireNamesakeDown();
      if (!(servedAtFirst && attempt.before.get(target).isStillOn(target))) {
        old.requireLostHostsOff();
        loss.requireLaterWritesKept();
      }
    }
    old.judge();
    requireVotersKeepTheirNames();
    requireOtherFencesHold();
    requireStillServing();
    if (attempt.failure != null) {
      judgeFailure();
    } else if (attempt.isDone() && !attempt.followsOtherWork()) {
      judgeSuccess();
    }
  }

  private void requireVotersKeepTheirNames() {
    for (Machine at : world.machines()) {
      world.require(
          !world.etcd().reads(at)
              || returned.contains(at.data.life())
              || Excuse.CHOSEN_CLUSTER.when(
                  attempt.command.isChoice() && step.hosts("lost").contains(at.name()))
              || !records.containsValue(at.address())
              || world.zone.addresses().containsValue(at.address()),
          "the name of a serving member leads to another host: " + at.name());
    }
  }

  private void requireOtherFencesHold() {
    attempt.before.forEach((at, was) ->
        world.require(
            was.fence().isEmpty()
                || attempt.command.owns(was.fence())
                || at.fenced
                || !was.isStillOn(at),
            "old data is free of another run's fence: " + at.name()));
  }

  private void requireStillServing() {
    Set<Integer> taking = world.etcd().taking();
    taking.removeAll(returned);
    world.require(taking.size() <= Math.max(1, served.size()), "one more cluster takes writes");
    world.require(
        served.stream().allMatch(life -> taking.contains(life) || mayStop.contains(life)),
        "a cluster no longer serves");
  }

  private void judgeFailure() {
    world.require(
        !attempt.failure.next().isBlank(), "a failure has no advice: " + attempt.failure.code());
    if (attempt.changes == 0) {
      requireNothingChanged();
    }
    world.require(
        Excuse.FAULT_SINCE_THE_PLAN.when(
                !attempt.mustSucceed() || findsQuorumInUnreadData() || findsFirstWriteElsewhere())
            || Excuse.QUORUM_FIRST.when(awaitsCure())
            || Excuse.LATER_STEP.when(isRepetition())
            || Excuse.CLOSED_PEER_PORT.when(stallsAgain())
            || Excuse.DAMAGE_AFTER_THE_SWAP.when(startsDamagedData()),
        "the plan of %s has not foreseen %s in a %s: %s"
            .formatted(step.verb(), attempt.failure.code(), attempt.kind, attempt.failure.found()));
  }

  /**
   * An earlier attempt has made the first step's changes. The later steps plan when their turn
   * comes.
   */
  private boolean isRepetition() {
    return attempt.changes == 0
        && attempt.acceptedPlans().reduce((older, newer) -> newer).stream()
            .flatMap(plan -> plan.steps().stream())
            .allMatch(ahead -> ahead.plan() == null || ahead.plan().satisfied())
        && attempt.kind != Attempt.Kind.ROLLBACK;
  }

  /** The plan could not read the survivor's members, and the person has accepted the snapshot's. */
  private boolean findsQuorumInUnreadData() {
    return attempt.kind == Attempt.Kind.RESUME
        && attempt.changes == 0
        && attempt.failure.code() == Code.QUORUM_IS_THERE
        && attempt.first().hasMissedRead;
  }

  /** The person has given up a cluster that was empty, and a client has written to it since. */
  private boolean findsFirstWriteElsewhere() {
    return attempt.failure.code() == Code.LOST_MEMBER_ALIVE
        && attempt.before.entrySet().stream()
            .filter(was -> was.getValue().runs() && was.getValue().data() != null)
            .filter(was -> givenUp.contains(was.getValue().data().life()))
            .anyMatch(was ->
                was.getValue().readableKeys().isEmpty()
                    && !HostRecord.of(was.getKey()).readableKeys().isEmpty());
  }

  /** Once the data is replaced, a plan leaves the verdict on it to etcd's start. */
  private boolean startsDamagedData() {
    return attempt.kind == Attempt.Kind.RESUME
        && started
        && attempt.before.get(target).isStillOn(target)
        && target.cannotStart();
  }

  /** A limit in docs/growth.md: a resumed growth waits for a closed peer port. */
  private boolean stallsAgain() {
    return site.isPartitioned()
        && attempt.kind == Attempt.Kind.RESUME
        && attempt.failure.code() == Code.LEARNER_STALLED;
  }

  /**
   * Quorum comes first, so a host that is cut off or has its port taken is no reason to refuse. A
   * repeated restore has the same plan.
   */
  private boolean awaitsCure() {
    return (site.isHindered() || !attempt.displaced().isEmpty())
        && step.restores()
        && attempt.kind != Attempt.Kind.ROLLBACK
        && world.etcd().reads(target)
        && target.files.keySet().stream().anyMatch(path -> path.endsWith("/restore.json"));
  }

  /** A resumed or repeated run verifies its finished steps again, with a write and a record. */
  private void requireNothingChanged() {
    boolean verified =
        attempt.kind == Attempt.Kind.RESUME || (attempt.report != null && isRepetition());
    unchanged.forEach((at, was) ->
        world.require(
            verified
                ? HostRecord.of(at).withoutBookkeeping().equals(was.withoutBookkeeping())
                : HostRecord.of(at).withoutMarkers().equals(was.withoutMarkers()),
            "the refusal has changed a host: %s was %s, and is %s"
                .formatted(at.name(), was, HostRecord.of(at))));
    world.require(records.equals(world.zone.addresses()), "the refusal has changed DNS");
  }

  private void judgeSuccess() {
    GoalOracle goal = new GoalOracle(site, attempt, this::serving);
    if (attempt.kind == Attempt.Kind.ROLLBACK) {
      loss.judgeRollback();
      goal.judgeRollback();
      return;
    }
    if (step.is("discard")) {
      goal.judgeDiscard();
      return;
    }
    Optional<Data> result = workedOn();
    world.require(result.isPresent(), "no cluster serves after a success");
    result.ifPresent(loss::judge);
    result.ifPresent(goal::judge);
  }
}
