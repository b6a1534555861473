package io.clusterrecovery.testkit.memory.internal.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.clusterrecovery.Command;
import io.clusterrecovery.CommandResult;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RemoteHost;
import io.clusterrecovery.etcd.HistoryCheck;
import io.clusterrecovery.etcd.MemberHealth;
import io.clusterrecovery.etcd.RestoreMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Host b is stopped and is to be emptied. A read that fails shows nothing of its history. */
class UnreadDataTest {
  private final World world = new World(new Random(1), 1_000, Set.of());

  @ParameterizedTest
  @CsvSource({
    // reads that fail, the data, whether a person names the side
    "0, SOUND, false, ''",
    "0, DATABASE_DAMAGED, false, ''",
    "1, SOUND, false, ''",
    "99, SOUND, false, FILE_UNREADABLE",
    "99, SOUND, true, ''"
  })
  void plan_table(int failures, MemberHealth.Data data, boolean named, String refusal) {
    world.faults().calm();
    world.etcd().found(Stream.of("a", "b", "c").map(world::machine).toList());
    world.scheduler().pass(Duration.ofSeconds(30));
    world.write(world.machine("a"));
    world.etcd().stop(world.machine("b"));
    world.machine("b").condition = data;
    RestoreMethod method = mock(RestoreMethod.class);
    when(method.dataDirectory(any())).thenReturn(Optional.of("/var/lib/etcd"));
    HistoryCheck.Builder check =
        HistoryCheck.by(method)
            .staying("a", world.host("a"), () -> Operator.etcd(world, "a"))
            .leaving("b", failing(world.host("b"), failures));
    if (named) {
      check.keepClusterOf("a");
    }
    List<Refusal> refusals = new ArrayList<>();

    world
        .scheduler()
        .run(new Program("plan"), () -> refusals.addAll(check.build().plan().refusals()));

    assertThat(world.violations()).isEmpty();
    assertThat(refusals.stream().map(one -> one.code().name()).collect(Collectors.joining()))
        .isEqualTo(refusal);
  }

  private static RemoteHost failing(RemoteHost real, int failures) {
    AtomicInteger left = new AtomicInteger(failures);
    RemoteHost host = mock(RemoteHost.class, delegatesTo(real));
    doAnswer(
            call -> {
              Command command = call.getArgument(0);
              return command.arguments().contains("/var/lib/etcd/member/snap/db")
                      && left.getAndDecrement() > 0
                  ? new CommandResult(137, "", "Killed", Duration.ZERO)
                  : real.run(command);
            })
        .when(host)
        .run(any(Command.class));
    return host;
  }
}
