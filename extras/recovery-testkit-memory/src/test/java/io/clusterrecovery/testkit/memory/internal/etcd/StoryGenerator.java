package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.etcd.internal.history.RestoreRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullUnmarked;

/**
 * Makes up a {@link Story} of two to four commands while it is played. Most commands in most states
 * are refused. So the generator draws any command only while half of the story's commands have
 * acted, and otherwise one that fits the state. A story ends early if most of its commands do not
 * act.
 */
@NullUnmarked
final class StoryGenerator {
  /** Each call that a plan or a diagnosis makes. {@link StoriesTest} keeps this list complete. */
  static final List<String> READS =
      List.of(
          """
          ask-the-supervisor can-write.sh certificates.sh digest does-it-join download etcd-alarm-list etcd-alarms
          etcd-count etcd-hash etcd-list-of-keys etcd-member-list etcd-own-read etcd-read etcd-status
          etcd-watch find-namespace.sh follow-links.sh ask-resolver.sh host-facts.sh host-load.sh host-state.sh identity.sh
          inventory.sh list-journals.sh is-it-fenced list-markers.sh log-files.sh look-for-etcd missing-programs.sh
          mount-tables.sh named-things.sh peer-ports.sh preflight.sh published-members.sh read-a-file read-bytes.sh
          read-etcd-s-settings read-pages.sh read-replaced.sh received-bytes.sh restore-records.sh
          restored-revisions.sh stat test true who-has-fenced-it
          """
              .strip()
              .split("\\s+", -1));

  /** These fail most often: they take longest, and etcd writes to their files. */
  private static final List<String> DATA_READS = List.of("read-bytes.sh", "download", "stat");

  private final Random random;
  private final List<MemberState> states = new ArrayList<>();
  private final boolean withNeighbour;
  private final boolean withRoute;
  private final boolean withCrash;
  private final boolean oneWay;
  private final boolean withOtherHosts;
  private final boolean withSingleCalls;
  private StoryPlayer player;
  private StorySite site;
  private String lastSurvivor = "";
  private char nextHost = 'f';

  int commands;
  int acted;

  StoryGenerator(long seed) {
    withNeighbour = seed % 4 == 2;
    withRoute = seed % 3 == 0;
    withCrash = seed % 5 == 4;
    oneWay = seed % 7 < 4;
    withOtherHosts = seed % 4 == 1;
    withSingleCalls = seed % 8 == 3;
    // Adjacent seeds of Random begin with similar numbers.
    random = new Random(new Random(seed).nextLong());
    states.addAll(
        Collections.nCopies(
            pick(List.of(1, 2, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 5)), MemberState.RUNNING));
    if (oneIn(4)) {
      do {
        states.replaceAll(
            any -> oneIn(3) ? MemberState.RUNNING : pick(List.of(MemberState.values())));
      } while (states.stream().noneMatch(MemberState::wasVoter));
    }
  }

  World play() {
    return StoryPlayer.play(states, this::write);
  }

  Story story() {
    return new Story(states, player.played);
  }

  Screens screens() {
    return site.screens;
  }

  private void write(StoryPlayer on) {
    player = on;
    site = on.site;
    on.meanwhile = this::actBesideFrozenRun;
    if (withRoute) {
      play("route");
    }
    if (oneWay) {
      play("oneway");
    }
    if (withNeighbour ? !oneIn(5) : oneIn(2)) {
      play("backup");
    }
    int length = 2 + random.nextInt(3);
    if (withOtherHosts) {
      changeHosts();
    }
    if (withCrash) {
      String all = site.names(at -> at.on);
      play("crash " + some(all, Math.max(0, all.length() - random.nextInt(2))));
      play("crash " + site.names(at -> at.on));
      play("on " + some(all, Math.max(1, all.length() / 2)));
    }
    while (commands < length && (commands < 2 || 2 * acted >= commands)) {
      if (!lostAndOff().isEmpty() && oneIn(3)) {
        goOnBesideOldHosts();
        continue;
      }
      boolean undoing =
          !player.runs.isEmpty() && (isUnfinished() ? !oneIn(4) : isUndoable() && oneIn(2));
      if (isUnfinished() && oneIn(4)) {
        play("boot " + some("", 1 + random.nextInt(3)));
      }
      if (undoing && isUnfinished() && oneIn(2)) {
        live();
      } else if (!undoing || oneIn(4)) {
        strike();
      }
      if (withNeighbour && !site.world.neighbour.exists() && !oneIn(3)) {
        addNeighbour();
      }
      if (oneIn(4)) {
        play(failingRead());
      }
      type(
          (undoing
                  ? resumeOrRollback()
                  : 2 * acted > commands && oneIn(3) ? anyCommand() : fittingCommand())
              + faultWithin());
    }
    play("finish");
  }

  /** Types a command. After a refusal, the person may do what it says, and type it again. */
  private void type(String command) {
    int earlier = player.attempts.size();
    play(command);
    if (player.attempts.size() > earlier
        && ScreenFollower.canObey(player.attempts.get(player.attempts.size() - 1))
        && !oneIn(3)) {
      play("obey");
      play(
          new Step(command).is("resume", "rollback", "follow") || isUnfinished()
              ? "resume"
              : "again");
    }
    commands++;
    acted += player.attempts.stream().skip(earlier).anyMatch(one -> one.changes > 0) ? 1 : 0;
  }

  /** One master gets a new address, gives its name to a new host, or founds another cluster. */
  private void changeHosts() {
    String host = some(site.names(at -> at.on), 1);
    String others = site.names(at -> !at.name().equals(host));
    int kind = random.nextInt(4);
    if (kind == 3 || oneIn(2)) {
      play("write");
      play("snap");
    }
    if (!others.isEmpty() && (kind == 0 ? oneIn(3) : !oneIn(4))) {
      play(pick(List.of("off ", "off ", "stop ")) + others);
    }
    String lost = site.names(at -> !at.runs && !at.name().equals(host));
    switch (kind) {
      case 0 -> {
        play("refound %s crash=%s".formatted(host, oneIn(2) ? "yes" : ""));
        if (site.serving().size() == 1 && oneIn(2)) {
          play("write");
        }
        boolean alone = oneIn(2);
        if (alone) {
          play("file " + host);
        }
        String keep = alone || others.isEmpty() || oneIn(2) ? "" : some(others, 1);
        type(
            pick(
                List.of(
                    "follow",
                    "discard %s keep=%s".formatted(host, keep),
                    "%s %s lost=%s"
                        .formatted(
                            pick(List.of("own", "copy", "restore")), host, alone ? "" : lost))));
        play("file");
      }
      case 1 -> {
        if (!oneIn(3)) {
          play(pick(List.of("off ", "stop ")) + host);
        }
        play("reuse " + host);
        type((oneIn(4) ? "follow" : "restore %s lost=%s".formatted(host, lost)) + faultWithin());
      }
      case 2 -> play("move %s urls=%s".formatted(host, oneIn(2) ? "new" : ""));
      default -> {
        // The snapshot is that of a predecessor at the same address.
        play("refound " + host);
        play("write");
        type(oneIn(2) ? "follow" : "discard " + host);
      }
    }
  }

  /** {@return the hosts that a restore has left behind, and that are still off} */
  private String lostAndOff() {
    return site.restores.isEmpty()
        ? ""
        : site.world.machines().stream()
            .filter(at -> !at.on && (site.vouched.contains(at) || site.isSuperseded(at)))
            .map(Machine::name)
            .collect(Collectors.joining());
  }

  /** The lost hosts get power again, and the person goes on with the restored cluster. */
  private void goOnBesideOldHosts() {
    String survivor = site.restores.get(site.restores.size() - 1).survivor().name();
    String grown = site.names(at -> site.world.etcd().reads(at) && !at.name().equals(survivor));
    String old = lostAndOff();
    play("on " + old);
    if (oneIn(4)) {
      play("cut " + survivor);
    }
    String keep = oneIn(4) ? survivor : "";
    if (isUnfinished() && !oneIn(3)) {
      type("resume");
    } else if (oneIn(2)) {
      type("again locks=take keep=" + keep);
    } else if (grown.isEmpty()) {
      type(
          "add %s lost=%s through=%s keep=%s call=%s"
              .formatted(nextHost++, old, survivor, keep, withRoute ? "readme" : "names"));
    } else {
      type("replace %s keep=%s".formatted(some(grown, 1), keep));
    }
  }

  /**
   * A neighbour can take a master's address, and any names. It takes both of one master only where
   * something can tell it from this cluster (docs/scope.md, "Limits").
   */
  private void addNeighbour() {
    String reused = oneIn(3) ? "" : some(site.names(at -> !at.on), 1);
    String copy = pick(List.of("", "hand", "hand", "sdk"));
    String places = (reused + "xyz").substring(0, site.masters.size() > 1 && oneIn(5) ? 1 : 3);
    // A copy inherits the bumped revision of an earlier restore.
    boolean restored =
        copy.equals("sdk")
            || (!copy.isEmpty()
                && site.world.backup.stream()
                    .anyMatch(one -> one.content().revision() >= RestoreRecord.BUMP));
    boolean twin = site.masters.size() > 2 && places.length() > 1 && !restored && oneIn(2);
    String names = (twin ? reused : "") + pick(List.of("uvw", "abcd")).replace(reused, "");
    if (!reused.isEmpty()) {
      play("off " + reused);
    }
    play("neighbour %s as=%s copy=%s".formatted(places, names.substring(0, places.length()), copy));
    if (!copy.isEmpty() && !oneIn(3)) {
      play("neighbour-backup");
    }
    if (oneIn(3)) {
      play(pick(List.of("neighbour-stop", "neighbour-off")));
    }
    if (oneIn(3)) {
      play(pick(List.of("off ", "db ", "wipe ")) + site.names(at -> true));
    }
    play("diagnose");
  }

  /** The outage ends by itself, clients write, and it may come again. */
  private void live() {
    String off = site.names(at -> !at.on);
    if (!off.isEmpty()) {
      play("on " + off);
    }
    play("write");
    if (!off.isEmpty() && !oneIn(3)) {
      play(pick(List.of("off ", "off ", "stop ")) + off);
    }
  }

  private void actBesideFrozenRun() {
    switch (random.nextInt(8)) {
      case 0 -> live();
      case 1 -> play("unlock");
      case 2 -> play("abandon");
      default -> {
        String command = fittingCommand();
        play(
            command.equals("follow")
                ? "diagnose"
                : command + " by=bob" + (oneIn(3) ? "" : " locks=take"));
        play("write");
      }
    }
    play("wake");
  }

  private void play(String step) {
    player.play(new Step(step));
  }

  private boolean isUnfinished() {
    return player.attempts.stream()
        .filter(one -> one.changes > 0)
        .reduce((one, next) -> next)
        .filter(last -> !last.isDone())
        .isPresent();
  }

  private boolean isUndoable() {
    return player.runs.get(0).step().restores()
        && site.names(site.world.etcd()::reads).length() == 1;
  }

  private String resumeOrRollback() {
    if (site.orphans.contains(player.runs.get(0))) {
      return pick(List.of("follow", "follow", "abandon", "rollback"));
    }
    if (isUnfinished() && oneIn(6)) {
      return "abandon";
    }
    return isUnfinished() && (!oneIn(3) || !player.runs.get(0).step().restores())
        ? "resume"
        : "rollback";
  }

  /** A member that fails before a write falls behind the others. */
  private void strike() {
    if (!site.serving().isEmpty() && oneIn(4)) {
      play(
          oneIn(3)
              ? "stop " + site.names(at -> true)
              : "off " + some("", site.masters.size() / 2 + 1));
      return;
    }
    for (int left = site.serving().isEmpty() ? random.nextInt(2) : random.nextInt(3);
        left > 0;
        left--) {
      play(fault(oneIn(2) ? 1 : site.masters.size() / 2 + 1));
      if (!site.serving().isEmpty()) {
        play(pick(List.of("write", "write", "write", "snap", "backup")));
      }
    }
  }

  private String fault(int hosts) {
    String off = site.names(at -> !at.on);
    if (!off.isEmpty() && !oneIn(3)) {
      return "on " + some(off, hosts);
    }
    String on = site.names(at -> at.on);
    String fault =
        pick(
            List.of(
                "off", "off", "off", "log", "log", "log", "db", "wipe", "stop", "stop", "start",
                "cut", "force"));
    return fault
        + " "
        + some(on, fault.equals("force") ? 1 : Math.max(1, Math.min(hosts, on.length() - 1)));
  }

  private String failingRead() {
    // A host with one fault often has another.
    String hosts = site.names(oneIn(2) ? Machine::cannotStart : at -> at.on);
    return "%s %s read=%s only=%s"
        .formatted(
            oneIn(2) ? "blind" : "drop",
            some(hosts, 1 + random.nextInt(2)),
            pick(oneIn(2) ? DATA_READS : READS),
            oneIn(3) ? "" + (1 + random.nextInt(6)) : "");
  }

  private String faultWithin() {
    int change = random.nextInt(pick(List.of(3, 7, 14)));
    String off = site.names(at -> !at.on);
    // A whole outage alarms several people at once.
    if (site.names(at -> at.runs).isEmpty() && oneIn(2)) {
      return " @%s freeze".formatted(1 + random.nextInt(2));
    }
    if (!off.isEmpty() && oneIn(5)) {
      return " @%s on %s".formatted(change, off);
    }
    return switch (random.nextInt(14)) {
      case 0, 1, 7 -> " @%s kill".formatted(change + 1);
      case 8, 9 -> " @%s die".formatted(change + 1);
      case 10 -> " @%s boot %s".formatted(change, some("", 1 + random.nextInt(3)));
      case 2, 3 -> " @%s %s".formatted(change, fault(1));
      case 4 -> " @%s %s".formatted(change, failingRead());
      case 5, 6 -> " @%s freeze".formatted(change + 1);

      default -> "";
    };
  }

  private String fittingCommand() {
    String off = site.names(at -> !at.on);
    String serving = site.names(site.world.etcd()::reads);
    String idle = site.names(at -> at.on && !site.world.etcd().reads(at));
    if (site.serving().isEmpty()) {
      String sound = site.names(at -> at.on && StorySite.isVoter(at) && !at.cannotStart());
      // A second operator tends to begin at another host.
      String others = sound.replace(lastSurvivor, "");
      String survivor =
          some(player.isFrozen() && !others.isEmpty() && !oneIn(3) ? others : sound, 1);
      lastSurvivor = survivor;
      // People also call a master lost whose host is on.
      String lost = oneIn(3) ? off : site.names(at -> !at.runs && !at.name().equals(survivor));
      return sound.isEmpty() || oneIn(4)
          ? "follow"
          : restore(pick(List.of("own", "own", "copy", "restore", "restore")), survivor, lost);
    }
    String keep = site.serving().size() > 1 ? " keep=" + some(serving, 1) : "";
    if (!keep.isEmpty() && oneIn(3)) {
      Data kept = site.world.machine(new Step("discard" + keep).option("keep")).data;
      String rivals = site.names(at -> at.runs && kept != null && at.data.life() != kept.life());
      return "discard " + some(rivals, rivals.length() + 1) + (oneIn(4) ? "" : keep);
    }
    if (withSingleCalls && !serving.isEmpty() && oneIn(2)) {
      String through = some(serving, 1);
      return "%s lost=%s through=%s call=names%s"
          .formatted(
              idle.isEmpty()
                  ? "add " + nextHost++
                  : pick(List.of("add ", "replace ")) + some(idle, 1),
              off,
              through,
              keep);
    }
    if (oneIn(3) || site.names(at -> at.on).length() == 1) {
      return restore("rewind", some(serving, 1), off) + keep;
    }
    if (!idle.isEmpty()) {
      return pick(List.of("follow", "replace " + idle + keep, "remove " + some(idle, 1) + keep));
    }
    return (off.isEmpty()
            ? pick(List.of("replace ", "remove ")) + some(serving, 1)
            : "remove " + off)
        + keep;
  }

  /**
   * People also take an earlier command from their shell's history, and call the wrong hosts lost.
   */
  private String anyCommand() {
    Step step =
        !player.runs.isEmpty() && oneIn(2)
            ? pick(player.runs).step()
            : new Step(
                pick(
                        List.of(
                            "own",
                            "copy",
                            "restore",
                            "rewind",
                            "replace",
                            "add",
                            "remove",
                            "discard",
                            "resume",
                            "rollback"))
                    + " "
                    + some("", 1));
    String host = step.hosts().get(0);
    if (!player.runs.isEmpty() && oneIn(4)) {
      return "again";
    }
    if (step.is("discard")) {
      return "discard %s keep=%s".formatted(some("", 1 + random.nextInt(3)), oneIn(2) ? host : "");
    }
    if (step.restores()) {
      return restore(
          step.verb(), host, site.names(at -> !at.name().equals(host) && (!at.on || oneIn(2))));
    }
    return step.verb()
        + (step.is("resume", "rollback") ? " back=" + random.nextInt(2) : " " + host);
  }

  private String restore(String verb, String survivor, String lost) {
    if (withSingleCalls && !verb.equals("rewind")) {
      return "%s %s lost=%s call=%s".formatted(verb, survivor, lost, oneIn(2) ? "hosts" : "names");
    }
    // Only a DNS record leads the site file to a new master.
    boolean named = site.names(at -> lost.contains(at.name()) && !site.hasRecord(at)).isEmpty();
    StringBuilder fresh = new StringBuilder();
    for (int left = named && !verb.equals("rewind") && oneIn(2) ? lost.length() : 0;
        left > 0;
        left--) {
      fresh.append(nextHost++);
    }
    return "%s %s lost=%s new=%s".formatted(verb, survivor, lost, fresh);
  }

  /** {@return so many of these hosts; without any, of all masters} */
  private String some(String hosts, int count) {
    List<String> all =
        new ArrayList<>(
            (hosts.isEmpty() ? site.names(at -> true) : hosts)
                .chars()
                .mapToObj(Character::toString)
                .toList());
    Collections.shuffle(all, random);
    return all.stream().limit(count).sorted().collect(Collectors.joining());
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
