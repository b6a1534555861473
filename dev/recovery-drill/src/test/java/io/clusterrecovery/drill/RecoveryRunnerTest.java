package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryRunnerTest {
  @TempDir Path jars;

  @Test
  void processIn_jarsOfTheFirstRelease_isAmongTheExamples() throws IOException {
    Files.createFile(jars.resolve("recovery-examples-0.1.0.jar"));

    assertThat(RecoveryRunner.processIn(jars))
        .isEqualTo("io.clusterrecovery.examples.RecoveryProcess");
  }

  @Test
  void processIn_jarsWithTheDrill_isThisOne() throws IOException {
    Files.createFile(jars.resolve("recovery-examples-0.2.0.jar"));
    Files.createFile(jars.resolve("recovery-drill-0.2.0.jar"));

    assertThat(RecoveryRunner.processIn(jars)).isEqualTo(RecoveryProcess.class.getName());
  }
}
