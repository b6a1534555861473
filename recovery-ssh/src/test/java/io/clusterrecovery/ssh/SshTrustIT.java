package io.clusterrecovery.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.RefusedException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(OneHost.class)
class SshTrustIT {
  private static final Duration LIMIT = Duration.ofMillis(800);
  private static final Duration WITHOUT_LIMIT = Duration.ofSeconds(SshHost.DEFAULT_CONNECT_SECONDS);
  private static final Command TOUCH = Command.of("touch", "/tmp/was-run");

  @TempDir Path dir;
  private final OneHost.Target target;

  SshTrustIT(OneHost.Target target) {
    this.target = target;
  }

  @Test
  void run_hostUnknown_isRefusedWithItsFingerprint() {
    RefusedException refused = refused(target.knowing(dir.resolve("absent")));
    assertThat(refused.code()).isEqualTo(Code.HOST_KEY_UNKNOWN);
    assertThat(refused.found()).contains(target.host().hostKeyFingerprint());
    assertThat(target.host().run("test", "-e", "/tmp/was-run").ok()).isFalse();
  }

  @Test
  void run_userUnknown_isDenied() {
    SshHost host =
        SshHost.at(target.host().address())
            .user("nobody-here")
            .identity(target.lab().sshKey())
            .knownHosts(target.lab().knownHosts())
            .build();
    RefusedException refused = refused(host);
    assertThat(refused.code()).isEqualTo(Code.HOST_ACCESS_DENIED);
    assertThat(refused.found()).contains("nobody-here");
  }

  @Test
  void run_nobodyAtTheAddress_isUnreachableWithinTheLimit() {
    String nobody = target.host().address().replaceAll("\\d+$", "250");
    assertUnreachable(SshHost.at(nobody));
  }

  @Test
  void run_portClosed_isUnreachable() {
    assertUnreachable(SshHost.at(target.host().address()).port(2222));
  }

  @Test
  void run_nameUnknown_isUnreachable() {
    assertUnreachable(SshHost.at("no-such-host.invalid"));
  }

  private void assertUnreachable(SshHostBuilder builder) {
    SshHost host =
        builder
            .user("core")
            .identity(target.lab().sshKey())
            .knownHosts(target.lab().knownHosts())
            .connectLimit(LIMIT)
            .build();
    long start = System.nanoTime();
    RefusedException refused = refused(host);
    assertThat(refused.code()).isEqualTo(Code.HOST_UNREACHABLE);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(WITHOUT_LIMIT);
  }

  private static RefusedException refused(SshHost host) {
    try (host) {
      return catchThrowableOfType(RefusedException.class, () -> host.run(TOUCH));
    }
  }
}
