package io.clusterrecovery.etcd.internal.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.etcdfiles.WalBytes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WalCheckTest {
  private static final int ENTRY = 2;
  private static final int SNAPSHOT = 5;

  private final byte[] file =
      WalBytes.checked(
          List.of(
              Map.entry(SNAPSHOT, WalBytes.numbers(70, 2)),
              Map.entry(ENTRY, "x".repeat(2000).getBytes(StandardCharsets.UTF_8))));

  @Test
  void of_soundFile_givesItsSnapshot() {
    assertThat(WalCheck.of(file).damage()).isEmpty();
    assertThat(WalCheck.of(file).snapshotIndex()).isEqualTo(70);
  }

  @Test
  void of_changedByte_isDamage() {
    file[1000]++;

    assertThat(WalCheck.of(file).damage().orElseThrow()).contains("does not match its checksum");
  }

  @Test
  void of_recordTornByAPowerCut_isNoDamage() {
    assertThat(WalCheck.of(Arrays.copyOf(file, 1000)).damage()).isEmpty();

    Arrays.fill(file, 512, 1024, (byte) 0);
    assertThat(WalCheck.of(file).damage()).isEmpty();
  }
}
