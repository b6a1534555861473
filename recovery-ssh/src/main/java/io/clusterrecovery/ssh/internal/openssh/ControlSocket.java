package io.clusterrecovery.ssh.internal.openssh;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The socket of a multiplexed connection: ControlPath in ssh_config(5).
 *
 * @param log of a private connection; the person's shared one has none that the SDK can read
 */
record ControlSocket(Path path, Optional<SshLog> log) {
  /** The words for a channel that the server refuses, whatever its reason: OpenSSH's mux.c. */
  static final String REFUSED = "Session open refused by peer";

  /** ssh listens only after its login, and until its connection ends. */
  boolean isOpen() {
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      // A blocking channel would fail in an interrupted thread.
      channel.configureBlocking(false);
      channel.connect(UnixDomainSocketAddress.of(path));
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  boolean isShared() {
    return log.isEmpty();
  }

  /**
   * {@return the call of an ssh that uses this connection} If the connection refuses, ssh tries one
   * of its own; the ProxyCommand makes that fail.
   */
  List<String> client(List<String> options, String... command) {
    return Stream.of(
            List.of(
                "ssh",
                "-F",
                "/dev/null",
                "-T",
                "-oProxyCommand=false",
                "-oControlPath=" + SshPrograms.quote(path)),
            options,
            List.of("--", "multiplexed"),
            List.of(command))
        .flatMap(List::stream)
        .toList();
  }

  static String forwardOption(String host, int port) {
    return "-W[%s]:%s".formatted(host.replaceAll("[\\[\\]]", ""), port);
  }

  long logPosition() throws IOException {
    return log.isPresent() ? log.get().end() : 0;
  }

  /**
   * {@return whether each forwarding that has failed since a position was tried by the server} See
   * {@code channel_input_open_failure} in OpenSSH's channels.c. False if that is not known.
   */
  boolean foundNoListener(long since) throws IOException {
    return logged(since, "connect failed") && !wasProhibited(since);
  }

  boolean wasProhibited(long since) throws IOException {
    return logged(since, "administratively prohibited");
  }

  private boolean logged(long since, String reason) throws IOException {
    return log.isPresent()
        && log.get().read(since, log.get().end()).contains("open failed: " + reason);
  }
}
