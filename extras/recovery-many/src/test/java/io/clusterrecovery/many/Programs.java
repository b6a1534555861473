package io.clusterrecovery.many;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Starts and ends the servers and commands of these tests. */
final class Programs {
  private Programs() {}

  static Process start(List<String> command, Map<String, String> environment, Path log)
      throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().remove("TEMPORAL_API_KEY");
    builder.environment().putAll(environment);
    return builder.start();
  }

  static void signal(Process process, String signal) throws IOException {
    assertThat(
            awaitEnd(
                new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid()).start()))
        .isZero();
  }

  /** {@return the exit status} */
  static int awaitEnd(Process process) {
    return process.onExit().orTimeout(2, TimeUnit.MINUTES).join().exitValue();
  }

  static String printed(Path log) {
    try {
      return Files.readString(log);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
