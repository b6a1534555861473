package io.clusterrecovery.ssh.internal.tunnel;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.ssh.internal.Failures;
import java.io.IOException;
import java.net.Socket;

/** Connections go on from this machine. */
public record DirectWay(String host, int port, Failures failures) implements TunnelWay {

  @Override
  public void serve(Socket socket, Runnable onOpen) throws IOException, InterruptedException {
    try (Socket there = connect()) {
      onOpen.run();
      if (there.equals(new DirectStream(socket, there).untilEnd())) {
        throw failures.failed(
            Code.CONNECTION_LOST,
            "the connection broke during a transfer to " + target() + ".",
            "how much of the data arrived",
            "Connect to the tunnel again.");
      }
    }
  }

  private Socket connect() {
    try {
      return new Socket(host, port);
    } catch (IOException e) {
      throw failures.refused(
          Code.TUNNEL_REFUSED,
          "it cannot connect to " + target() + ": " + FailureText.of(e) + ".",
          "Check that the name resolves on this machine and that a server listens at this address.",
          e);
    }
  }

  private String target() {
    return host + ":" + port;
  }

  @Override
  public void close() {}
}
