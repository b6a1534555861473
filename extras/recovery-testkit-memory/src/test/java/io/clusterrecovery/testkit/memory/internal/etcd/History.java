package io.clusterrecovery.testkit.memory.internal.etcd;

import io.clusterrecovery.testkit.memory.internal.etcd.Operator.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullUnmarked;

/**
 * One history, made of its seed alone: a cluster works, a disaster strikes, and an operator
 * recovers it while more goes wrong. Then all is calm, and the operator goes on as the SDK advises.
 */
@NullUnmarked
final class History {
  private static final int ROUNDS = 8;
  private static final int MOST_STEPS = 400;

  private final long seed;
  private final Random random;
  private final World world;
  private final List<Machine> founders = new ArrayList<>();

  /**
   * A history that has not begun.
   *
   * @param without the rules of the SDK that it takes out
   */
  History(long seed, Set<Rule> without) {
    this.seed = seed;
    this.random = new Random(seed);
    this.world = new World(random, 20 + random.nextInt(200), without);
  }

  World world() {
    return world;
  }

  /** Runs it, with files in that folder; what it has violated is in the world. */
  void run(Path folder) throws IOException {
    int size = random.nextInt(4) == 0 ? 5 : 3;
    for (int i = 0; i < size; i++) {
      founders.add(world.machine("" + (char) ('a' + i)));
    }
    world.etcd().found(founders);
    world.scheduler().pass(Duration.ofSeconds(10));
    work(random.nextInt(6));
    // Data without a write is no source.
    world.write(founders.get(0));
    Optional<Path> snapshot = random.nextInt(3) == 0 ? Optional.empty() : saved(folder);
    work(random.nextInt(6));
    Disaster disaster = new Disaster(world, founders.subList(1, size), random);
    disaster.strike();
    world.scheduler().pass(Duration.ofSeconds(random.nextInt(10)));
    Trouble trouble = new Trouble(world, disaster, random);
    ModelPlatform platform = new ModelPlatform(world);
    world.slowWork = Optional.of(new Comeback(world, disaster, trouble, random));
    List<String> newMembers = newMembers(disaster);
    giveFlaw(newMembers);
    Operator operator = Operator.after(world, disaster, platform, snapshot, newMembers, folder);
    boolean killed = random.nextInt(2) == 0;
    Program first =
        killed ? new Program("first", 1 + random.nextInt(MOST_STEPS)) : new Program("first");
    trouble.begin();
    Ended ended = operator.run(first);
    trouble.end();
    world.faults().calm();
    new AdviceFollower(world, disaster, operator).follow(ended, ROUNDS);
    world.afterAll();
  }

  /** One history of four has a host that is set up wrongly, and never was a member. */
  private void giveFlaw(List<String> newMembers) {
    List<Machine> fresh =
        newMembers.stream().map(world::machine).filter(m -> m.data == null).toList();
    if (!fresh.isEmpty() && random.nextInt(4) == 0) {
      List<Flaw> flaws = List.of(Flaw.PEER_PORT, Flaw.QUOTA, Flaw.VERSION);
      fresh.get(random.nextInt(fresh.size())).flaw = flaws.get(random.nextInt(flaws.size()));
    }
  }

  /** Clients write, and some members have slow disks meanwhile. */
  private void work(int writes) {
    for (int i = 0; i < writes; i++) {
      founders.forEach(m -> m.slow = false);
      if (random.nextInt(3) == 0) {
        founders.get(random.nextInt(founders.size())).slow = true;
      }
      world.scheduler().pass(Duration.ofSeconds(2));
      world.write(founders.get(random.nextInt(founders.size())));
    }
    founders.forEach(m -> m.slow = false);
  }

  private Optional<Path> saved(Path folder) throws IOException {
    Path file = folder.resolve("snapshot.db");
    Files.write(file, SnapshotFile.of(founders.get(0).data.agreed(), world));
    return Optional.of(file);
  }

  /** Members for as many hosts as there were; a host that was fenced may serve again. */
  private List<String> newMembers(Disaster disaster) {
    List<String> names = new ArrayList<>();
    int wanted = random.nextInt(founders.size());
    for (String name : disaster.fates().keySet()) {
      boolean again =
          disaster.fates().get(name) == Disaster.Fate.STOPPED
              || disaster.fates().get(name) == Disaster.Fate.RUNS;
      if (names.size() < wanted) {
        String free = "" + (char) ('p' + names.size());
        names.add(again && random.nextBoolean() ? name : world.machine(free).name());
      }
    }
    return names;
  }

  @Override
  public String toString() {
    return "history " + seed;
  }
}
