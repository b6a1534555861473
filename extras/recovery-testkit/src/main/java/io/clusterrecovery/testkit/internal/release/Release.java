package io.clusterrecovery.testkit.internal.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;

/** A release of the SDK. A test that uses its jars has the tag {@code released}. */
public enum Release {
  FIRST("309d744"),
  SECOND("f5fb106d"),
  THIRD("cc16eef2"),
  FOURTH("fb3dfa33"),
  FIFTH("cf75667a"),
  SIXTH("5c7044ad"),
  SEVENTH("40aba07f"),
  EIGHTH("f0631a38b");

  private static final Path SCRIPT = Checkout.file("bin/released-jars");

  private final String commit;

  Release(String commit) {
    this.commit = commit;
  }

  /** {@return the release that every test run checks} */
  public static Release newest() {
    return values()[values().length - 1];
  }

  /** {@return this release and the later ones} Without {@code bin/test --long}, only the newest. */
  public List<Release> andLater() {
    return System.getenv("RELEASES_ALL") == null
        ? List.of(newest())
        : List.copyOf(EnumSet.range(this, newest()));
  }

  /**
   * {@return the folder with its jars} The first call builds them. A test of the lab has no way to
   * the network, so {@code bin/test} builds them before.
   */
  public Path folder() {
    try {
      Path log = Files.createTempFile("released-jars", ".log");
      try {
        return runScript(log);
      } finally {
        Files.delete(log);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while release " + commit + " was built", e);
    }
  }

  private Path runScript(Path log) throws IOException, InterruptedException {
    Process script =
        new ProcessBuilder(SCRIPT.toString(), commit).redirectError(log.toFile()).start();
    script.getOutputStream().close();
    String printed = new String(script.getInputStream().readAllBytes(), UTF_8);
    if (script.waitFor() != 0) {
      throw new IllegalStateException(
          "run 'bin/released-jars %s' once, outside of the tests%n%s"
              .formatted(commit, Files.readString(log)));
    }
    return Path.of(printed.strip());
  }

  /** {@return its modules and their libraries} */
  public List<Path> jars() {
    try (Stream<Path> files = Files.list(folder())) {
      return files.sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return commit;
  }
}
