package io.clusterrecovery.etcd.internal.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.SafetySnapshot;
import io.clusterrecovery.internal.shared.text.Wrapped;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExtractAdviceTest {

  @Test
  void afterRestore_longPathsWithBlanks_isShownAsOneLineForAShell() {
    String advice =
        ExtractAdvice.afterRestore(saved("/my  runs/r-before.db"), saved("/my  runs/r-after.db"), 8)
            .orElseThrow();

    assertThat(Wrapped.of("WARNING: ", advice).lines().map(String::strip))
        .endsWith(
            "recover extract '/my  runs/r-before.db' --since '/my  runs/r-after.db' -o lost.yaml");
  }

  @Test
  void afterRestore_encryptedAndNoLaterSnapshot_namesWhatToFillIn() {
    assertThat(
            ExtractAdvice.afterRestore(
                    saved("/r-before.db.zst.age"), SafetySnapshots.none("disk full"), 8)
                .orElseThrow())
        .endsWith("--since RESTORED-SNAPSHOT -o lost.yaml --age-key KEY-FILE");
  }

  @Test
  void afterRestore_nothingNewerWasSaved_givesNone() {
    assertThat(ExtractAdvice.afterRestore(saved("/a"), saved("/b"), 9)).isEmpty();
    assertThat(ExtractAdvice.afterRestore(SafetySnapshots.none("no answer"), saved("/b"), 8))
        .isEmpty();
  }

  private static SafetySnapshot saved(String file) {
    return new SafetySnapshot(Optional.of(Path.of(file)), 9, "");
  }
}
