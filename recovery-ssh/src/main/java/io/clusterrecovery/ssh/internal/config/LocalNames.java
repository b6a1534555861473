package io.clusterrecovery.ssh.internal.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The names of this machine and its user, for an OpenSSH configuration. */
final class LocalNames {
  private LocalNames() {}

  static String user() {
    return System.getProperty("user.name");
  }

  static String userId() {
    try {
      return String.valueOf(Files.getAttribute(Path.of("/proc/self"), "unix:uid"));
    } catch (IOException | UnsupportedOperationException e) {
      throw SshConfig.unreadable("this machine does not tell the user's number, for %i.", e);
    }
  }

  static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      throw SshConfig.unreadable("this machine does not tell its name, for %l.", e);
    }
  }
}
