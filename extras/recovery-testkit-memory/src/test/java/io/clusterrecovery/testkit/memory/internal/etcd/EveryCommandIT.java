package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each single command for any member, with the members' states in any order. It takes 2,000 of the
 * about 12,000 cases of each command; {@code -Dsample=N} takes another number.
 */
// Takes about 900 s: 14,000 commands.
@Tag("long")
@Tag("simulation")
class EveryCommandIT {
  @ParameterizedTest
  @MethodSource("verbs")
  void command_inManyStates_satisfiesTheOracle(String verb) {
    assertSatisfiesTheOracle(verb, Long.getLong("sample", 2_000));
  }

  static Stream<String> verbs() {
    return Stream.of("restore", "own", "copy", "rewind", "replace", "add", "remove");
  }

  static void assertSatisfiesTheOracle(String verb, long sample) {
    List<Story> all = new ArrayList<>(stories(verb));
    Collections.shuffle(all, new Random(0));
    List<Story> stories = all.stream().limit(sample).toList();
    Histories histories = new Histories(0, i -> play(stories.get((int) i)));

    assertThat(
            histories
                .run(stories.size(), Duration.ofHours(2))
                .map(failed -> stories.get((int) failed.seed()).explain(failed)))
        .isEmpty();
    assertThat(histories.done()).isEqualTo(stories.size()).isPositive();
  }

  /** No command can tell a host that is off from one that is gone. */
  static List<Story> stories(String verb) {
    return Stream.of(1, 2, 3)
        .flatMap(size ->
            MemberState.orders(size, EnumSet.complementOf(EnumSet.of(MemberState.OFF))).stream())
        .filter(states -> states.stream().anyMatch(MemberState::wasVoter))
        .flatMap(states ->
            IntStream.range(0, states.size())
                .filter(target -> canBeTyped(states, verb, target))
                .mapToObj(target -> story(states, verb, target)))
        .toList();
  }

  /** A lost host is no survivor, and a change of masters needs one that stays. */
  private static boolean canBeTyped(List<MemberState> states, String verb, int target) {
    return new Step(verb).restores() ? states.get(target) != MemberState.GONE : states.size() > 1;
  }

  private static World play(Story story) {
    return StoryPlayer.play(
        story.states(),
        player -> {
          story.steps().forEach(player::play);
          player.site.world.require(!player.attempts.isEmpty(), "the command was skipped");
        });
  }

  private static Story story(List<MemberState> states, String verb, int target) {
    String gone =
        IntStream.range(0, states.size())
            .filter(i -> states.get(i) == MemberState.GONE && new Step(verb).restores())
            .mapToObj(i -> Character.toString('a' + i))
            .collect(Collectors.joining());
    return new Story(
        states, List.of(new Step("%s %c lost=%s".formatted(verb, 'a' + target, gone))));
  }
}
