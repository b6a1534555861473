package io.clusterrecovery.cli;

import static io.clusterrecovery.cli.TypedCommands.answering;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.Lab;
import io.clusterrecovery.testkit.LabExtension;
import io.clusterrecovery.testkit.LabHost;
import io.clusterrecovery.testkit.internal.lab.Kubeadm;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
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
  void run_endpointIsLost_stopsBeforeTheLearnerUntilTheManualIsFollowed(Lab lab) throws Exception {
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

      answering("yes\nyes\n", () -> assertThat(typed.status(run)).as(typed.out()).isEqualTo(5));
      assertThat((typed.out() + typed.err()).replaceAll("\\s+", " "))
          .contains(lost.address() + ":6443 leads to the lost master master-0")
          .contains("ENDPOINT_UNREACHABLE")
          .doesNotContain("learner");

      survivor.script(advice(lost, survivor)).orThrow();
      typed.recover("report");
      String id = typed.out().split(" ", 2)[0];
      answering("yes\nyes\n", () -> typed.recover("resume", id));

      assertThat(typed.nodes(survivor)).containsPattern("master-2 +Ready");
      assertThat(survivor.script("kubeadm token list").orThrow())
          .doesNotContain("cluster-recovery");
    }
  }

  /** The commands of the manual. */
  private static String advice(LabHost lost, LabHost survivor) throws IOException {
    String page = Files.readString(Checkout.file("docs/platforms/kubeadm.md"));
    return page.substring(page.indexOf("\n## The endpoint\n"))
        .split("```", -1)[1]
        .replace("LOST", lost.address())
        .replace("SURVIVOR", survivor.address());
  }
}
