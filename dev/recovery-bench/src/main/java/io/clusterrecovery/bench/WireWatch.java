package io.clusterrecovery.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sees what passes between this machine and the hosts of a lab, and the lab's AWS. */
final class WireWatch implements AutoCloseable {
  private final Process python;
  private final CompletableFuture<List<WirePacket>> packets;

  private WireWatch(Process python, BufferedReader lines) {
    this.python = python;
    this.packets =
        CompletableFuture.supplyAsync(
            () -> lines.lines().map(WirePacket::of).toList(), WireWatch::aside);
  }

  /** Begins to watch. */
  static WireWatch start(URI aws) throws IOException {
    Process python =
        new ProcessBuilder("python3", "-c", script(), aws.getHost(), "" + aws.getPort())
            .redirectErrorStream(true)
            .start();
    BufferedReader lines = python.inputReader();
    String first = lines.readLine();
    if (!"ready".equals(first)) {
      python.destroy();
      throw new IllegalStateException("the packets of the lab cannot be seen: " + first);
    }
    return new WireWatch(python, lines);
  }

  /** {@return what has passed; it is not watched any longer} */
  List<WirePacket> packets() {
    // Process.destroy() would close the pipe before the last packets are read.
    python.toHandle().destroy();
    return packets.join();
  }

  private static String script() throws IOException {
    try (InputStream script = WireWatch.class.getResourceAsStream("wire.py")) {
      if (script == null) {
        throw new IllegalStateException("wire.py is not there");
      }
      return new String(script.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static void aside(Runnable reading) {
    Thread thread = new Thread(reading, "wire");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() {
    python.destroy();
  }
}
