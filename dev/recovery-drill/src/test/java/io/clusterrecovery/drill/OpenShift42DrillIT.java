package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runbook on its own versions, and in its own order. */
// Takes about 600 s: the scripts wait as long as their originals, and all masters boot twice.
@Tag("core")
class OpenShift42DrillIT {
  @Test
  void drill_restoreFirstAndMastersLater_survivesThePowerCut(@TempDir Path folder) {
    System.setProperty("launch.root", Checkout.file("").toString());
    System.setProperty(DrillLab.LONG_NAME, "true");
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    int status =
        Drill.status(
            List.of(
                "--platform",
                "openshift42",
                "--details",
                "--objects",
                "300",
                "--report",
                folder.toString()),
            new PrintStream(bytes, true, UTF_8));

    String screen = bytes.toString(UTF_8);
    System.out.println(screen);
    assertThat(status).as(screen).isZero();
    assertThat(screen)
        .containsSubsequence(
            "$ recover diagnose",
            "$ recover run",
            "$ recover add",
            DrillLab.lengthen("master-4"),
            "$ recover check",
            "ok   power-cut-nodes");
  }
}
