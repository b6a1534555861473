package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.AddressRecord;
import io.clusterrecovery.RunHistory;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.cli.StoredRun.Asked;
import io.clusterrecovery.testkit.FakeDns;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredRunTest {
  private static final Instant NOW = Instant.parse("2026-11-23T01:02:03Z");

  @TempDir Path folder;

  @Test
  void create_thenFind_givesWhatWasAskedFor() throws Exception {
    Path site = Files.writeString(folder.resolve("site.yaml"), "platform: kubeadm\n");
    Asked asked = new Asked(List.of("run", "site.yaml", "--decided-by=Ada\nK. = :"), folder, site);
    Path runs = folder.resolve("runs");

    StoredRun run = StoredRun.startingAt(runs, NOW);
    run.create(asked, Files.readString(site));
    Files.writeString(site, "changed");

    assertThat(run.name()).matches("20261123-010203-[0-9a-f]{6}");
    assertThat(StoredRun.find(runs, run.name()).asked()).isEqualTo(asked);
    assertThat(StoredRun.find(runs, run.folder().toString()).site())
        .hasContent("platform: kubeadm");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(run.folder())))
        .isEqualTo("rwx------");
    assertThat(run.report(Recording.Part.RECOVERY, "txt")).isEmpty();
    assertThat(StoredRun.all(runs)).containsExactly(run);
    Runbook.Builder book = Runbook.named("empty").journal(run.journal());
    book.step("DNS", FakeDns.zone("test").pointing(List.of(new AddressRecord("a", "10.0.0.4"))));
    book.build().run();
    assertThat(StoredRun.find(runs, RunHistory.read(run.journal()).run().orElseThrow().value()))
        .isEqualTo(run);
    assertThatThrownBy(() -> StoredRun.find(runs, "other"))
        .hasMessageContaining("there is no run 'other'")
        .hasMessageEndingWith("Its runs: " + run.name());
  }
}
