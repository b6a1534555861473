package io.clusterrecovery.internal.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Command;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyJournalScriptTest {
  @ParameterizedTest
  @CsvSource({
    "longer,       one-two-three, 13, one-two-three, 0",
    "cut short,    one-tw,        13, one-two,       1",
    "arrives late, one,           3,  one-two,       0"
  })
  void copy_hostHasOneAlready_isReplacedOnlyByAWholeAndNewerOne(
      String what, String sent, String length, String kept, int status, @TempDir Path folder)
      throws Exception {
    Path journal = Files.writeString(folder.resolve("journal"), "one-two");
    Command copy =
        HostScripts.sh(
            HostScripts.load(JournalCopier.class, "copy-journal.sh"), folder.toString(), length);

    Process process =
        new ProcessBuilder(copy.arguments())
            .redirectInput(Files.writeString(folder.resolve("sent"), sent).toFile())
            .start();

    assertThat(process.waitFor()).as(what).isEqualTo(status);
    assertThat(journal).as(what).hasContent(kept);
  }
}
