package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.EtcdMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** Judges whether a command that reports success has reached its goal, and leaves true tasks. */
@NullUnmarked
final class GoalOracle {
  private static final String UNFENCED = "Stop etcd and the API server on %s for good";
  private static final String LEFT_OUT = "When %s answers again, repeat this rollback";
  private static final String LEFT_STOPPED = "Let %s join again;";
  private static final String DEAD = "Let %s join again, or add a new master";
  private static final String WATCHERS = "Restart the programs that watch this etcd.";
  private static final String SITE_FILE = "Correct 'masters' in your site file";
  private static final Pattern GONE =
      Pattern.compile(
          "Add new masters in place of (.*), such as |Keep the old hosts of (.*?) off ");

  private static final Pattern PEER_URL =
      Pattern.compile(
          "(Open the peer port|Correct the DNS record): the peer URL http://(?<host>[^:]+):.* from (host-)?(?<from>\\w+)\\.");

  private final StorySite site;
  private final World world;
  private final Attempt attempt;
  private final Step step;
  private final Machine target;
  private final List<String> tasks;
  private final Function<Machine, Optional<Data>> serving;

  /** The hosts before the run's first attempt. */
  private final Map<Machine, HostRecord> before;

  GoalOracle(StorySite site, Attempt attempt, Function<Machine, Optional<Data>> serving) {
    this.site = site;
    this.serving = serving;

    this.world = site.world;
    this.attempt = attempt;
    this.step = attempt.command.step();
    this.target = world.machine(step.hosts().get(0));
    this.tasks = attempt.report.remaining();
    this.before = attempt.first().before;
  }

  void judge(Data now) {
    requirePlaces(now);
    for (String name : step.hosts()) {
      Machine at = world.machine(name);
      if (step.is("remove")) {
        world.require(
            !at.on
                || !attempt.before.get(at).on()
                || (at.fenced && !at.runs)
                || hasTask(UNFENCED, at)
                || Excuse.OUTSIDE_THE_SCOPE.when(isLeftAlone(at, now)),
            "the removed member can start again");
      } else if (step.is("replace")) {
        world.require(
            hasTask(DEAD, at) || !attempt.firstCall().before.get(at).isStillOn(at),
            "the member is still the old one");
      }
    }
    if (step.is("rewind", "restore")) {
      requireKeysOfSnapshot(now);
    }
    tasks.forEach(task -> world.require(isTrue(task, now), "a task is not true: " + task));
    world.require(
        !outdatesSiteFile() || tasks.stream().anyMatch(task -> task.startsWith(SITE_FILE)),
        "no task says that the site file is outdated");
  }

  /** The named hosts are stopped with their data aside, and all others keep theirs. */
  void judgeDiscard() {
    world.require(tasks.isEmpty(), "a task of a discard is not true: " + tasks);
    for (Machine at : attempt.command.masters()) {
      if (Excuse.FAULT_SINCE_THE_PLAN.when(
          attempt.hasSuffered(at, "on", "boot", "start", "wipe", "force"))) {
        continue;
      }
      HostRecord was = attempt.before.get(at);
      if (step.hosts().contains(at.name())) {
        world.require(!at.runs, "the discarded member runs: " + at.name());
        world.require(
            was.data() == null || at.data != null || !was.kept().containsAll(at.kept.keySet()),
            "the discarded data is gone: " + at.name());
      } else {
        world.require(
            was.data() == null || was.isStillOn(at),
            "a discard has moved other data: " + at.name());
      }
    }
  }

  /**
   * Its member has never been one of this cluster, and the plan says that it leaves the host alone.
   */
  private boolean isLeftAlone(Machine at, Data now) {
    return at.data != null
        && !at.data.cluster().equals(now.cluster())
        && site.restores.stream()
            .flatMap(past -> past.dropped().stream())
            .noneMatch(member -> member.id().equals(at.data.member()))
        && attempt
            .acceptedPlans()
            .flatMap(plan -> plan.warnings().stream())
            .anyMatch(
                line -> line.contains("leaves %s (%s) alone".formatted(at.name(), at.address())));
  }

  private boolean outdatesSiteFile() {
    return step.is("remove") || !step.hosts("new").isEmpty();
  }

  private void requirePlaces(Data now) {
    List<String> leaving = step.is("remove") ? step.hosts() : step.hosts("lost");
    List<String> named =
        step.restores() && !attempt.command.isSingleCall()
            ? attempt.command.masters().stream().map(Machine::name).toList()
            : step.hosts();
    Stream.concat(named.stream(), step.hosts("new").stream())
        .map(world::machine)
        .forEach(at ->
            world.require(
                (leaving.contains(at.name())
                        || step.hosts("former").contains(at.name())
                        || (step.restores() && isLeftOut(at)))
                    ? !isListed(at, now)
                    : votes(at, now) || hasTask(DEAD, at),
                "after %s, a host does not have its place: %s".formatted(step.verb(), at.name())));
  }

  /** Clients may have written since an earlier attempt or run has restored it. */
  private void requireKeysOfSnapshot(Data now) {
    Set<String> keys = HostRecord.clientKeys(now.agreed());
    Set<String> saved = HostRecord.clientKeys(site.contentOf(attempt.command.snapshot()));
    boolean doneByEarlierRun =
        step.is("restore")
            && before.get(target).isStillOn(target)
            && !before.get(target).kept().isEmpty();
    keys.retainAll(doneByEarlierRun ? saved : attempt.first().writtenBefore);
    world.require(keys.equals(saved), "the keys are not the snapshot's");
  }

  /** {@return whether this is the task about safety snapshots, and its command would work} */
  private static boolean deletesPlainSnapshots(String task) {
    return task.startsWith("Delete the safety snapshots")
        && Stream.of(task.substring(task.indexOf(": rm ") + 5).split(" ", -1))
            .allMatch(file -> Files.isRegularFile(Path.of(file)));
  }

  /** A kind of task that is not known here is false, so that no new one is passed over. */
  private boolean isTrue(String task, Data now) {
    if (deletesPlainSnapshots(task)) {
      return true;
    }
    if (task.startsWith("Add new masters in place of the snapshot's other members")) {
      return now.agreed().members().size() == 1 && step.hosts("former").size() > 1;
    }
    Matcher gone = GONE.matcher(task);
    if (gone.lookingAt()) {
      Set<String> names = Set.of(gone.group(gone.group(1) == null ? 2 : 1).split(", | and ", -1));
      return gone.group(1) == null
          ? areLostMembers(namesToKeepOff())
          : names.equals(Set.copyOf(step.hosts("lost"))) && step.hosts("new").isEmpty();
    }
    if (subject(DEAD, task).isPresent()) {
      return !world.isReached(subject(DEAD, task).get()) || attempt.struck;
    }
    if (task.startsWith("Stop these members of the old cluster")) {
      return attempt.struck
          || world.machines().stream().anyMatch(at -> at.runs && at.data.life() != now.life());
    }
    if (task.startsWith("Check the address and the zone")) {
      return world.zone.addresses().values().stream()
          .noneMatch(address -> task.matches(".* " + Pattern.quote(address) + "[ .].*"));
    }
    Matcher peer = PEER_URL.matcher(task);
    if (peer.lookingAt()) {
      Optional<Machine> there = world.at(peer.group("host"));
      return task.startsWith("Open")
          ? there.filter(at -> !world.connected(world.machine(peer.group("from")), at)).isPresent()
          : there.isEmpty();
    }
    if (task.startsWith("Add a third voter.")) {
      return now.agreed().voters().size() == 2;
    }
    if (task.startsWith(SITE_FILE)) {
      return outdatesSiteFile();
    }
    if (task.startsWith("Check that each member reaches the peer ports")) {
      return world.failingReads.hasFailed();
    }
    if (task.startsWith("Keep the snapshot from before the rewind")) {
      return step.is("rewind") && Files.exists(Path.of(task.substring(task.lastIndexOf(": ") + 2)));
    }
    if (task.startsWith("Keep the members' old data too.")) {
      return step.is("rewind")
          && attempt.command.masters().stream()
              .allMatch(at ->
                  !votes(at, now)
                      || before.get(at).data() == null
                      || Excuse.FAULT_SINCE_THE_PLAN.when(attempt.first().hasSuffered(at, "wipe"))
                      || !before.get(at).kept().containsAll(at.kept.keySet()));
    }
    return (step.is("own") && task.equals(WATCHERS))
        || subject(UNFENCED, task)
            .filter(at -> step.is("remove") && step.hosts().contains(at.name()))
            .filter(at ->
                !at.fenced || Excuse.FAULT_SINCE_THE_PLAN.when(world.failingReads.hasFailed()))
            .isPresent();
  }

  /** A resume adds a second task if a further host has gone off meanwhile. */
  private Set<String> namesToKeepOff() {
    return tasks.stream()
        .map(GONE::matcher)
        .filter(Matcher::lookingAt)
        .flatMap(gone -> Stream.ofNullable(gone.group(2)))
        .flatMap(names -> Stream.of(names.split(", | and ", -1)))
        .collect(Collectors.toSet());
  }

  /**
   * A host that is fenced, or had left the cluster before, need not be named. A member that never
   * ran has only an id.
   */
  private boolean areLostMembers(Set<String> names) {
    Set<String> lost = new HashSet<>(step.hosts("lost"));
    lost.addAll(step.hosts("former"));
    // A task to wipe such a host would mean the neighbour. One that is off cannot be seen.
    lost.removeIf(
        name -> !names.contains(name) && world.neighbour.hasAddressOf(world.machine(name)));
    List<Data> all =
        before.values().stream().map(HostRecord::data).filter(Objects::nonNull).toList();
    // The snapshot can list a member that has never started, and so has only an id.
    Set<String> named =
        all.stream()
            .flatMap(data -> data.agreed().members().stream())
            .filter(EtcdMember::started)
            .map(EtcdMember::id)
            .collect(Collectors.toSet());
    return names.stream()
            .allMatch(name ->
                lost.contains(name) || (name.matches("\\p{XDigit}{2,}") && !named.contains(name)))
        && lost.stream()
            .filter(name -> !world.machine(name).fenced)
            .filter(name -> !all.isEmpty() || lost.containsAll(names))
            .filter(name ->
                all.stream()
                    .allMatch(data ->
                        data.agreed().members().stream()
                            .anyMatch(member -> member.name().equals(name))))
            .allMatch(names::contains);
  }

  /** The survivor has its old data, and no host keeps the run's fence or lock without a task. */
  void judgeRollback() {
    HostRecord was = before.get(target);
    world.require(
        attempt.first().hasLostData(target)
            || (attempt.wasDiscarded(target) && target.data == null)
            || attempt.wasOvertaken()
            || (was.data() == null ? target.data == null : was.isStillOn(target)),
        "the rollback has not put the old data back");
    for (Machine at : attempt.command.masters()) {
      if (at.on && attempt.before.get(at).on() && !hasTask(LEFT_OUT, at)) {
        world.require(
            !at.fenced
                || !attempt.command.owns(at.fencedBy)
                || hasTask(LEFT_STOPPED, at)
                || attempt.followsRollbackWithTask(LEFT_STOPPED.formatted(at.name())),
            "the rollback has left its run's fence: " + at.name());
        world.require(
            !attempt.command.locks(at), "the rollback has left its run's lock: " + at.name());
      }
    }
    tasks.forEach(task ->
        world.require(
            task.equals(WATCHERS)
                || deletesPlainSnapshots(task)
                || (task.startsWith("The run has also begun to change AWS")
                    && site.hasBegunDnsChange)
                || (task.startsWith("Restart the API servers") && mayBeKubernetes())
                || subject(LEFT_OUT, task)
                    .filter(at ->
                        !at.on || !attempt.before.get(at).on() || world.failingReads.hasFailed())
                    .isPresent()
                || subject(LEFT_STOPPED, task).filter(at -> !at.runs).isPresent(),
            "a task of a rollback is not true: " + task));
  }

  /** Only the restored database tells that it is not. */
  private boolean mayBeKubernetes() {
    return attempt.series().stream()
        .anyMatch(one -> one.hasMissedRead || one.before.get(target).readableKeys().isEmpty());
  }

  private boolean hasTask(String start, Machine at) {
    return tasks.stream().anyMatch(task -> task.startsWith(start.formatted(at.name())));
  }

  private Optional<Machine> subject(String start, String task) {
    return world.machines().stream()
        .filter(at -> task.startsWith(start.formatted(at.name())))
        .findFirst();
  }

  private boolean isListed(Machine at, Data now) {
    return now.agreed().members().stream()
        .anyMatch(member -> world.at(member.peerUrls().get(0).getHost()).equals(Optional.of(at)));
  }

  private boolean votes(Machine at, Data now) {
    return serving
        .apply(at)
        .filter(data -> data.life() == now.life())
        .flatMap(data -> now.agreed().member(data.member()))
        .filter(EtcdMember::votes)
        .isPresent();
  }

  /**
   * A host that has lost its name, or that an earlier command has fenced, stays out, if the
   * accepted plan calls it a former master.
   */
  private boolean isLeftOut(Machine at) {
    return (at.fenced || !site.hasRecord(at))
        && attempt
            .acceptedPlans()
            .flatMap(plan -> plan.steps().stream())
            .flatMap(ahead -> Stream.ofNullable(ahead.plan()))
            .flatMap(plan -> plan.warnings().stream())
            .anyMatch(warning ->
                warning.matches("(?s).*leaves out the former (.*, )?" + at.name() + " \\(.*"));
  }
}
