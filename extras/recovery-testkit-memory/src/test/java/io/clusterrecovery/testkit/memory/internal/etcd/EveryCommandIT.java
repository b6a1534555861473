package io.clusterrecovery.testkit.memory.internal.etcd;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** All cases of which {@link EveryCommandTest} takes a sample. */
// Takes about 1800 s: it runs 88,000 commands.
@Tag("full")
class EveryCommandIT {
  @ParameterizedTest
  @EnumSource(TypedCommand.Verb.class)
  void command_inEveryState_satisfiesTheOracle(TypedCommand.Verb verb) {
    EveryCommandTest.assertSound(
        Stream.of(1, 2, 3)
            .flatMap(size -> TypedCommand.all(size).stream())
            .filter(command -> command.verb() == verb)
            .toList());
  }
}
