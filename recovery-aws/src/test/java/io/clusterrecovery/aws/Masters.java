package io.clusterrecovery.aws;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The servers that health checks find: ports that take connections, until they fail. */
final class Masters implements AutoCloseable {
  private static final Duration END_LIMIT = Duration.ofSeconds(10);

  private final List<Port> serving = new ArrayList<>();

  void serve(String ip, int port) throws IOException {
    ServerSocket master = new ServerSocket();
    master.bind(new InetSocketAddress(ip, port));
    Thread accepting = new Thread(() -> accept(master), "master " + ip);
    accepting.setDaemon(true);
    accepting.start();
    serving.add(new Port(master, accepting));
  }

  // Nobody else takes the connections out of the queue, which holds no more than fifty.
  private static void accept(ServerSocket master) {
    while (!master.isClosed()) {
      try {
        master.accept().close();
      } catch (IOException e) {
        // Closed, or a check that hung up first; the next round tells.
      }
    }
  }

  void fail(String ip, int port) {
    InetSocketAddress failing = new InetSocketAddress(ip, port);
    serving.stream()
        .filter(master -> master.socket().getLocalSocketAddress().equals(failing))
        .forEach(Port::free);
  }

  @Override
  public void close() {
    serving.forEach(Port::free);
  }

  private record Port(ServerSocket socket, Thread accepting) {

    /** Linux frees the port when the thread has left the call that waits for connections. */
    void free() {
      try {
        socket.close();
        accepting.join(END_LIMIT.toMillis());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
