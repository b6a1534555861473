package io.clusterrecovery.chaos;

import io.clusterrecovery.Clock;
import io.clusterrecovery.bench.BenchSnapshot;
import io.clusterrecovery.bench.PartMissingException;
import io.grpc.StatusRuntimeException;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A real server of Temporal at this machine's loopback address, with its database in a folder. */
final class TemporalServer implements AutoCloseable {
  /** The files of {@code bin/lab-install --temporal}: from conda-forge, or from source. */
  private static final List<String> INSTALLED =
      List.of("temporal-1.7.0/usr/local/bin", "temporal-1.5.1/usr/local/bin");

  private static final Duration START_LIMIT = Duration.ofMinutes(2);
  private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

  private final Path folder;
  private final int port;
  private final Part process;

  private TemporalServer(Path program, Path folder, int port) {
    this.folder = folder;
    this.port = port;
    this.process =
        new Part(
            "server",
            List.of(
                program.toString(),
                "server",
                "start-dev",
                "--db-filename=" + folder.resolve("temporal.db"),
                "--ip=127.0.0.1",
                "--port=" + port,
                "--headless",
                "--log-level=warn"),
            folder.resolve("temporal.log"));
  }

  /** Starts one, and returns when it answers. */
  static TemporalServer in(Path folder) {
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    TemporalServer server = new TemporalServer(program(), folder, freePort());
    server.process.start();
    try {
      awaitAnswer(server.address());
      return server;
    } catch (RuntimeException e) {
      server.close();
      throw e;
    }
  }

  /** Returns when the server at that address answers. */
  static void awaitAnswer(String address) {
    WorkflowServiceStubs stubs = stubs(address);
    Clock clock = Clock.system();
    Duration limit = clock.elapsed().plus(START_LIMIT);
    try {
      while (true) {
        try {
          stubs.connect(CALL_LIMIT);
          return;
        } catch (StatusRuntimeException e) {
          if (clock.elapsed().compareTo(limit) > 0) {
            throw new IllegalStateException("Temporal's server does not answer", e);
          }
        }
      }
    } finally {
      stubs.shutdownNow();
    }
  }

  /** The program, from the PATH or else from the lab's cache. */
  private static Path program() {
    return Stream.concat(
            Stream.of(System.getenv("PATH").split(":", -1)).map(Path::of),
            INSTALLED.stream().map(BenchSnapshot.cache()::resolve))
        .map(each -> each.resolve("temporal"))
        .filter(Files::isExecutable)
        .findFirst()
        .orElseThrow(() ->
            new PartMissingException(
                "Temporal's server is missing: run bin/lab-install --temporal, or put the"
                    + " program temporal on the PATH"));
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  Part process() {
    return process;
  }

  /** {@return a new client of the server at that address} */
  static WorkflowClient client(String address) {
    return WorkflowClient.newInstance(stubs(address));
  }

  private static WorkflowServiceStubs stubs(String address) {
    return WorkflowServiceStubs.newServiceStubs(
        WorkflowServiceStubsOptions.newBuilder().setTarget(address).build());
  }

  /** {@return how large its database is} */
  long databaseBytes() {
    try (Stream<Path> files = Files.list(folder)) {
      long sum = 0;
      for (Path file : files.filter(f -> f.toString().contains("temporal.db")).toList()) {
        sum += Files.size(file);
      }
      return sum;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    process.end();
  }
}
