package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Shows the generated stories as {@code recover} does. Neither the cluster in memory nor the
 * command may depend on the other, so a class loader joins their tests.
 */
// Takes about 60 s: with all rounds, it plays 50 stories.
@Tag("rounds")
class AdvisedCommandsTest {
  private static final long COUNT =
      Long.getLong("stories", Boolean.getBoolean("allRounds") ? 50 : 2);

  @Test
  @SuppressWarnings("unchecked") // the two classes implement these types
  void screens_ofGeneratedStories_adviseNoJavaAndOnlyOptionsThatParse() throws Exception {
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader both =
        new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(both);
      var stories =
          (LongFunction<List<Map.Entry<String, Object>>>)
              create("testkit.memory.internal.etcd.StoryScreens", both);
      var check = (BiFunction<String, Object, List<String>>) create("cli.ScreenCheck", both);
      Map<String, Long> faults = new TreeMap<>();
      long screens = 0;
      for (long seed = 0; seed < COUNT; seed++) {
        for (Map.Entry<String, Object> shown : stories.apply(seed)) {
          screens++;
          for (String fault : check.apply(shown.getKey(), shown.getValue())) {
            faults.putIfAbsent(fault, seed);
          }
        }
      }

      assertThat(screens).isGreaterThan(COUNT);
      assertThat(faults).as("each fault with the seed of its first story").isEmpty();
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }

  private static Object create(String name, ClassLoader loader)
      throws ReflectiveOperationException {
    return loader.loadClass("io.clusterrecovery." + name).getConstructor().newInstance();
  }

  private static URL[] classPath() throws IOException {
    List<Path> paths = new ArrayList<>();
    for (String module : List.of("testkit-memory", "cli")) {
      paths.add(Checkout.module(module).resolve("target/test-classes"));
      paths.add(Checkout.module(module).resolve("target/classes"));
    }
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(Path::of)
        .forEach(paths::add);

    List<URL> urls = new ArrayList<>();
    for (Path path : paths) {
      urls.add(path.toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }
}
