package io.clusterrecovery.ssh.internal.login;

import com.jcraft.jsch.USocketFactory;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/**
 * Connects to an ssh-agent. JSch's own factory works only from a multi-release jar, which a fat jar
 * often is not.
 */
final class AgentSockets implements USocketFactory {
  @Override
  public SocketChannel connect(Path socket) throws IOException {
    try {
      return SocketChannel.open(UnixDomainSocketAddress.of(socket));
    } catch (UnsupportedOperationException e) {
      throw new IOException("this platform has no Unix sockets", e);
    }
  }

  @Override
  public ServerSocketChannel bind(Path socket) throws IOException {
    throw new IOException("the SDK offers no ssh-agent of its own");
  }
}
