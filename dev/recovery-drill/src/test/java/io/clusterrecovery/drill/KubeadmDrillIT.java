package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's first remedy, on a cluster with kube-proxy, workers and an application. */
// Takes about 450 s: kubeadm sets seven hosts up, and the workers notice the API's return late.
@Tag("core")
@Tag("alone")
class KubeadmDrillIT {
  @Test
  void drill_fromOwnData_endsWholeAndTheApplicationNoticesNothing(@TempDir Path folder)
      throws IOException {
    System.setProperty("launch.root", Checkout.file("").toString());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    int status =
        Drill.status(
            List.of(
                "--platform",
                "kubeadm",
                "--from",
                "own-data",
                "--objects",
                "300",
                "--report",
                folder.toString()),
            new PrintStream(bytes, true, UTF_8));

    String screen = bytes.toString(UTF_8);
    System.out.println(screen);
    assertThat(status).as(screen).isZero();
    assertThat(screen.replaceAll("\\s+", " "))
        .contains("restart the pod of kube-proxy", " 0 of 2 containers restarted")
        .containsPattern(" 0 of \\d{3,} requests failed");
    assertThat(
            DrillIT.checkIds(DrillObjects.parse(Files.readString(folder.resolve("report.json")))))
        .contains("masters-whole", "new-deployment", "power-cut-nodes");
  }
}
