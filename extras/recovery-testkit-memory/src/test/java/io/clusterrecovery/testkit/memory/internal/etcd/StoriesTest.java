package io.clusterrecovery.testkit.memory.internal.etcd;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Generated stories. {@code -Dstories=N -DfirstSeed=S} searches further, and {@code -Dstory=TEXT}
 * plays one {@link Story} instead.
 */
// Takes about 60 s: with all rounds, it plays 200 stories.
@Tag("core")
@Tag("rounds")
class StoriesTest {
  private static final long COUNT =
      Long.getLong("stories", Boolean.getBoolean("allRounds") ? 200 : 10);

  private final Map<Long, Story> failing = new ConcurrentHashMap<>();
  private final Set<String> reads = ConcurrentHashMap.newKeySet();
  private final AtomicInteger commands = new AtomicInteger();
  private final AtomicInteger acted = new AtomicInteger();

  @Test
  void stories_ofFixedSeeds_satisfyTheOracle() {
    if (System.getProperty("story") != null) {
      World world = Story.parse(System.getProperty("story")).play();
      assertThat(world.violations()).as(() -> String.join("\n", world.told())).isEmpty();
      return;
    }
    Histories histories = new Histories(Long.getLong("firstSeed", 0), this::play);

    assertThat(
            histories
                .run(COUNT, Duration.ofHours(2))
                .map(failed -> requireNonNull(failing.get(failed.seed())).explain(failed)))
        .isEmpty();
    assertThat(histories.done()).isEqualTo(COUNT);
    assertThat(2 * acted.get())
        .as("twice the commands that have acted")
        .isGreaterThanOrEqualTo(commands.get());
    assertThat(StoryGenerator.READS).as("the reads that can fail").containsAll(reads);
  }

  /**
   * A removal only fences; lost hosts return, twice; a refusal leaves only its marker; a person
   * forces a removed member; a task comes in two parts; a finished run repeats its report.
   */
  @ParameterizedTest
  @ValueSource(longs = {800337, 800360, 800497, 800507, 910077, 910164, 910277})
  void stories_thatOnlyLookHarmful_satisfyTheOracle(long seed) {
    assertThat(play(seed).violations()).isEmpty();
  }

  @Test
  void resume_peerPortIsClosedAndThenOpened_stallsAndThenJoins() {
    String stalled = "3: remove b; replace b @3 cut b; resume";

    Story.parse(stalled).assertEnds("LEARNER_STALLED");
    Story.parse(stalled + "; heal; resume").assertEnds("Runbook 'replace b': DONE");
  }

  @Test
  void run_againOnEtcdAlone_listsNoControllers() {
    List<String> told =
        Story.parse("3: off bc; restore a lost=bc; restore a lost=bc").play().told();

    assertThat(told)
        .filteredOn(line -> line.contains("planned by"))
        .hasSize(2)
        .noneMatch(plan -> plan.contains("controllers"));
  }

  @Test
  void shorten_storyWithAViolation_keepsOnlyItsCause() {
    Story story = Story.parse("RUNNING STOPPED RUNNING: write; melt a; off c");

    assertThat(story.shorten(story.play().violations().get(0))).hasToString("3: melt a");
  }

  private World play(long seed) {
    StoryGenerator generator = new StoryGenerator(seed);
    World world = generator.play();
    if (!world.violations().isEmpty()) {
      failing.put(seed, generator.story());
    }
    reads.addAll(world.failingReads.made());
    commands.addAndGet(generator.commands);
    acted.addAndGet(generator.acted);
    return world;
  }
}
