package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.HostCommand;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.site.ClusterDiagnoser;
import io.clusterrecovery.site.Diagnosis;
import io.clusterrecovery.site.Remedy;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullUnmarked;

/**
 * The operator of a {@link Story} who does only what a screen says. Hosts that are off stay off.
 */
@NullUnmarked
final class ScreenFollower {
  private static final int MOST_ROUNDS = 8;
  private static final Pattern UNLISTED =
      Pattern.compile("Before you begin, stop etcd on (.*?), which the data");
  private static final Pattern HOST_IS_ON = Pattern.compile("host of the lost member (\\w) is on");
  private static final Pattern OPEN_PORT =
      Pattern.compile(": (?:an SSH port is open|etcd answers) at ([^;)]+)");
  private static final Pattern KEEP = Pattern.compile("--keep-cluster-of (\\w)");
  private static final Pattern QUESTION = Pattern.compile("ownHost\\(\"([^\"]+)\"");
  private static final Pattern NAMESAKE =
      Pattern.compile("To keep that host, switch off ([\\d.]+),");
  private static final Pattern OTHER_START =
      Pattern.compile("'recover diagnose (\\w)', which finds the members");
  private static final Pattern OLD_CLUSTER =
      Pattern.compile("for good on (.*?)\\. (To keep|Until)");
  private static final Pattern WRONG_RECORD =
      Pattern.compile("Mend this first, or the plan refuses: On (\\w), the name ");
  private static final Pattern IN_USE =
      Pattern.compile("or the plan refuses[^:]*: (\\w) is in use");
  private static final Map<Advice.Action, String> VERBS =
      Map.of(
          Advice.Action.ADD,
          "add",
          Advice.Action.REPLACE,
          "replace",
          Advice.Action.DISCARD,
          "discard",
          Advice.Action.REMOVE,
          "remove",
          Advice.Action.RESTORE_OWN_DATA,
          "own",
          Advice.Action.RESTORE_DATABASE_COPY,
          "copy",
          Advice.Action.RESTORE_SNAPSHOT,
          "restore");

  private final StoryPlayer player;
  private final StorySite site;
  private final World world;
  private final Step step;

  ScreenFollower(StoryPlayer player, Step step) {
    this.player = player;
    this.site = player.site;
    this.world = site.world;
    this.step = step;
  }

  /**
   * The faults have ended. With the sound data of one voter, the screens must lead to one cluster.
   */
  void finish() {
    world.failingReads.end();
    site.listOnly(List.of());
    site.strike(new Step("heal"));
    String last = "";
    for (int round = 0;
        world.violations().isEmpty() && hasSoundVoter() && !servesAsOne();
        round++) {
      if (round == MOST_ROUNDS) {
        world.violated("the screens lead to no serving cluster: " + last);
      } else {
        last = follow().map(Advice::text).orElse("there is no advice");
      }
    }
  }

  private boolean servesAsOne() {
    return countClusters() == 1 && countClusters(at -> !site.isSuperseded(at)) == 1;
  }

  private long countClusters() {
    return countClusters(at -> true);
  }

  private long countClusters(Predicate<Machine> among) {
    return world.machines().stream()
        .filter(among)
        .filter(at -> world.etcd().reads(at) && !isHidden(at))
        .map(at -> at.data.life())
        .distinct()
        .count();
  }

  /** A replaced host is in no site file, so only the record of a restore leads to it. */
  private boolean isHidden(Machine old) {
    List<Machine> knowing =
        site.restores.stream()
            .filter(past ->
                past.isRecorded()
                    && site.masters.contains(past.survivor())
                    && world.isReached(past.survivor()))
            .filter(
                past -> past.dropped().stream().anyMatch(one -> one.id().equals(old.data.member())))
            .map(StorySite.Restore::survivor)
            .toList();
    return site.isSuperseded(old)
        && (Excuse.UNKNOWN_HOST.when(knowing.isEmpty())
            || Excuse.OUT_OF_REACH.when(
                !world.routed && knowing.stream().noneMatch(from -> world.connected(from, old))));
  }

  private boolean hasSoundVoter() {
    return site.masters.stream().anyMatch(at -> StorySite.dataAside(at).isPresent())
        || site.masters.stream()
            .anyMatch(at ->
                at.on
                    && StorySite.isVoter(at)
                    && !StorySite.isBlank(at.data.agreed())
                    && at.condition == MemberHealth.Data.SOUND
                    && !isGivenUp(at));
  }

  /**
   * A member is no voter if its own cluster has removed it. It is none either once a later cluster
   * has begun to grow on another host.
   */
  private boolean isGivenUp(Machine at) {
    return site.masters.stream()
        .filter(other -> other.data != null)
        .anyMatch(other ->
            other.data.life() == at.data.life()
                ? other.data.agreed().removed().contains(at.data.member())
                : other.on
                    && other.data.life() > at.data.life()
                    && !StorySite.isVoter(other)
                    && isDroppedBy(other.data, at));
  }

  private boolean isDroppedBy(Data later, Machine at) {
    return later.agreed().removed().contains(at.data.member())
        || site.restores.stream()
            .filter(past -> past.life() == later.life())
            .flatMap(past -> past.dropped().stream())
            .anyMatch(member -> member.id().equals(at.data.member()));
  }

  Diagnosis diagnose() {
    return diagnose(MOST_ROUNDS);
  }

  private Diagnosis diagnose(int rounds) {
    ClusterDiagnoser diagnoser =
        ClusterDiagnoser.on(site.describe(site.masters))
            .snapshot(site.snapshot)
            .lost(
                site.masters.stream()
                    .filter(at -> !at.on)
                    .map(Machine::name)
                    .toArray(String[]::new))
            .build();
    Diagnosis found;
    try {
      found = world.failingReads.record(() -> world.scheduler().runAtOnce(diagnoser::diagnose));
    } catch (RefusedException e) {
      if (!leaveOutOwnHost(e)) {
        throw e;
      }
      return diagnose(rounds);
    }
    world.tell(found.toString());
    site.screens.show("diagnose", found);
    if (site.takeBackNamesake(found)) {
      world.require(rounds > 0, "the screens lead in a circle between two hosts of one name");
      return rounds > 0 ? diagnose(rounds - 1) : found;
    }
    world.neighbour.judge(found);
    found.advice().forEach(this::requireWrittenSource);
    if (found.isHealthy()
        && !(countClusters(at -> !Excuse.UNKNOWN_HOST.when(!site.isKnown(at))) == 1
            && site.masters.stream()
                .filter(at -> !player.hasRemoved(at))
                .allMatch(world.etcd()::reads))) {
      world.violated("a broken cluster is called healthy");
    }
    return found;
  }

  /** {@return whether a refusal says to stop naming a host that is off, which was then done} */
  private boolean leaveOutOwnHost(RefusedException refused) {
    world.tell("refused: " + refused.getMessage());
    return refused.next().contains("If that host is off for good, leave the option out")
        && QUESTION
            .matcher(refused.found())
            .results()
            .map(named -> named.group(1))
            .filter(address -> world.at(address).filter(at -> !at.on).isPresent())
            .anyMatch(site.answers::remove);
  }

  private void requireWrittenSource(Advice advice) {
    if (advice.action() == Advice.Action.RESTORE_OWN_DATA
        || advice.action() == Advice.Action.RESTORE_DATABASE_COPY) {
      Data data = world.machine(advice.hosts().get(0)).data;
      world.require(
          data == null || !StorySite.isBlank(data.agreed()) || !site.hasWrittenData(),
          "the advice restores blank data");
    }
  }

  static boolean canObey(Attempt attempt) {
    return attempt.failure != null
        && (attempt.failure.code() == Code.LOST_MEMBER_ALIVE
            || attempt.failure.next().contains("switch off its other hosts")
            || attempt.failure.next().contains("To go on here, switch it off")
            || HOST_IS_ON.matcher(attempt.failure.getMessage()).find()
            || QUESTION.matcher(attempt.failure.getMessage()).find());
  }

  /**
   * Answers a refusal's question truly, or switches off the old hosts that it truly names as
   * running.
   *
   * @return whether there was anything to do
   */
  boolean obey(Attempt refused) {
    if (!canObey(refused)) {
      return false;
    }
    String text = refused.failure.getMessage();
    if (giveUpNamesake(text)) {
      return true;
    }
    Matcher question = QUESTION.matcher(text);
    if (question.find()) {
      return site.answers.add(question.group(1));
    }
    String on =
        HOST_IS_ON
            .matcher(text)
            .results()
            .map(found -> found.group(1))
            .collect(Collectors.joining());
    String running = on.isEmpty() ? namedIn(refused.failure.found()) : on;
    if (!running.isEmpty()) {
      switchOff(running);
    }
    return !running.isEmpty();
  }

  /** {@return the old hosts that run, and that a text names} */
  private String namedIn(String text) {
    return world.machines().stream()
        .filter(at -> at.runs && (site.vouched.contains(at) || site.isSuperseded(at)))
        .filter(at ->
            Pattern.compile(
                    "\\b(%s|%s|%s)\\b".formatted(at.memberName(), at.address(), at.peerUrl()))
                .matcher(text)
                .find())
        .map(Machine::name)
        .collect(Collectors.joining());
  }

  /** {@return whether a text asks to choose between two hosts of one name, which was then done} */
  private boolean giveUpNamesake(String text) {
    Optional<Machine> other =
        NAMESAKE.matcher(text).results().findFirst().flatMap(found -> world.at(found.group(1)));
    other.map(Machine::name).ifPresent(this::switchOff);
    return other.isPresent();
  }

  /** The person then no longer names these hosts as their own. */
  private void switchOff(String hosts) {
    world.tell("the person switches off " + hosts);
    Step off = new Step("off " + hosts);
    site.strike(off);
    off.hosts().forEach(name -> site.answers.remove(world.machine(name).address()));
  }

  /** {@return the first advice that needs no further host, which was followed} */
  Optional<Advice> follow() {
    Diagnosis found = diagnose();
    for (Advice advice : found.advice()) {
      if (advice.needs() != Advice.Need.HOST && tries(found, advice)) {
        return Optional.of(advice);
      }
    }
    return Optional.empty();
  }

  /**
   * {@return false if it is not possible to end a run, or to get an old address back} The screen
   * then has another advice.
   */
  private boolean tries(Diagnosis found, Advice advice) {
    if (advice.text().contains("the old address again")) {
      return false;
    }

    List<TypedCommand> runs = List.copyOf(player.runs);
    return switch (advice.action()) {
      case RESUME -> {
        Machine locked = world.machine(advice.hosts().get(0));
        yield runs.stream().filter(run -> run.locks(locked)).anyMatch(this::resumeOrRollBack);
      }
      case ROLL_BACK -> {
        Step typed = new Step(step.text().replaceFirst("\\w+", "rollback by=carol"));
        yield runs.stream()
            .filter(run -> run.owns(advice.commands().get(0).words().get(2)))
            .map(run -> player.attempt(run, Attempt.Kind.ROLLBACK, typed))
            .anyMatch(one -> one.struck || one.hasMissedRead || one.changes > 0);
      }
      default -> {
        follow(found, advice);
        yield true;
      }
    };
  }

  private void follow(Diagnosis found, Advice advice) {
    switch (advice.action()) {
      case WAIT -> world.scheduler().pass(Outage.SETTLING);
      case START -> start(advice.hosts());

      case ABANDON -> player.abandon(advice.commands().get(0).words().get(2));
      case CURE -> cure(advice);
      default -> type(found, advice);
    }
  }

  private void start(List<String> hosts) {
    long before = countClusters();
    hosts.forEach(name -> world.machine(name).blocked = false);
    site.strike(new Step("start " + String.join("", hosts)));
    if (countClusters() > Math.max(1, before)) {
      world.violated("the advice starts a second cluster");
    }
  }

  /** {@return whether one of the two has ended well, with a change} */
  private boolean resumeOrRollBack(TypedCommand run) {
    return !site.orphans.contains(run)
        && (helps(run, Attempt.Kind.RESUME)
            || (run.step().restores() && helps(run, Attempt.Kind.ROLLBACK))
            || obeyResume(run));
  }

  /** If nothing else helps, the person does what the refusal of the resume says. */
  private boolean obeyResume(TypedCommand run) {
    return player.attempts.stream()
        .filter(one -> one.command.equals(run) && one.kind == Attempt.Kind.RESUME)
        .reduce((earlier, later) -> later)
        .filter(this::obey)
        .isPresent();
  }

  private boolean helps(TypedCommand run, Attempt.Kind kind) {
    Attempt attempt = player.attempt(run, kind, step);
    return attempt.struck || (attempt.isDone() && attempt.changes > 0);
  }

  private void cure(Advice advice) {
    if (advice.text().contains("Correct the stored peer URL")) {
      advice.commands().forEach(this::updateMember);
      return;
    }
    if (advice.text().contains("Let the name in the peer URL lead to that host again")) {
      site.returnNames(advice.hosts().stream().map(world::machine).toList());
      return;
    }
    if (giveUpNamesake(advice.text())) {
      return;
    }
    Matcher old = OLD_CLUSTER.matcher(advice.text());
    if (old.find()) {
      switchOff(namedIn(old.group(1)));
      return;
    }
    if (advice.text().contains("ownHost(")) {
      site.answers.add(advice.text().split("\"", -1)[1]);
      return;
    }
    if (advice.text().matches("Otherwise stop etcd there.* the data to restore.*")) {
      site.strike(new Step("stop " + String.join("", advice.hosts())));
      return;
    }
    Matcher from = OTHER_START.matcher(advice.text());
    if (from.find()) {
      site.describeMembersOf(world.machine(from.group(1)));
      if (advice.text().contains("let the old URL lead to that host again")) {
        site.restoreUrlOfUnstarted(world.machine(from.group(1)));
      }
      return;
    }
    if (advice.text().contains("out of the site file")) {
      site.masters.removeIf(at ->
          advice
              .text()
              .matches(".* take [^.]*\\b%s\\b[^.]* out of the site file.*".formatted(at.name())));
      return;
    }
    if (!advice.text().contains("Resume that run")) {
      site.strike(new Step("heal"));
      return;
    }
    Machine fenced = world.machine(advice.hosts().get(0));
    TypedCommand run =
        player.runs.stream().filter(one -> one.owns(fenced.fencedBy)).findFirst().orElseThrow();
    if (!resumeOrRollBack(run)
        && advice.text().contains("the plan says how to lift")
        && isClusterLost(run)) {
      Step restore = new Step("own %s lost=%s".formatted(fenced.name(), site.names(at -> !at.on)));
      liftFence(
          player.attempt(
              TypedCommand.of(restore, site, Optional.empty()), Attempt.Kind.RUN, restore));
    }
  }

  /** Runs a printed {@code etcdctl member update ID --peer-urls=URL}. */
  private void updateMember(HostCommand command) {
    List<String> words = command.words();
    URI url = URI.create(words.getLast().replace("--peer-urls=", ""));
    ModelClient client = new ModelClient(world, world.machine(command.host()).clientUrl());
    world
        .scheduler()
        .runAtOnce(() -> {
          client.update(words.get(words.size() - 2), List.of(url));
          return true;
        });
    world.scheduler().pass(Outage.SETTLING);
  }

  /** While the survivor of a restore is sound, a resume or a rollback has to help. */
  private boolean isClusterLost(TypedCommand run) {
    Machine survivor = world.machine(run.step().hosts().get(0));
    return !run.step().restores()
        || !survivor.on
        || survivor.data == null
        || survivor.cannotStart()
        || (survivor.fenced && site.orphans.contains(run))
        || RunHistory.read(run.journal()).state() == RunHistory.State.FINISHED;
  }

  /** {@return whether the refusal says how to lift the survivor's fence, which was then done} */
  private boolean liftFence(Attempt refused) {
    boolean told = refused.failure != null && refused.failure.getMessage().contains("liftFence");
    world.machine(refused.command.step().hosts().get(0)).fenced &= !told;
    if (told) {
      world.scheduler().pass(Outage.SETTLING);
      world.etcd().settle();
    }
    return told;
  }

  private void type(Diagnosis found, Advice advice) {
    boolean needsFile = advice.needs() == Advice.Need.SNAPSHOT;
    if (needsFile && !advice.text().contains("the newest backup")) {
      return;
    }
    Matcher inUse = IN_USE.matcher(advice.text());
    if (inUse.find()) {
      // The person checks that the host is theirs, moves its data aside, and diagnoses again.
      site.strike(new Step("stop " + inUse.group(1)));
      site.strike(new Step("wipe " + inUse.group(1)));
      return;
    }
    mendFirst(advice);
    Step typed =
        new Step(
            "%s %s lost=%s former=%s from=%s chosen=%s keep=%s"
                .formatted(
                    VERBS.get(advice.action()),
                    String.join("", advice.hosts()),
                    String.join("", advice.lost()),
                    String.join("", advice.former()),
                    needsFile ? "backup" : "",
                    advice.needs() == Advice.Need.CHOICE ? "yes" : "",
                    found.commands(advice).stream()
                        .flatMap(line -> KEEP.matcher(line).results())
                        .map(option -> option.group(1))
                        .findFirst()
                        .orElse("")));
    Optional<Supplier<Remedy>> remedy =
        needsFile
            ? Optional.empty()
            : Optional.of(() -> found.remedy(advice, advice.needs()).orElseThrow());
    Set<String> newest = newestKeys(world.machine(advice.hosts().get(0)));
    if (needsFile && site.vouched.contains(world.machine(advice.hosts().get(0)))) {
      // An earlier restore has given this host's writes up, and the backup can be of that restore.
      newest.clear();
    }
    if (namesLossByForce(advice)) {
      newest.clear();
    }
    StorySite.dataAside(world.machine(advice.hosts().get(0)))
        .ifPresent(aside -> newest.addAll(HostRecord.clientKeys(aside.agreed())));
    Attempt attempt = player.attempt(TypedCommand.of(typed, site, remedy), Attempt.Kind.RUN, step);
    if (advice.text().contains("how to lift the fence") && liftFence(attempt)) {
      return;
    }
    if (Excuse.FAULT_SINCE_THE_PLAN.when(attempt.struck || world.failingReads.hasFailed())
        || Excuse.QUORUM_FIRST.when(site.isHindered())
        || (world.machines().stream().anyMatch(at -> at.runs && isHidden(at)) && obey(attempt))) {
      return;
    }
    if (attempt.failure != null && attempt.changes == 0) {
      world.violated(
          "the advised %s is refused with %s: %s"
              .formatted(typed.verb(), attempt.failure.code(), attempt.failure.found()));
    } else if (attempt.isDone()
        && typed.restores()
        && !world
            .machine(advice.hosts().get(0))
            .data
            .agreed()
            .keys()
            .keySet()
            .containsAll(newest)) {
      world.violated("the advice loses writes that another restore would keep");
    }
  }

  /**
   * Meets the conditions that an advice names: a stopped etcd, a DNS record, a host that is off.
   */
  private void mendFirst(Advice advice) {
    OPEN_PORT
        .matcher(advice.text())
        .results()
        .forEach(found -> switchOff(world.at(found.group(1)).orElseThrow().name()));
    UNLISTED
        .matcher(advice.text())
        .results()
        .forEach(
            hosts -> site.strike(new Step("stop " + hosts.group(1).replaceAll(", | and ", ""))));
    WRONG_RECORD
        .matcher(advice.text())
        .results()
        .forEach(found -> site.returnNames(List.of(world.machine(found.group(1)))));
  }

  /**
   * {@return whether the advice truly says that a forced cluster has dropped its host} Each of the
   * two histories then has writes that the other lacks.
   */
  private boolean namesLossByForce(Advice advice) {
    Machine survivor = world.machine(advice.hosts().get(0));
    return advice
            .text()
            .matches(
                ".*forced a new cluster, [^.]*\\b%s\\b[^.]* may also have writes.*"
                    .formatted(survivor.name()))
        && survivor.data != null
        && world.machines().stream()
            .anyMatch(at -> at.data != null && at.data.life() > survivor.data.life());
  }

  /** {@return the keys that the voters of this host's cluster have in readable databases} */
  private Set<String> newestKeys(Machine survivor) {
    return site.masters.stream()
        .filter(at ->
            at.on
                && StorySite.isReadable(at)
                && survivor.data != null
                && at.data.life() == survivor.data.life())
        .filter(at ->
            survivor.data.agreed().member(at.data.member()).filter(EtcdMember::votes).isPresent())
        .flatMap(at -> HostRecord.of(at).readableKeys().stream())
        .collect(Collectors.toCollection(HashSet::new));
  }
}
