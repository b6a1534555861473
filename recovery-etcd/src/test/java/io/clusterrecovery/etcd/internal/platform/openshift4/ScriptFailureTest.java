package io.clusterrecovery.etcd.internal.platform.openshift4;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.CommandResult;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptFailureTest {

  @Test
  void of_scriptThatCameToItsEnd_isNone() {
    assertThat(ScriptFailure.of("x.sh", ended(0), "Backup integrity verification failed"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Backup integrity verification failed. Backup appears corrupted. Aborting!, SNAPSHOT_CORRUPT",
    "cp: error writing 'x': No space left on device, DISK_FULL",
    "Error: initializing source docker://quay.test/x: pinging container registry, DOWNLOAD_UNREACHABLE",
    "folder /var/lib/etcd is not empty, COMMAND_FAILED"
  })
  void of_failure_isKnownByWhatWasPrinted(String line, Code code) {
    assertThat(ScriptFailure.of("x.sh", ended(1), "before\n" + line + "\n"))
        .hasValueSatisfying(failure -> {
          assertThat(failure.code()).isEqualTo(code);
          assertThat(failure.found()).startsWith("x.sh ended with exit status 1: before | ");
        });
  }

  @Test
  void of_silentFailure_saysSo() {
    assertThat(ScriptFailure.of("x.sh", ended(2), ""))
        .hasValueSatisfying(f -> assertThat(f.found()).endsWith("it printed nothing."));
  }

  private static CommandResult ended(int status) {
    return new CommandResult(status, "", "", Duration.ZERO);
  }
}
