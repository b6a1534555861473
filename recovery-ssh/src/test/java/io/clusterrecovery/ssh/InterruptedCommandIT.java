package io.clusterrecovery.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.clusterrecovery.Change;
import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Prepared;
import io.clusterrecovery.RecoveryException;
import io.clusterrecovery.RecoveryStep;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.testkit.internal.machine.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The effect of an interrupt on a command that runs as root, through sudo, on a real host. */
@ExtendWith(OneHost.class)
class InterruptedCommandIT {
  private static final String LOCK = "/var/lib/cluster-recovery/lock";
  private static final Command LONG = Command.of("sh", "-c", "sleep 4711; true").asRoot();
  private static final Change CHANGE = Change.of("change", "change", "host", "old", "new");
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final OneHost.Target target;

  InterruptedCommandIT(OneHost.Target target) {
    this.target = target;
  }

  @AfterEach
  void clean() {
    target.host().script("pkill -xf 'sleep 4711'; rm -f /run/nologin " + LOCK).orThrow();
  }

  @Test
  void carryOut_interruptedWhileItPlans_endsTheCommand() throws Exception {
    RecoveryException failure = interrupted(true);

    assertThat(failure).isInstanceOf(RefusedException.class);
    Await.until("the command has ended", LIMIT, () -> !runs());
  }

  @Test
  void carryOut_interruptedDuringAChange_leavesTheCommandAndTheLock() throws Exception {
    RecoveryException failure = interrupted(false);

    assertThat(failure).hasMessageContaining("The command may still run");
    assertThat(runs()).isTrue();
    assertThat(target.host().run("test", "-s", LOCK).ok()).isTrue();
  }

  @Test
  void run_hostStillBoots_tellsWhatTheServerSays() {
    target
        .host()
        .script("echo 'System is booting up. See pam_nologin(8).' > /run/nologin")
        .orThrow();

    try (SshHost host = target.ssh()) {
      RefusedException refused =
          catchThrowableOfType(RefusedException.class, () -> host.run(Command.of("true")));

      assertThat(refused.found()).contains("System is booting up");
      assertThat(refused.next()).contains("Wait");
    }
  }

  private RecoveryException interrupted(boolean whilePlanning) throws Exception {
    try (SshHost host = target.ssh()) {
      CompletableFuture<RecoveryException> ended = new CompletableFuture<>();
      Step step = new Step(host, whilePlanning);
      Thread caller =
          new Thread(() ->
              ended.complete(
                  catchThrowableOfType(
                      RecoveryException.class, () -> RunContext.standalone().carryOut(step))));
      caller.start();
      Await.until("the command runs", LIMIT, this::runs);
      caller.interrupt();
      RecoveryException failure = ended.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      assertThat(failure.code()).isEqualTo(Code.INTERRUPTED);
      return failure;
    }
  }

  private boolean runs() {
    return target.host().run("pgrep", "-xf", "sleep 4711").ok();
  }

  private record Step(RemoteHost host, boolean whilePlanning) implements RecoveryStep<Boolean> {
    @Override
    public String operation() {
      return "run a long command";
    }

    @Override
    public List<RemoteHost> hosts() {
      return List.of(host);
    }

    @Override
    public Prepared<Boolean> prepare(RunContext run) {
      if (whilePlanning) {
        host.run(LONG);
      }
      return new Prepared<>(
          Plan.of(operation(), host.name()).change(CHANGE).build(),
          acting -> {
            acting.change(CHANGE, () -> host.run(LONG));
            return true;
          });
    }
  }
}
