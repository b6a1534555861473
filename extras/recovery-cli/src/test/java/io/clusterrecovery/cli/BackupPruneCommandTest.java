package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupPruneCommandTest {
  private static final String OLDER = "billing-20261230T000309Z-r2.tar.zst.age";
  private static final String NEWER = "billing-20261231T034631Z-r2.tar.zst.age";

  @TempDir Path folder;

  @Test
  void plan_newestBackupIsDamaged_warnsOfIt() throws IOException {
    Path site =
        Files.writeString(
            folder.resolve("site.yaml"),
"""
platform: systemd
masters: {master-0: 10.0.0.10, master-1: 10.0.0.11, master-2: 10.0.0.12}
backup: {store: ., clusterUid: billing, signers: ['%s', '%s']}
"""
                .formatted(copy("fb3dfa33", OLDER), copy("cf75667a", NEWER)));
    Files.write(folder.resolve(NEWER), new byte[(int) Files.size(folder.resolve(NEWER))]);
    StringWriter out = new StringWriter();

    int status =
        Recover.commandLine(folder)
            .setOut(new PrintWriter(out, true))
            .execute("backup", "prune", site.toString(), "--keep=1", "--plan");

    assertThat(status).isZero();
    assertThat(out.toString())
        .containsIgnoringWhitespaces("WARNING: The backup " + NEWER + " was changed");
  }

  /** Copies a release's backup into the store, and returns its signer. */
  private String copy(String release, String name) throws IOException {
    Path store =
        Checkout.module("backup")
            .resolve("src/test/resources/io/clusterrecovery/backup/" + release);
    Files.copy(store.resolve(name), folder.resolve(name));
    Path signature = Files.copy(store.resolve(name + ".sig"), folder.resolve(name + ".sig"));
    return Files.readString(signature).replaceFirst("(?s).*signer: (\\S+).*", "$1");
  }
}
