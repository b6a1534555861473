package io.clusterrecovery.drill.processes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.drill.Exit;
import io.clusterrecovery.testkit.LabBuilder;
import io.clusterrecovery.testkit.internal.machine.LabPaths;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

// Takes about 45 s: a whole recovery, with a simulated AWS that waits as AWS does.
@Tag("long")
class ProcessDrillIT {
  @Test
  void run_twoOfThreeLost_recoversAndLeavesNoProcess(@TempDir Path reports) {
    Instant begun = Instant.now();
    ByteArrayOutputStream screen = new ByteArrayOutputStream();

    Exit exit =
        ProcessDrill.run(
            LabPaths.etcd(LabBuilder.ETCD_VERSION).resolve("usr/local/bin"),
            reports,
            new PrintStream(screen, true, UTF_8),
            false,
            false);

    assertThat(exit).as(screen.toString(UTF_8)).isEqualTo(Exit.HELD);
    assertThat(reports.resolve("report.html")).content().contains("restore quorum");
    assertThat(ProcessHandle.allProcesses().filter(process -> isEtcdSince(begun, process)))
        .isEmpty();
  }

  private static boolean isEtcdSince(Instant begun, ProcessHandle process) {
    return process.info().commandLine().filter(line -> line.contains("--name=master-0")).isPresent()
        && process.info().startInstant().filter(begun::isBefore).isPresent();
  }
}
