package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Answers recoveries in other processes, each as a {@link ToldSite}, at the loopback address. */
final class SiteServer implements AutoCloseable {
  private final DrillSite site;
  private final ServerSocket server;

  private SiteServer(DrillSite site, ServerSocket server) {
    this.site = site;
    this.server = server;
  }

  static SiteServer start(DrillSite site) {
    try {
      SiteServer started =
          new SiteServer(site, new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
      thread("drill-site", started::accept);
      return started;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  int port() {
    return server.getLocalPort();
  }

  private static void thread(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.start();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        thread("drill-site-answers", () -> answer(socket));
      }
    } catch (IOException e) {
      // Closed: the drill ends.
    }
  }

  private void answer(Socket socket) {
    try (socket) {
      PrintStream answers = new PrintStream(socket.getOutputStream(), true, UTF_8);
      answers.println(SiteLine.of(SiteLine.FACTS, site.facts()));
      BufferedReader lines =
          new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        answers.println(answer(SiteLine.parse(line)));
      }
    } catch (IOException e) {
      // The recovery was killed. What it has asked for is done all the same.
    }
  }

  /** One at a time: whoever asks after a kill finds a host that was being made then. */
  private synchronized SiteLine answer(SiteLine asked) {
    return site.answer(asked);
  }

  @Override
  public void close() {
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
