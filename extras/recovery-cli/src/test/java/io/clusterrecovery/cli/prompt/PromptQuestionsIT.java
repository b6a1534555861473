package io.clusterrecovery.cli.prompt;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.internal.machine.TypedTerminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// Takes about 40 s: a host boots, and the prompt starts.
@Tag("long")
class PromptQuestionsIT {
  private static final String PASSWORD = "open-4711";
  private static final Pattern QUESTION = Pattern.compile("(Password[^\n]*: |\njshell> )\\z");

  @Test
  void questions_ofSshAndForSudo_areAnsweredUnseenAndStayOutOfTheHistory(@TempDir Path home)
      throws IOException {
    try (Lab lab = Lab.builder().start()) {
      lab.createBare("m0")
          .script(
              """
              echo core:%s | chpasswd
              echo 'core ALL=(ALL) ALL' > /etc/sudoers.d/core
              sed -i '1i UsePAM yes\\nKbdInteractiveAuthentication yes\\nAuthenticationMethods publickey,keyboard-interactive' /etc/ssh/sshd_config
              systemctl restart ssh
              """
                  .formatted(PASSWORD))
          .orThrow();
      Path config =
          Files.writeString(
              home.resolve("config"), "BatchMode no\n" + Files.readString(lab.sshConfig()));
      // ssh finds its home in /etc/passwd.
      Path ssh =
          Files.writeString(
              home.resolve("ssh"), "#!/bin/sh\nexec /usr/bin/ssh -F " + config + " \"$@\"\n");
      assertThat(ssh.toFile().setExecutable(true)).isTrue();
      Map<String, String> environment =
          Map.of(
              "HOME",
              home.toString(),
              "JAVA_TOOL_OPTIONS",
              "-Duser.home=" + home,
              "PATH",
              home + ":" + System.getenv("PATH"));
      try (TypedTerminal terminal =
          new TypedTerminal(
              List.of(Path.of("target/cluster-recovery/bin/shell").toAbsolutePath().toString()),
              home,
              environment,
              Duration.ofMinutes(4))) {
        String screen =
            terminal.awaitPrompt()
                + terminal.type("systemSsh()")
                + terminal.type("askSudoPassword()", QUESTION)
                + terminal.type(PASSWORD)
                + terminal.type("host(\"m0\").run(Command.of(\"id\").asRoot()).text()", QUESTION)
                + terminal.type(PASSWORD)
                + terminal.type("/history");

        assertThat(screen)
            .contains("Logging in to m0", "Logged in.", "uid=0(root)")
            .doesNotContain("4711");
      }
    }
  }
}
