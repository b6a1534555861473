package io.clusterrecovery.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Poll;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.Wait;
import io.clusterrecovery.internal.shared.threads.Concurrently;
import io.clusterrecovery.testkit.Lab;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CloseDuringLoginIT {
  @Test
  void close_duringTheLogin_leavesNoSession() {
    try (Lab lab = Lab.builder().start()) {
      lab.createBare("m0");
      SshHost host = SshHost.fromConfig("m0", lab.sshConfig()).build();
      CompletableFuture<SshHost> login = Concurrently.start(host::connect);
      RunContext.standalone()
          .await(
              Wait.named("the login has begun", Duration.ofMinutes(1)).every(Duration.ofMillis(1)),
              () ->
                  login.isDone()
                          || Thread.getAllStackTraces().keySet().stream()
                              .anyMatch(one -> one.getName().startsWith("ssh-connect-"))
                      ? Poll.done(true)
                      : Poll.notYet("no thread connects"));

      host.close();

      assertThat(login.exceptionally(closed -> host).join().transport().isConnected()).isFalse();
    }
  }
}
