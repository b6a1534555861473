package io.clusterrecovery.testkit.memory.internal.etcd;

import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/** Plays the story of a seed for {@code AdvisedCommandsTest}, and gives its {@link Screens}. */
public final class StoryScreens implements LongFunction<List<Map.Entry<String, Object>>> {
  @Override
  public List<Map.Entry<String, Object>> apply(long seed) {
    StoryGenerator generator = new StoryGenerator(seed);
    generator.play();
    return generator.screens().all;
  }
}
