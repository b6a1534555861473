package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The cluster's endpoint is the address of its first master, and that master is lost. */
@Tag("long")
class DeadEndpointIT {
  @RegisterExtension
  static final LabExtension LAB =
      LabExtension.of(Lab.builder().hosts("master-0", "master-1").kubeadm(true).aws(false));

  @TempDir Path folder;

  @Test
  void run_endpointIsLost_movesItAndLetsANewMasterJoin(Lab lab) throws Exception {
    LabHost lost = lab.host("master-0");
    LabHost survivor = lab.host("master-1");
    LabHost fresh = lab.create("master-2");
    lost.powerOff();
    try (TypedCommands typed = new TypedCommands(lab, folder)) {
      typed.recover("init", "core@master-1", "-o", "site.yaml");
      Files.writeString(
          folder.resolve("site.yaml"), Kubeadm.siteLines(lab), StandardOpenOption.APPEND);
      String[] run = {
        "run", "site.yaml", "--lost=master-0", "--own-data", "--new=master-2=" + fresh.address()
      };

      answering("yes\nyes\n", () -> typed.recover(run));

      assertThat(typed.out().replaceAll("\\s+", " "))
          .containsSubsequence(
              "Once the API serves, the run moves it to master-1",
              "Type yes",
              "On each worker, replace " + lost.address());
      assertThat(survivor.script("cat /etc/kubernetes/*.conf").orThrow())
          .doesNotContain(lost.address());
      assertThat(typed.nodes(survivor)).containsPattern("master-2 +Ready");
      assertThat(survivor.script("kubeadm token list").orThrow())
          .doesNotContain("cluster-recovery");
    }
  }
}
