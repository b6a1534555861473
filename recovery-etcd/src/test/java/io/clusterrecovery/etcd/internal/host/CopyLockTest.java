package io.clusterrecovery.etcd.internal.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Code;
import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.StepFailedException;
import io.clusterrecovery.TimedOutException;
import io.clusterrecovery.etcd.internal.platform.DataDirectoryScripts;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** However a script fails, the message names its action and not its text. */
class CopyLockTest {
  @Test
  void run_scriptFails_namesTheAction() {
    assertThatThrownBy(
            () -> copy(command -> new CommandResult(1, "", "cp: No space", Duration.ZERO)))
        .hasMessageContaining("On m1, copying etcd's data failed with exit status 1: cp: No space.")
        .hasMessageContaining("Begun, with unknown result: copying etcd's data.")
        .hasMessageNotContaining("sh -c");
  }

  @Test
  void run_limitIsReached_namesTheAction() {
    Function<Command, CommandResult> slow =
        command -> {
          throw new TimedOutException(
              command + " on m1", command.limit(), "still running", List.of(), "Wait.", null);
        };

    assertThatThrownBy(() -> copy(slow))
        .isInstanceOf(TimedOutException.class)
        .hasMessageContaining("for: copying etcd's data on m1. Last seen: still running.");
  }

  @Test
  void run_connectionBreaks_namesTheAction() {
    Function<Command, CommandResult> broken =
        command -> {
          throw new StepFailedException(
              Code.CONNECTION_LOST,
              "broke during: " + command,
              List.of(),
              "its end",
              "Look.",
              null);
        };

    assertThatThrownBy(() -> copy(broken))
        .isInstanceOf(StepFailedException.class)
        .hasMessageStartingWith("CONNECTION_LOST: broke during: copying etcd's data")
        .hasMessageContaining("Begun, with unknown result: its end.");
  }

  private static void copy(Function<Command, CommandResult> answer) {
    RemoteHost host = mock(RemoteHost.class);
    when(host.name()).thenReturn("m1");
    when(host.run(any())).thenAnswer(call -> answer.apply(call.getArgument(0)));
    CopyLock.run(host, "copying etcd's data", DataDirectoryScripts.COPY_ASIDE, "/data", "/old");
  }
}
