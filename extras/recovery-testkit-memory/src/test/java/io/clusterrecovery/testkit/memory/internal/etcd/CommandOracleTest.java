package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Spoils the end of a good story as a wrong SDK would, and has its last command judged again. */
@NullUnmarked
class CommandOracleTest {
  static Stream<Arguments> harms() {
    return Stream.of(
        harm(
            "3: remove c @1 kill",
            "a cluster no longer serves",
            world -> world.machines().forEach(world.etcd()::stop)),
        harm(
            "3: remove c @1 stop c",
            "the removed member can start again",
            world -> world.machine("c").fenced = false),
        harm(
            "3: remove c @1 kill; resume",
            "the removed member can start again",
            world -> world.machine("c").fenced = false),
        harm(
            "3: remove c @0 stop b",
            "the refusal has changed a host",
            world -> world.machine("c").blocked = true),
        harm(
            "3: remove c @1 kill; resume",
            "the plan of remove has not named lost writes",
            CommandOracleTest::dropKeys));
  }

  private static Arguments harm(String story, String violation, Consumer<World> harm) {
    return arguments(Story.parse(story), violation, harm);
  }

  private static void dropKeys(World world) {
    world
        .etcd()
        .commit(
            world.machine("a"),
            now -> new Agreed(now.revision(), new TreeMap<>(), now.members(), now.removed()));
  }

  @Test
  void excuses_inTheOracles_areThoseOfTheManual() throws IOException {
    String page =
        Files.readString(Checkout.module("testkit-memory").resolve("../../dev/simulation.md"));

    assertThat(Pattern.compile("(?m)^\\| `([A-Z_]+)` ").matcher(page).results())
        .map(row -> row.group(1))
        .containsExactlyElementsOf(Stream.of(Excuse.values()).map(Excuse::name).toList());
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("harms")
  void judge_harmAfterAFaultOrInAResume_isAViolation(
      Story story, String violation, Consumer<World> harm) {
    World world =
        StoryPlayer.play(
            story.states(),
            player -> {
              story.steps().forEach(player::play);
              assertThat(player.site.world.violations()).isEmpty();
              harm.accept(player.site.world);
              player.attempts.get(player.attempts.size() - 1).oracle.judge();
            });

    assertThat(world.violations()).map(Story::kindOf).contains(violation);
  }
}
