package io.clusterrecovery.testkit.memory.internal.etcd;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullUnmarked;

/**
 * A program of an operator: the SDK, with all threads that it starts. It can be killed between any
 * two of its steps. What it has sent by then still arrives.
 */
@NullUnmarked
final class Program {
  private static final InheritableThreadLocal<Place> PLACE =
      new InheritableThreadLocal<>() {
        @Override
        protected Place childValue(Place parent) {
          return parent == null ? null : parent.child();
        }
      };

  private final String name;
  private int stepsLeft;
  private Runnable whenKilled = () -> {};
  private boolean dead;

  /**
   * A program that is not started yet.
   *
   * @param steps after how many steps it is killed
   */
  Program(String name, int steps) {
    this.name = name;
    this.stepsLeft = steps;
  }

  /** One that nobody kills. */
  Program(String name) {
    this(name, Integer.MAX_VALUE);
  }

  /** Has something done at the moment when it is killed. */
  void whenKilled(Runnable does) {
    whenKilled = does;
  }

  /** Counts one step. */
  void step() {
    if (!dead && --stepsLeft == 0) {
      whenKilled.run();
      dead = true;
    }
  }

  /** It has ended by itself, and takes its threads with it. */
  void end() {
    dead = true;
  }

  boolean isDead() {
    return dead;
  }

  /** The end of its threads, which no code expects. */
  static final class Crash extends Error {
    private static final long serialVersionUID = 1L;

    Crash(String message) {
      super(message);
    }
  }

  Error crash() {
    return new Crash(name + " was killed");
  }

  Thread thread(ThreadGroup group, Runnable work) {
    Place first = new Place(this, List.of());
    Thread thread =
        new Thread(
            group,
            () -> {
              PLACE.set(first);
              work.run();
            },
            name);
    thread.setDaemon(true);
    return thread;
  }

  @Override
  public String toString() {
    return name;
  }

  static boolean isHere() {
    return PLACE.get() != null;
  }

  static Place here() {
    Place place = PLACE.get();
    if (place == null) {
      throw new IllegalStateException("no program has started this thread");
    }
    return place;
  }

  /**
   * A thread's place among those of its program: the how many-th child of which parent. It is the
   * same each time, whatever the machine's own scheduler does.
   */
  static final class Place implements Comparable<Place> {
    private final Program program;
    private final List<Integer> path;
    private int children;

    private Place(Program program, List<Integer> path) {
      this.program = program;
      this.path = path;
    }

    private Place child() {
      List<Integer> longer = new ArrayList<>(path);
      longer.add(children++);
      return new Place(program, List.copyOf(longer));
    }

    Program program() {
      return program;
    }

    @Override
    public int compareTo(Place other) {
      int byName = program.name.compareTo(other.program.name);
      for (int i = 0; byName == 0 && i < Math.min(path.size(), other.path.size()); i++) {
        byName = path.get(i).compareTo(other.path.get(i));
      }
      return byName != 0 ? byName : path.size() - other.path.size();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Place place && compareTo(place) == 0;
    }

    @Override
    public int hashCode() {
      return path.hashCode();
    }

    @Override
    public String toString() {
      return program.name + path;
    }
  }
}
