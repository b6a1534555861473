package io.clusterrecovery.temporal.internal.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.temporal.ClusterStatus;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScreenTest {
  @ParameterizedTest
  @CsvSource({"STOPPED, true", "DONE, false"})
  void printStatus_endedCluster_saysHowToResumeOnlyIfItHasStopped(
      ClusterStatus.State state, boolean told) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    new Screen(new PrintStream(out, true, UTF_8), false)
        .printStatus("eu", List.of(ClusterStatus.of("shop", "site/shop", state, "")));

    assertThat(out.toString(UTF_8).contains("start the cluster again")).isEqualTo(told);
  }
}
