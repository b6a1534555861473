package io.clusterrecovery.etcd.internal.platform.openshift41;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.CommandResult;
import io.clusterrecovery.etcd.RunHere;
import io.clusterrecovery.internal.shared.host.HostScripts;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenShift41FactsTest {
  @ParameterizedTest
  @CsvSource({"1, true", "3, false"})
  void script_pgrepFails_givesNoFacts(int status, boolean looked, @TempDir Path run) {
    String programs =
        "pgrep() { return %s; }; crictl() { :; }; dig() { :; }; timeout() { :; }\n"
            .formatted(status);

    CommandResult result =
        RunHere.run(HostScripts.sh(programs + OpenShift41Facts.SCRIPT, run.toString()));

    assertThat(result.out().contains("looked=yes")).isEqualTo(looked);
  }
}
