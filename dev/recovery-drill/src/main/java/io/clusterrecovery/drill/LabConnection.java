package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterrecovery.Runbook;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;

/** A {@link LabCluster} from another process, which asks for new hosts over a socket. */
public final class LabConnection implements LostCluster.Connection {
  private final Socket socket;
  private final DrillRecovery recovery;

  private LabConnection(Socket socket) throws IOException {
    this.socket = socket;
    ToldSite site =
        new ToldSite(
            new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)),
            new PrintStream(socket.getOutputStream(), true, UTF_8));
    this.recovery = new DrillRecovery(site, LabCluster.PLATFORM, DrillOptions.Source.SNAPSHOT);
  }

  /** {@return whether the cluster with that folder is a lab} */
  public static boolean isIn(Path folder) {
    return Files.exists(folder.resolve(LabCluster.PORT));
  }

  /** {@return the lab with that folder} */
  public static LabConnection in(Path folder) {
    try {
      int port = Integer.parseInt(Files.readString(folder.resolve(LabCluster.PORT)));
      return new LabConnection(new Socket(InetAddress.getLoopbackAddress(), port));
    } catch (IOException e) {
      throw new UncheckedIOException("the drill with the lab of " + folder + " has ended", e);
    }
  }

  @Override
  public Runbook.Builder runbook() {
    return recovery.builder();
  }

  @Override
  public void close() {
    recovery.close();
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
