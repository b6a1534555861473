package io.clusterrecovery.ssh.internal.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.ssh.Keygen;
import io.clusterrecovery.ssh.OneHost;
import io.clusterrecovery.ssh.SshAgent;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.Sshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Logging in with several keys to a server that ends the login after the third wrong one. */
@ExtendWith(OneHost.class)
class KeyOrderIT {
  private static final int PORT = 2312;

  @TempDir Path dir;
  private final OneHost.Target target;

  KeyOrderIT(OneHost.Target target) {
    this.target = target;
  }

  @Test
  void run_threeKeysInFilesAndInTheAgent_triesEachOnceAsSshDoes() throws IOException {
    List<Path> keys = List.of(newKey("rsa"), newKey("ecdsa"), newKey("ed25519"));
    String right = Files.readString(dir.resolve("ed25519.pub")).strip();
    target.inside("echo '" + right + "' >>~core/.ssh/authorized_keys");
    String hostKey = Sshd.newKey(target, "ed25519");
    try (SshAgent agent = SshAgent.start(dir);
        Sshd sshd = Sshd.start(target, PORT, List.of(hostKey), "MaxAuthTries 3")) {
      keys.forEach(agent::add);
      String files =
          keys.stream().map(k -> "IdentityFile " + k + "\n").collect(Collectors.joining());
      Path config = sshd.config(dir, hostKey, agent, files);
      String ssh = Keygen.run(Map.of(), "ssh", "-F", config.toString(), "host", "echo through");
      assertThat(ssh.strip()).isEqualTo("through");
      Sshd.assertTrusted(SshHost.fromConfig("host", config));
    }
  }

  @Test
  void run_moreWrongKeysThanTheServerAllows_saysWhichAndWhatToDo() throws IOException {
    List<Path> keys = List.of(newKey("rsa"), newKey("ecdsa"), newKey("ed25519"));
    String hostKey = Sshd.newKey(target, "ed25519");
    try (SshAgent agent = SshAgent.start(dir);
        Sshd sshd = Sshd.start(target, PORT, List.of(hostKey), "MaxAuthTries 3")) {
      keys.forEach(agent::add);
      Path config = sshd.config(dir, hostKey, agent, "");
      RefusedException refused = sshd.refused(SshHost.fromConfig("host", config));
      assertThat(refused.code()).isEqualTo(Code.HOST_ACCESS_DENIED);
      assertThat(refused.found()).contains("after too many keys");
      assertThat(refused.next()).contains("IdentitiesOnly");
    }
  }

  private Path newKey(String type) {
    Path file = dir.resolve(type);
    Keygen.newKey(file, "-t", type, "-N", "");
    return file;
  }
}
