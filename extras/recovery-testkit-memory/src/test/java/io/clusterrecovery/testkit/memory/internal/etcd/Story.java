package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Faults and commands on one cluster, such as {@code 3: off bc; own a lost=bc @2 kill; rollback}.
 * Before the colon stands the number of healthy members, or the {@link MemberState} of each one.
 * Hosts are letters.
 *
 * <ul>
 *   <li>Faults: {@code off}, {@code on}, {@code boot}, {@code stop}, {@code start}, {@code cut},
 *       {@code db}, {@code log}, {@code wipe} and {@code force}, each with hosts; {@code heal}.
 *   <li>{@code crash HOSTS} cuts their power just after a client's write, which is then only in
 *       their logs, above the stored commit index.
 *   <li>{@code refound HOSTS [crash=yes]} wipes a master whose settings list only itself, so that
 *       it founds a blank cluster.
 *   <li>{@code move HOSTS} gives a host a new address, and its DNS record follows. With {@code
 *       urls=new} the record stays, and etcd's settings get the address.
 *   <li>{@code reuse a} gives the name to a new empty host, to which the site file points. The old
 *       host is {@code A} from then on.
 *   <li>{@code file HOSTS} leaves only these masters in the site file, until {@code file} or {@code
 *       finish}.
 *   <li>{@code blind HOSTS read=NAME [only=N]} kills that read, or its N-th call, until the next
 *       command has ended. {@code drop} breaks its connection.
 *   <li>{@code route} lets the operator's machine reach etcd without SSH.
 *   <li>{@code oneway} keeps old members from calling a restored cluster, so that they are not
 *       stopped when they return. Calls in the other direction pass.
 *   <li>Daily work: {@code write}, {@code snap}, {@code backup}; {@code unlock} removes all locks.
 *   <li>{@code neighbour HOSTS [as=NAMES] [copy=hand|sdk]} founds another cluster at the addresses
 *       of these hosts, empty or from the site's backup. {@code neighbour-backup} saves it in the
 *       site's store; {@code neighbour-stop} and {@code neighbour-off} end it.
 *   <li>Restores: {@code own}, {@code copy}, {@code restore} and {@code rewind}, each with {@code
 *       HOST [lost=HOSTS] [former=HOSTS] [new=HOSTS] [keep=HOST] [from=backup]}.
 *   <li>{@code replace}, {@code add}, {@code remove} and {@code discard}, each with {@code HOSTS
 *       [keep=HOST]}.
 *   <li>{@code call=hosts} makes a restore a call of {@code QuorumRestorer} alone; with {@code
 *       call=names} it gets no login to the lost hosts, and {@code unchecked=HOSTS} accepts that
 *       they are on. {@code add} and {@code replace} then call {@code MemberExpander}, with {@code
 *       through=HOST [lost=HOSTS]}. With {@code call=readme}, only its {@code EtcdCluster} has a
 *       member's host.
 *   <li>{@code again} types the last command anew, with any further options. {@code obey} answers
 *       the last refusal's question, or switches off the old hosts that it names.
 *   <li>{@code resume} and {@code rollback} take the last run, or with {@code back=1} the one
 *       before.
 *   <li>{@code diagnose} only looks. {@code follow} also takes the first advice, and {@code finish}
 *       follows the screens until a cluster serves.
 *   <li>A command can end with {@code @N FAULT} or {@code @N kill}, which strikes before its N-th
 *       change.
 *   <li>{@code @N die} also loses the operator's machine, so that only {@code rollback by=NAME} and
 *       {@code abandon} can end the run.
 *   <li>{@code @N freeze} stops the command there until the step {@code wake}.
 *   <li>{@code by=NAME} lets another operator type a command; {@code locks=take} takes the locks
 *       over. {@code abandon} gives up the run that holds a lock, from another machine.
 * </ul>
 */
record Story(List<MemberState> states, List<Step> steps) {
  static Story parse(String text) {
    String[] parts = text.split(":", 2);
    return new Story(
        parts[0].matches("\\d")
            ? Collections.nCopies(Integer.parseInt(parts[0]), MemberState.RUNNING)
            : Stream.of(parts[0].split(" ", -1)).map(MemberState::valueOf).toList(),
        Stream.of(parts[1].split(";", -1)).map(Step::new).toList());
  }

  /** {@return the world afterwards, with all screens and violations} */
  World play() {
    return StoryPlayer.play(states, player -> player.playAll(steps.iterator()));
  }

  /** Plays it, and requires no violation, and this text on the screens of its last step. */
  void assertEnds(String text) {
    assertEnds(text, play());
  }

  private static void assertEnds(String text, World world) {
    String screens = String.join("\n", world.told());
    assertThat(world.violations()).as(() -> screens).isEmpty();
    assertThat(screens.substring(screens.lastIndexOf("\n> ")).replaceAll("\\s+", " "))
        .contains(text);
  }

  /** Like {@link #assertEnds(String)}, and requires the recorded texts, JSON and fingerprints. */
  void assertEndsAsRecorded(String text) throws IOException {
    List<Screens> shown = new ArrayList<>();
    assertEnds(
        text,
        StoryPlayer.play(
            states,
            player -> {
              shown.add(player.site.screens);
              player.playAll(steps.iterator());
            }));
    shown.get(0).assertAsRecorded(toString());
  }

  /** {@return the violation, the shortest story that has it, and that story's screens} */
  String explain(Histories.Failed failed) {
    Story shortest = shorten(failed.violations().get(0));
    return "seed %s: %s%nTo play it again: -Dstory='%s'%n%s"
        .formatted(
            failed.seed(),
            failed.violations(),
            shortest,
            String.join("\n", shortest.play().told()));
  }

  /** {@return this story without the parts that this violation does not need} */
  Story shorten(String violation) {
    return shorter()
        .filter(story ->
            story.play().violations().stream()
                .map(Story::kindOf)
                .anyMatch(kindOf(violation)::equals))
        .findFirst()
        .map(story -> story.shorten(violation))
        .orElse(this);
  }

  /** The details of a violation follow a colon. */
  static String kindOf(String violation) {
    return violation.split(":", 2)[0];
  }

  private Stream<Story> shorter() {
    List<Story> shorter = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      shorter.add(new Story(states, replace(steps, i, List.of())));
      shorter.add(new Story(states, replace(steps, i, List.of(steps.get(i).withoutFault()))));
    }
    for (int i = 0; i < states.size(); i++) {
      shorter.add(new Story(replace(states, i, List.of(MemberState.RUNNING)), steps));
    }
    return shorter.stream().filter(story -> !story.equals(this));
  }

  private static <T> List<T> replace(List<T> all, int index, List<T> by) {
    return Stream.of(all.subList(0, index), by, all.subList(index + 1, all.size()))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public String toString() {
    String start =
        states.stream().allMatch(MemberState.RUNNING::equals)
            ? "" + states.size()
            : states.stream().map(MemberState::name).collect(Collectors.joining(" "));
    return steps.stream().map(Step::text).collect(Collectors.joining("; ", start + ": ", ""));
  }
}
