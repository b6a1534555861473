package io.clusterrecovery.ssh.internal.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.clusterrecovery.RefusedException;
import io.clusterrecovery.ssh.Keygen;
import io.clusterrecovery.ssh.SshAgent;
import io.clusterrecovery.ssh.internal.Failures;
import io.clusterrecovery.testkit.internal.machine.ChildJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginKeysIT {
  @TempDir Path dir;

  @Test
  void load_oneKeyLockedAndOneAbsent_usesTheThirdAndSaysWhatIsLeftOut() {
    Path locked = newKey("locked", "secret");
    Path open = newKey("open", "");
    LoginKeys keys = load(locked, dir.resolve("absent"), open);
    assertThat(keys.names()).isEqualTo(open.toString());
    assertThat(keys.notTried())
        .isEqualTo(" Not tried: the key " + locked + " is protected by a passphrase.");
    assertThat(load(open).notTried()).isEmpty();
  }

  @Test
  void load_noKeyIsUsable_isRefusedAndNamesEach() {
    Path locked = newKey("locked", "secret");
    assertThatExceptionOfType(RefusedException.class)
        .isThrownBy(() -> load(locked, dir.resolve("absent")))
        .withMessageContaining("is protected by a passphrase")
        .withMessageContaining("absent does not exist")
        .withMessageContaining("no ssh-agent is set");
  }

  @Test
  void load_withoutMultiReleaseJars_usesTheAgentOrNamesTheCure() throws Exception {
    try (SshAgent agent = SshAgent.start(dir)) {
      agent.add(newKey("open", ""));
      ProcessBuilder java =
          ChildJvm.of(
              "-Djdk.util.jar.enableMultiRelease=false",
              AgentMain.class.getName(),
              agent.socket().toString());

      assertThat(run(java)).contains("keys: 1");

      java.command().replaceAll(word -> word.replace("bcprov", "absent"));
      assertThat(run(java)).contains("Multi-Release: true");
    }
  }

  private String run(ProcessBuilder java) throws Exception {
    Path output = dir.resolve("output");
    assertThat(
            java.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start()
                .waitFor(1, TimeUnit.MINUTES))
        .isTrue();
    return Files.readString(output);
  }

  static final class AgentMain {
    private AgentMain() {}

    public static void main(String[] socket) {
      Login login = Login.with(Optional.empty(), Optional.of(Path.of(socket[0])));
      System.out.println("keys: " + new KeyFinder(login, new Failures("host")).find().size());
    }
  }

  private static LoginKeys load(Path... files) {
    List<KeyFile> keys = List.of(files).stream().map(f -> new KeyFile(f, null)).toList();
    return LoginKeys.load(new Login(false, keys, List.of(), null, false), new Failures("host"));
  }

  private Path newKey(String name, String passphrase) {
    Path file = dir.resolve(name);
    Keygen.newKey(file, "-t", "ed25519", "-N", passphrase);
    return file;
  }
}
