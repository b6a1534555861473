package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OptionWordsTest {
  @Test
  void of_javaCalls_becomeOptions() {
    assertThat(OptionWords.of("Keep it: call fromDatabaseCopy() instead of fromSnapshot(…)."))
        .isEqualTo("Keep it: use --database-copy instead of --snapshot.");
  }

  @Test
  void of_lineThatGrows_fitsTheScreen() {
    String shown =
        OptionWords.of(
            "Refused:\n  Next: If you know that the member will not come back, confirm with lost(\"b\").");

    assertThat(shown).contains("--former b", "--lost b");
    assertThat(shown.lines()).hasSize(3).allMatch(line -> line.length() <= 80);
  }
}
