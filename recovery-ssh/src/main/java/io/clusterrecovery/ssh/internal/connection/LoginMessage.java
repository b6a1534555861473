package io.clusterrecovery.ssh.internal.connection;

import com.jcraft.jsch.UserInfo;
import org.jspecify.annotations.Nullable;

/**
 * The last message that a server has sent during the login. OpenSSH sends PAM's reason for a
 * refusal in this way ({@code userauth_finish} in auth2.c). Answers no question.
 */
final class LoginMessage implements UserInfo {
  private static final int MOST = 200;

  private volatile String text = "";

  /** {@return the message in one line; empty if there was none} */
  String text() {
    return text;
  }

  /** systemd writes this into {@code /run/nologin} (tmpfiles.d/systemd-nologin.conf). */
  boolean saysBooting() {
    return text.contains("System is booting up");
  }

  @Override
  public void showMessage(String message) {
    String line = message.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
    text = line.length() > MOST ? line.substring(0, MOST) + "…" : line;
  }

  @Override
  public @Nullable String getPassphrase() {
    return null;
  }

  @Override
  public @Nullable String getPassword() {
    return null;
  }

  @Override
  public boolean promptPassword(String message) {
    return false;
  }

  @Override
  public boolean promptPassphrase(String message) {
    return false;
  }

  @Override
  public boolean promptYesNo(String message) {
    return false;
  }
}
