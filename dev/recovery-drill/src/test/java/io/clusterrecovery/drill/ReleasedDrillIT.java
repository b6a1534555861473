package io.clusterrecovery.drill;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterrecovery.testkit.internal.release.Checkout;
import io.clusterrecovery.testkit.internal.release.Release;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A release begins a whole recovery, and today's code finishes it. {@code ReleasedRestoreIT} and
 * {@code ReleasedRunIT} have each release's restore under systemd.
 */
// Takes about 4000 s: 17 whole recoveries.
@Tag("long")
@Tag("released")
@Tag("heavy")
class ReleasedDrillIT {
  @BeforeAll
  static void findCommand() {
    System.setProperty("launch.root", Checkout.file("").toString());
  }

  @ParameterizedTest
  @CsvSource({
    "FIRST, systemd, after:correct-DNS/dns/ID/etcd-2.lab.test/A",
    "FIRST, systemd, before:grow-etcd/grow/promote/master-3",
    "FIRST, kubeadm, after:restore-quorum/restore/manifests-aside",
    "FIRST, kubeadm, after:grow-etcd:-master-3/grow/start/master-3",
    "FIRST, openshift41, inside:restore-quorum/restore/script",
    "FIRST, openshift41, after:grow-etcd-with-a-signer/signer/start",
    "SECOND, systemd, inside:restore-quorum/restore/restore-aside",
    "SECOND, systemd, before:grow-etcd/grow/promote/master-3",
    "SECOND, kubeadm, after:restore-quorum/restore/manifests-aside",
    "SECOND, kubeadm, after:grow-etcd:-master-3/grow/start/master-3",
    "SECOND, openshift4, inside:restore-quorum/restore/script",
    "THIRD, kubeadm, after:restore-quorum/restore/manifests-aside",
    "FOURTH, kubeadm, after:restore-quorum/restore/manifests-aside",
    "FIFTH, kubeadm, after:restore-quorum/restore/manifests-aside",
    "SIXTH, kubeadm, after:restore-quorum/restore/manifests-aside",
    "SEVENTH, kubeadm, after:restore-quorum/restore/manifests-aside",
    "EIGHTH, kubeadm, after:restore-quorum/restore/manifests-aside"
  })
  void drill_begunByAReleaseAndKilled_isTakenUpAndAllChecksHold(
      Release release, String platform, String point, @TempDir Path folder) throws IOException {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    List<String> options = new ArrayList<>(List.of("--platform", platform, "--objects", "300"));
    options.addAll(List.of("--report", folder.toString()));
    options.addAll(List.of("--begun-by", release.folder().toString(), "--kill-at", point));

    int status = Drill.status(options, new PrintStream(screen, true, UTF_8));

    assertThat(status).as(screen.toString(UTF_8)).isZero();
    assertThat(screen.toString(UTF_8)).contains("killed at " + point);
    JsonNode report = DrillObjects.parse(Files.readString(folder.resolve("report.json")));
    assertThat(DrillIT.failedChecks(report)).isEmpty();
    assertThat(DrillIT.checkIds(report)).contains("restored-once", "hosts-clean", "hosts-unlocked");
  }
}
