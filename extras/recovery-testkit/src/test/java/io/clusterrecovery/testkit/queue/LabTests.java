package io.clusterrecovery.testkit.queue;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs the test classes of all modules from one queue: those of one {@link Selection.Suite}. Then
 * says which classes took longest. {@code bin/test} has built the modules before.
 */
final class LabTests {
  /** A usual lab keeps about 0.6 cores busy and waits otherwise, so three fill two cores. */
  private static final int AT_ONCE = 3;

  private final Path root;
  private final Selection selection;
  private final Forks forks;
  private final Passed passed;
  private final PrintStream screen;

  LabTests(Path root, Selection selection, Forks forks, Passed passed, PrintStream screen) {
    this.root = root;
    this.selection = selection;
    this.forks = forks;
    this.passed = passed;
    this.screen = screen;
  }

  /** Ends with 0 if all held, else with 1. {@link Selection} reads what is to run. */
  public static void main(String[] args) throws Exception {
    Path root = Path.of("").toAbsolutePath();
    Selection selection = Selection.ofSystemProperties();
    if (Boolean.getBoolean("list")) {
      selection.batches(Discovery.classesIn(root, selection.only())).forEach(LabTests::list);
      return;
    }
    Forks forks =
        new Forks(root.resolve("extras/recovery-testkit/jvm/bin/java"), limitOfBatch(selection));
    Runtime.getRuntime().addShutdownHook(new Thread(forks::close, "end-of-forks"));
    System.exit(
        new LabTests(root, selection, forks, Passed.ofSystemProperties(), System.out).run()
            ? 0
            : 1);
  }

  /** A long class can run a drill for each platform, version and release. */
  private static Duration limitOfBatch(Selection selection) {
    return selection.hasLongTests() || !selection.only().isEmpty()
        ? Duration.ofHours(3)
        : Duration.ofMinutes(30);
  }

  /** Prints a line for each class: how it runs, its module, its name, and its tests' tags. */
  private static void list(Batch batch) {
    String how = batch.needsLab() ? "lab" : batch.kind().name().toLowerCase(Locale.ROOT);
    for (LabClass each : batch.classes()) {
      List<String> words = new ArrayList<>(List.of(how, each.module().name(), each.simpleName()));
      each.testTags().stream()
          .sorted()
          .forEach(tag -> words.add(each.isTagged(tag) ? tag : "partly-" + tag));
      System.out.println(String.join(" ", words));
    }
  }

  /** {@return whether all held} */
  boolean run() throws IOException, InterruptedException {
    List<LabClass> classes = Discovery.classesIn(root, selection.only());
    List<Batch> batches = selection.batches(classes);
    if (batches.isEmpty() && !selection.only().isEmpty()) {
      screen.println("No module of the build has the test class " + selection.only());
      return false;
    }
    batches = withoutPassed(batches);
    Progress progress = runBatches(batches);
    if (forks.isClosed()) {
      return false;
    }
    if (selection.only().isEmpty()) {
      List<ClassTime> times = new ArrayList<>(progress.times());
      for (Batch each : batches) {
        if (each.kind() != Batch.Kind.WHOLE) {
          times.removeIf(time -> time.name().equals(each.name()));
          times.addAll(Times.ofUnitTests(each));
        }
      }
      if (selection.suite() != Selection.Suite.QUICK) {
        SlowRule.printSlowest(times, screen);
      }
      if (!selection.hasLongTests()) {
        SlowRule.printUnexplained(times, screen);
      }
    }
    progress.printFailed();
    return progress.allHeld();
  }

  private List<Batch> withoutPassed(List<Batch> batches) {
    List<Batch> open = new ArrayList<>();
    for (Batch each : batches) {
      if (passed.leavesOut(each, selection)) {
        screen.printf("Passed before, left out: %s %s%n", each.module().name(), each.simpleName());
      } else {
        open.add(each);
      }
    }
    return open;
  }

  private Progress runBatches(List<Batch> batches) throws IOException, InterruptedException {
    Path lastTimes = root.resolve("target/lab-times" + selection.suffix());
    screen.printf(
        "%nTests: %d classes in %d JVMs, %d at a time%n",
        batches.stream().mapToInt(each -> each.classes().size()).sum(), batches.size(), AT_ONCE);
    Progress progress = new Progress(root, batches.size(), screen);
    List<Batch> alone = new ArrayList<>();
    Queue<Batch> heavy = new ConcurrentLinkedQueue<>();
    Queue<Batch> usual = new ConcurrentLinkedQueue<>();
    for (Batch each : Batch.longestFirst(batches, Times.read(lastTimes))) {
      if (each.hasClassTagged("alone")) {
        alone.add(each);
      } else if (each.hasClassTagged("heavy")) {
        heavy.add(each);
      } else {
        usual.add(each);
      }
    }
    ExecutorService workers = Executors.newFixedThreadPool(AT_ONCE);
    List<Future<?>> lanes = new ArrayList<>();
    for (int lane = 0; lane < AT_ONCE; lane++) {
      // The control planes of several heavy labs would use up two cores just by running.
      List<Queue<Batch>> queues = lane == 0 ? List.of(heavy, usual) : List.of(usual);
      lanes.add(workers.submit(() -> runAll(queues, progress)));
    }
    workers.shutdown();
    for (Future<?> each : lanes) {
      await(each);
    }
    for (Batch each : alone) {
      run(each, progress);
    }
    if (!forks.isClosed() && selection.only().isEmpty()) {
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

  private Progress runAll(List<Queue<Batch>> queues, Progress progress)
      throws IOException, InterruptedException {
    for (Queue<Batch> queue : queues) {
      for (Batch next = queue.poll(); next != null; next = queue.poll()) {
        run(next, progress);
      }
    }
    return progress;
  }

  private void run(Batch each, Progress progress) throws IOException, InterruptedException {
    Path folder = each.module().folder().resolve("target/lab-tests" + selection.suffix());
    Path output = Files.createDirectories(folder).resolve(each.simpleName() + ".txt");
    passed.set(each, selection, false);
    long started = System.nanoTime();
    boolean held = forks.run(each, selection.excludedTags(each), output);
    if (!forks.isClosed()) {
      passed.set(each, selection, held);
      progress.ended(each, held, (System.nanoTime() - started) / 1e9, output);
    }
  }
}
