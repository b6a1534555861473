package io.clusterrecovery.testkit.internal.aws;

import io.clusterrecovery.testkit.internal.machine.Await;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A moto server in a process of its own, which ends with this one, however that ends. */
public final class MotoServer implements AutoCloseable {
  private static final Duration END_LIMIT = Duration.ofSeconds(10);

  private final URI uri;
  private final long pid;

  private MotoServer(URI uri, long pid) {
    this.uri = uri;
    this.pid = pid;
  }

  /** Where {@code bin/lab-install} puts the virtual environment that moto lives in. */
  public static Path installed() {
    return LabPaths.cache().resolve("venv-moto-5.2.7/bin");
  }

  public static MotoServer start(Path bin, Path log) {
    Path python = bin.resolve("python");
    if (!Files.isExecutable(python)) {
      throw new IllegalStateException("no moto in " + bin + ": run bin/lab-install");
    }
    try {
      List<String> copy = List.of(MotoTemplate.copy(python, log).split(" ", -1));
      URI uri = URI.create("http://127.0.0.1:" + copy.get(0));
      return new MotoServer(uri, Long.parseLong(copy.get(1)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + python, e);
    }
  }

  public URI uri() {
    return uri;
  }

  public long pid() {
    return pid;
  }

  @Override
  public void close() {
    Optional<ProcessHandle> server = ProcessHandle.of(pid);
    server.ifPresent(ProcessHandle::destroyForcibly);
    Await.holds(END_LIMIT, () -> server.filter(ProcessHandle::isAlive).isEmpty());
  }
}
