package io.clusterrecovery.testkit.queue;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs the test classes of all modules that need the lab from one queue, then says which classes of
 * the build took longest. Maven has built the modules and run their unit tests before.
 */
final class LabTests {
  /** As many labs as two cores bear. */
  private static final int AT_ONCE = 2;

  private final Path root;
  private final List<String> excludedTags;
  private final Forks forks;
  private final PrintStream screen;

  LabTests(Path root, List<String> excludedTags, Forks forks, PrintStream screen) {
    this.root = root;
    this.excludedTags = List.copyOf(excludedTags);
    this.forks = forks;
    this.screen = screen;
  }

  /**
   * Ends with 0 if all held, else with 1.
   *
   * @param args the tags of the tests to leave out, with commas between them; and {@code
   *     without-lab} to run no class, only to say which unit tests took longest
   */
  public static void main(String[] args) throws Exception {
    Path root = Path.of("").toAbsolutePath();
    // Among the long tests is one that kills a recovery at each point there is, in a lab each.
    List<String> excluded = List.of(args[0].split(",", -1));
    Duration limit =
        excluded.contains(SlowRule.LONG) ? Duration.ofMinutes(30) : Duration.ofHours(3);
    Forks forks = new Forks(root.resolve("extras/recovery-testkit/jvm/bin/java"), excluded, limit);
    Runtime.getRuntime().addShutdownHook(new Thread(forks::close, "end-of-forks"));
    LabTests tests = new LabTests(root, excluded, forks, System.out);
    System.exit(tests.run(args.length == 1) ? 0 : 1);
  }

  /** {@return whether all held} */
  boolean run(boolean lab) throws IOException, InterruptedException {
    List<BuiltModule> modules = BuiltModule.in(root);
    List<ClassTime> times = new ArrayList<>();
    boolean held = true;
    if (lab) {
      Progress progress = runClasses(modules);
      if (forks.isClosed()) {
        return false;
      }
      times.addAll(progress.times());
      held = progress.allHeld();
    }
    for (BuiltModule module : modules) {
      times.addAll(Times.ofUnitTests(module));
    }
    SlowRule.printSlowest(times, screen);
    if (lab && excludedTags.contains(SlowRule.LONG)) {
      SlowRule.printUnexplained(times, screen);
    }
    return held;
  }

  private Progress runClasses(List<BuiltModule> modules) throws IOException, InterruptedException {
    Path lastTimes = root.resolve("target/lab-times-without-" + String.join("-", excludedTags));
    List<LabClass> classes = new ArrayList<>();
    for (BuiltModule module : modules) {
      module.labClasses().stream()
          .filter(each -> excludedTags.stream().noneMatch(each::isTagged))
          .forEach(classes::add);
    }
    screen.printf("%nLab tests: %d classes, %d at a time%n", classes.size(), AT_ONCE);
    Progress progress = new Progress(root, classes.size(), screen);
    ExecutorService workers = Executors.newFixedThreadPool(AT_ONCE);
    List<Future<?>> queue = new ArrayList<>();
    for (LabClass each : LabClass.longestFirst(classes, Times.read(lastTimes))) {
      queue.add(workers.submit(() -> run(each, progress)));
    }
    workers.shutdown();
    for (Future<?> each : queue) {
      await(each);
    }
    if (!forks.isClosed()) {
      progress.printFailed();
      Times.write(lastTimes, progress.times());
    }
    return progress;
  }

  private static void await(Future<?> run) throws InterruptedException {
    try {
      run.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a test class could not be run", e.getCause());
    }
  }

  private Progress run(LabClass each, Progress progress) throws IOException, InterruptedException {
    Path folder = each.module().folder().resolve("target/lab-tests");
    Path output = Files.createDirectories(folder).resolve(each.simpleName() + ".txt");
    long started = System.nanoTime();
    boolean held = forks.run(each, output);
    if (!forks.isClosed()) {
      progress.ended(each, held, (System.nanoTime() - started) / 1e9, output);
    }
    return progress;
  }
}
