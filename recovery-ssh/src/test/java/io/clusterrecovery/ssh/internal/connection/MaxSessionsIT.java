package io.clusterrecovery.ssh.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Command;
import io.clusterrecovery.Upload;
import io.clusterrecovery.ssh.OneHost;
import io.clusterrecovery.ssh.SshHost;
import io.clusterrecovery.ssh.Sshd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A server that lets a connection run fewer commands at a time than the SDK would. */
@ExtendWith(OneHost.class)
class MaxSessionsIT {
  private static final int PORT = 2314;

  @TempDir Path dir;
  private final OneHost.Target target;
  private final String key;

  MaxSessionsIT(OneHost.Target target) {
    this.target = target;
    this.key = Sshd.newKey(target, "ed25519");
  }

  @Test
  void run_moreCommandsThanTheServerAllows_waitsForAPlace() {
    try (Sshd sshd = Sshd.start(target, PORT, List.of(key), "MaxSessions 2");
        SshHost host = host()) {
      assertThat(sshd.name()).contains("" + PORT);
      host.connect();
      List<CompletableFuture<String>> all =
          IntStream.range(0, 5)
              .mapToObj(i ->
                  CompletableFuture.supplyAsync(
                      () -> host.run(Command.of("sh", "-c", "sleep 2; echo " + i)).text(),
                      work -> new Thread(work, "command-" + i).start()))
              .toList();
      assertThat(all).extracting(CompletableFuture::join).containsExactly("0", "1", "2", "3", "4");
    }
  }

  @Test
  void transfer_oneCommandAtATime_isWhole() throws IOException {
    byte[] bytes = new byte[3 << 20];
    new Random(4).nextBytes(bytes);
    Path file = Files.write(dir.resolve("file"), bytes);
    try (Sshd sshd = Sshd.start(target, PORT, List.of(key), "MaxSessions 1");
        SshHost host = host()) {
      assertThat(sshd.name()).contains("" + PORT);
      host.upload(Upload.of(file, "/tmp/one-at-a-time"), progress -> {});
      assertThat(host.run(Command.of("stat", "-c", "%s", "/tmp/one-at-a-time")).text())
          .isEqualTo("" + bytes.length);
    }
  }

  private SshHost host() {
    return target
        .builder()
        .port(PORT)
        .identity(target.lab().sshKey())
        .hostKey(Sshd.fingerprint(target, key))
        .connectLimit(Duration.ofSeconds(1))
        .build();
  }
}
