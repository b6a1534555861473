package io.clusterrecovery.k8s.internal.ovn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.Command;
import io.clusterrecovery.RunContext;
import io.clusterrecovery.k8s.RunHere;
import io.clusterrecovery.testkit.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OvnHostTest {
  @Test
  void renew_databasesOfThisRunAreAsideAlready_failsAndKeepsBoth(@TempDir Path folder)
      throws IOException {
    FakeHost host = FakeHost.named("m0");
    host.on("")
        .does(command ->
            RunHere.run(
                Command.of(
                    "env",
                    command.arguments().stream()
                        .map(word -> word.startsWith("/") ? folder + word : word)
                        .toArray(String[]::new))));
    OvnHost ovn = new OvnHost(host, new OvnFacts("ovnkube-master", "/ovn", false));
    RunContext run = RunContext.standalone();
    Path database = Files.createDirectory(folder.resolve("ovn")).resolve("nb.db");
    Files.writeString(database, "first");
    ovn.renew(Duration.ofMinutes(1), run);
    Files.writeString(database, "second");

    assertThatThrownBy(() -> ovn.renew(Duration.ofMinutes(1), run))
        .hasMessageContaining("COMMAND_FAILED");

    assertThat(database).hasContent("second");
    assertThat(folder.resolve("var/lib/cluster-recovery/" + run.runId() + "/ovn/nb.db"))
        .hasContent("first");
  }
}
