package io.clusterrecovery.testkit.memory.internal.etcd;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;

/** Judges whether the accepted plans have named each write that a run has lost. */
@NullUnmarked
final class LossOracle {
  private static final Pattern LOSS = Pattern.compile("(?m)^  lost {5}(.*(\n {11}.*)*)");
  private static final Pattern COUNT = Pattern.compile("(\\d+) will disappear");

  private static final Pattern LOGGED = Pattern.compile("(\\d+) writes? in the log of");
  private static final Pattern REWOUND = Pattern.compile("the values of at least (\\d+)");

  private final StorySite site;
  private final World world;
  private final Attempt attempt;
  private final Step step;
  private final Machine target;

  /** The keys that the attempt could read when it began, or when it woke. */
  private final Set<String> readable = new TreeSet<>();

  LossOracle(StorySite site, Attempt attempt) {
    this.site = site;
    this.world = site.world;
    this.attempt = attempt;
    this.step = attempt.command.step();
    this.target = world.machine(step.hosts().get(0));
    wake();
  }

  void wake() {
    attempt.command.givenHosts().stream()
        .filter(at -> !Excuse.UNREADABLE_WRITES.when(!world.isReached(at)))
        .forEach(at -> readable.addAll(HostRecord.of(at).readableKeys()));
  }

  /** A later plan need not name again what this one gives up as another cluster. */
  void acceptPlan() {
    Set<String> keys = new HashSet<>();
    world.machines().stream()
        .filter(this::isGivenUp)
        .forEach(at -> keys.addAll(HostRecord.of(at).readableKeys()));
    world.machines().stream()
        .filter(at -> at.on && !at.fenced && !isGivenUp(at))
        .forEach(at -> keys.removeAll(HostRecord.of(at).readableKeys()));
    site.givenUp.addAll(keys);
  }

  /** No plan has named a write that came after it. Called when the restored etcd has started. */
  void requireLaterWritesKept() {
    Set<String> lost = new TreeSet<>(readable);
    lost.retainAll(attempt.writtenSinceAcceptance());
    lost.removeAll(site.givenUp);
    lost.removeAll(HostRecord.of(target).readableKeys());
    // Another cluster at a lost member's address keeps its writes, unless the restore fences it.
    // The one that an earlier restore has superseded can have the same id.
    Data own = attempt.first().before.get(target).data();
    world.machines().stream()
        .filter(at -> at != target && !at.fenced && at.data != null && own != null)
        .filter(at -> !at.data.cluster().equals(own.cluster()) || at.data.life() < own.life())
        .forEach(at -> lost.removeAll(HostRecord.of(at).readableKeys()));
    world.require(lost.isEmpty(), "a restore has lost writes that came after its plan: " + lost);
  }

  /** A resumed run also answers for its earlier attempts. */
  void judge(Data now) {
    Set<String> named = new HashSet<>();
    List<Attempt> oldestFirst = new ArrayList<>(attempt.series());
    Collections.reverse(oldestFirst);
    oldestFirst.forEach(one -> requireLossShown(one.before, now, named));
  }

  /** A key that was named for one host need not be named again when another returns with it. */
  private void requireLossShown(Map<Machine, HostRecord> before, Data now, Set<String> named) {
    Set<String> lost = new TreeSet<>();
    Set<String> kept = new HashSet<>();
    before.forEach((at, was) -> {
      if (Excuse.GIVEN_UP_EARLIER.when(!was.fence().isEmpty())
          || Excuse.UNREADABLE_WRITES.when(
              step.hosts("lost").contains(at.name())
                  && !(was.on() && attempt.command.givenHosts().contains(at)))) {
        return;
      }
      Set<String> missing = was.readableKeys();
      missing.removeAll(now.agreed().keys().keySet());

      boolean untouched =
          !at.fenced && was.isStillOn(at) && at.data.agreed().keys().keySet().containsAll(missing);
      if (!untouched) {
        lost.addAll(missing);
      }
      if (namesLoss(at, missing.size())) {
        named.addAll(missing);
      } else if (untouched && at.on) {
        kept.addAll(missing);
      }
    });
    lost.removeAll(site.givenUp);
    world.require(
        lost.stream().allMatch(key -> named.contains(key) || kept.contains(key)),
        "the plan of %s has not named lost writes: %s".formatted(step.verb(), lost));
    if (step.restores() && !before.get(target).isStillOn(target)) {
      world.require(lossLines().findAny().isPresent(), "the plan has no line for the loss");
      world.require(
          lost.isEmpty() || !lossLines().allMatch(line -> line.matches("(nothing|no objects).*")),
          "the plan says that it loses nothing: " + lost);
    }
  }

  /** A rollback may lose what the restore has brought, but no later write without a warning. */
  void judgeRollback() {
    Set<String> lost = attempt.before.get(target).readableKeys();
    if (attempt.hasSuffered(target, "db", "wipe")) {
      return;
    }
    lost.removeAll(attempt.first().writtenBefore);
    lost.removeAll(site.givenUp);
    lost.removeAll(HostRecord.of(target).readableKeys());
    lost.removeIf(key ->
        warns("Clients have written .*" + key + "|cannot check whether clients have written"));
    world.require(lost.isEmpty(), "the rollback has lost writes: " + lost);
  }

  /** {@return the text after "lost" on the screen of each plan that has one} */
  private Stream<String> lossLines() {
    return attempt
        .acceptedPlans()
        .map(plan ->
            LOSS.matcher(plan.toString())
                .results()
                .map(line -> line.group(1).replaceAll("\\s+", " "))
                .collect(Collectors.joining(" ")))
        .filter(line -> !line.isEmpty());
  }

  private boolean namesLoss(Machine at, int keys) {
    return isGivenUp(at)
        || warns("forced a new cluster, %s may have writes".formatted(at.name()))
        || (step.is("rewind") && lossLines().anyMatch(line -> coversRewind(line, keys)))
        || lossLines()
            .anyMatch(line ->
                line.matches(
                        ".*(the writes that (only )?(\\w(, | and ))*|unknown on |last attempt \\((.*[,;] )?)%s\\b.*"
                            .formatted(at.name()))
                    || (at == target && covers(line, keys)));
  }

  /** A rewind counts for all members. After an earlier restore, its count is only a lower bound. */
  private boolean coversRewind(String line, int keys) {
    Matcher count = REWOUND.matcher(line);
    return count.find()
        ? Integer.parseInt(count.group(1)) >= keys
            || Excuse.REWIND_AFTER_RESTORE.when(
                world.machines().stream()
                    .map(attempt.first().before::get)
                    .anyMatch(was -> was != null && was.data() != null && was.data().life() > 1))
        : line.startsWith("unknown: ");
  }

  /** A count must not be lower than the truth. */
  private static boolean covers(String line, int keys) {
    Matcher logged = LOGGED.matcher(line);
    if (logged.find()) {
      return Integer.parseInt(logged.group(1)) >= keys;
    }
    Matcher count = COUNT.matcher(line);
    return count.find()
        ? Integer.parseInt(count.group(1)) >= keys
        : line.contains("unknown: all changes after the snapshot")
            || line.contains("unknown: the revisions of the snapshot and of the survivor");
  }

  /** {@return whether a plan says that this host has the data of another cluster} */
  boolean isGivenUp(Machine at) {
    return warns("The data on [^.]*\\b" + at.name() + "\\b[^.]* is of another cluster")
        || (step.is("discard")
            && step.hosts().contains(at.name())
            && lossLines().anyMatch(line -> line.contains("writes that only")));
  }

  private boolean warns(String pattern) {
    return attempt
        .acceptedPlans()
        .flatMap(plan -> plan.warnings().stream())
        .anyMatch(Pattern.compile(pattern).asPredicate());
  }
}
