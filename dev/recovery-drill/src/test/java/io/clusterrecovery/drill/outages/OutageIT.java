package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/drill --outage}: the printed advice leads out of outages of real labs. */
// Takes about 200 s: five outages in two labs, each with three or more runs of the command.
@Tag("long")
class OutageIT {
  @TempDir Path reports;

  @BeforeAll
  static void findTheCommand() {
    System.setProperty("launch.root", Checkout.file("").toString());
  }

  @Test
  void run_cheapestOutages_hold() {
    assertThat(
            OutageDrill.run(
                List.of("stopped", "two-damaged", "single-damaged", "single-mistake", "nospace"),
                reports,
                System.out))
        .isTrue();
  }

  @Test
  void run_eachOutageOfEtcdAlone_holds() {
    OutageGroup.ETCD_ALONE.assertAllHold(reports);
  }
}
