package io.clusterrecovery.ssh.internal.openssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginTerminalTest {
  @Test
  void dialog_besideAnotherLogin_erasesOnlyTheLineOfProgress(@TempDir Path folder)
      throws IOException {
    Path screen = Files.writeString(folder.resolve("tty"), "3 s");
    LoginTerminal terminal = new LoginTerminal(screen.toFile());

    terminal.announce("m0");
    terminal.show("Open this ");
    assertThat(terminal.isThere()).isTrue();
    terminal.show("link.");

    assertThat(Files.readString(screen))
        .isEqualTo("3 s\r\u001b[KLogging in to m0 with ssh.\nOpen this link.");
  }
}
