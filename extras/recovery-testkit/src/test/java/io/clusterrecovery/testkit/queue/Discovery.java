package io.clusterrecovery.testkit.queue;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder.request;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherFactory;

/** Asks JUnit for the tags of compiled test classes. None of their code runs. */
final class Discovery {
  private Discovery() {}

  /**
   * {@return the test classes of all modules}
   *
   * @param only simple names of the classes; empty for all
   */
  static List<LabClass> classesIn(Path root, Set<String> only) throws IOException {
    Launcher junit = LauncherFactory.create();
    List<LabClass> classes = new ArrayList<>();
    for (BuiltModule module : BuiltModule.in(root)) {
      List<String> names =
          module.testClassNames().stream()
              .filter(name -> only.isEmpty() || only.contains(name.replaceFirst(".*\\.", "")))
              .toList();
      if (names.isEmpty()) {
        continue;
      }
      try (URLClassLoader loader = loaderOf(module)) {
        for (String name : names) {
          TestPlan plan = junit.discover(request().selectors(selectClass(loader, name)).build());
          TestIdentifier engine = plan.getRoots().iterator().next();
          classes.add(
              new LabClass(
                  module,
                  name,
                  module.source(name),
                  tags(plan.getChildren(engine)),
                  tags(plan.getDescendants(engine))));
        }
      }
    }
    return classes;
  }

  private static Set<String> tags(Set<TestIdentifier> tests) {
    return tests.stream()
        .flatMap(test -> test.getTags().stream())
        .map(TestTag::getName)
        .collect(Collectors.toSet());
  }

  /** Shares only JUnit with this JVM: a test needs the same loader as the rest of its package. */
  private static URLClassLoader loaderOf(BuiltModule module) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String entry : module.classPath().split(":", -1)) {
      urls.add(Path.of(entry).toUri().toURL());
    }
    return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
      @Override
      protected Class<?> findClass(String name) throws ClassNotFoundException {
        return name.matches("org\\.junit\\.(jupiter|platform)\\..*")
            ? Discovery.class.getClassLoader().loadClass(name)
            : super.findClass(name);
      }
    };
  }
}
