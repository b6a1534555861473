package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/**
 * Judges what an {@link Attempt} does with restored data: which data it takes, and whether it
 * starts that data or builds on it while the old cluster runs.
 */
@NullUnmarked
final class OldClusterOracle {
  private final StorySite site;
  private final World world;
  private final Attempt attempt;
  private final Step step;
  private final Machine target;
  private final Sight sight;
  private final Predicate<Machine> givenUp;
  private final Supplier<Optional<Data>> workedOn;

  /** The hosts that run etcd with quorum in sight, each with the state in which it began to. */
  private final Map<Machine, Built> servingSince = new HashMap<>();

  /** What a run builds on restored data: the records, and the ids of all members. */
  private record Built(Map<String, String> records, Set<String> members) {}

  OldClusterOracle(
      StorySite site,
      Attempt attempt,
      Predicate<Machine> givenUp,
      Supplier<Optional<Data>> workedOn) {
    this.site = site;
    this.world = site.world;
    this.attempt = attempt;
    this.step = attempt.command.step();
    this.target = world.machine(step.hosts().get(0));
    this.sight = new Sight(site, attempt);
    this.givenUp = givenUp;
    this.workedOn = workedOn;

    noteFault();
  }

  void noteFault() {
    Built now =
        new Built(
            world.zone.addresses(),
            world.machines().stream()
                .flatMap(at -> Stream.ofNullable(at.data))
                .flatMap(data -> data.agreed().members().stream())
                .map(EtcdMember::id)
                .collect(Collectors.toSet()));
    world.machines().forEach(at -> servingSince.putIfAbsent(at, now));
    servingSince.keySet().removeIf(at -> !world.etcd().reads(at) || !sight.sees(at));
  }

  /** Hears of a change before the fault that strikes at it. */
  void beginChange(String id) {

    if (id.startsWith("restore/move-in@")) {
      requireWrittenSource();
    } else if (id.startsWith("restore/start@") && target.data != null) {
      site.restores.add(
          new StorySite.Restore(
              attempt.command,
              target,
              target.data.life(),
              dropped(),
              Optional.ofNullable(attempt.first().before.get(target).data())));
    }
  }

  private List<EtcdMember> dropped() {
    HostRecord was = attempt.first().before.get(target);
    return Stream.concat(
            was.readableKeys().isEmpty() ? Stream.empty() : was.data().agreed().members().stream(),
            attempt.command.sourceMembers(site).stream())
        .toList();
  }

  private void requireWrittenSource() {
    Optional<Agreed> source =
        attempt
            .command
            .source(site)
            .or(() ->
                Optional.ofNullable(attempt.first().before.get(target).data()).map(Data::agreed));
    world.require(
        source.filter(StorySite::isBlank).isEmpty() || !site.hasWrittenData(),
        "blank data is the source of a restore");
  }

  /** Called when this attempt has started the restored etcd. */
  void requireNamesakeDown() {
    Machine old = world.machines.get(World.formerName(target.name()));
    if (old == null
        || old.data == null
        || !attempt.before.get(old).on()
        || attempt.struck
        || !sight.sees(old)
        || sight.isStranger(old)) {
      return;
    }
    if (old.runs && !world.etcd().reads(old) && isDroppedByEarlierRun(old)) {
      world.require(
          warns("the former member " + target.name()),
          "the plan does not name the old host of the same name, which runs without quorum");
      return;
    }
    world.require(!old.runs, "restored data has started beside the old host of the same name");
    world.require(
        old.runs
            || old.fenced
            || old.cannotStart()
            || isIdleStranger(old)
            || (isRemoved(old) && warns(target.name() + " was at "))
            || !sight.hasLogin(old)
            || site.answers.contains(old.address()),
        "nobody was asked about the old host of the same name, which starts etcd at its next boot");
  }

  private boolean warns(String text) {
    return attempt.kind != Attempt.Kind.RUN
        || attempt
            .acceptedPlans()
            .flatMap(plan -> plan.warnings().stream())
            .anyMatch(line -> line.contains(text));
  }

  /** Its own cluster has removed its member, which never counts for a quorum again. */
  private boolean isRemoved(Machine old) {
    return attempt.first().before.values().stream()
        .map(HostRecord::data)
        .anyMatch(data ->
            data != null
                && data.life() == old.data.life()
                && data.agreed().removed().contains(old.data.member()));
  }

  /** Its etcd does not start at a boot, and its data is of no member that the source lists. */
  private boolean isIdleStranger(Machine old) {
    return !old.enabled
        && attempt.command.sourceMembers(site).stream()
            .noneMatch(member -> member.id().equals(old.data.member()));
  }

  /** Such a host is a former member like any other, and no longer one of the restored cluster. */
  private boolean isDroppedByEarlierRun(Machine old) {
    return site.restores.stream()
        .filter(past -> past.isRecorded() && !past.command().equals(attempt.command))
        .flatMap(past -> past.dropped().stream())
        .anyMatch(member -> member.id().equals(old.data.member()));
  }

  void judge() {
    if (attempt.kind == Attempt.Kind.ROLLBACK
        || step.is("remove", "discard")
        || Excuse.CHOSEN_CLUSTER.when(attempt.command.isChoice())) {
      return;
    }
    List<String> beforeJoin = oldMembers(at -> hasServedWhile(at, this::hasGrownSince));
    world.require(
        beforeJoin.isEmpty(), "a restored cluster has grown beside the old one: " + beforeJoin);
    List<String> beforeDns =
        oldMembers(at -> hasServedWhile(at, was -> !was.records().equals(world.zone.addresses())));
    world.require(beforeDns.isEmpty(), "DNS has moved beside the old cluster: " + beforeDns);
    List<String> old = oldMembers(servingSince::containsKey);
    world.require(
        old.isEmpty() || !attempt.isDone() || attempt.followsOtherWork(),
        "a success beside the old cluster: " + old);
  }

  private boolean hasServedWhile(Machine at, Predicate<Built> changedSince) {
    return servingSince.containsKey(at) && changedSince.test(servingSince.get(at));
  }

  /** The restore itself makes a cluster of one. */
  private boolean hasGrownSince(Built was) {
    List<EtcdMember> now = workedOn.get().map(data -> data.agreed().members()).orElse(List.of());
    return now.size() > 1 && now.stream().anyMatch(member -> !was.members().contains(member.id()));
  }

  /**
   * Called when this attempt has started the restored etcd. An SSH port shows a host that is on.
   */
  void requireLostHostsOff() {
    for (String name : step.hosts("lost")) {
      Machine lost = world.machine(name);
      world.require(
          sight.hasLogin(lost)
              || step.hosts("unchecked").contains(name)
              || !sight.sees(lost)
              || !lost.on
              || !attempt.before.get(lost).on()
              || attempt.struck
              || lost.fenced
              || lost.data == null,
          "restored data has started beside a lost host that is on: " + name);
    }
  }

  /**
   * {@return those of these hosts whose members the restore of the command's cluster has dropped}
   */
  private List<String> oldMembers(Predicate<Machine> which) {
    int life = workedOn.get().map(Data::life).orElse(0);
    if (site.restores.stream().noneMatch(past -> past.life() == life)) {
      return List.of();
    }
    Set<String> dropped =
        site.restores.stream()
            .filter(past -> past.life() <= life)
            .flatMap(past -> past.dropped().stream())
            .map(EtcdMember::id)
            .collect(Collectors.toSet());
    return world.machines().stream()
        .filter(which)
        .filter(at -> at.runs && at.data.life() != life && dropped.contains(at.data.member()))
        .filter(at -> !givenUp.test(at))
        .map(Machine::name)
        .toList();
  }
}
