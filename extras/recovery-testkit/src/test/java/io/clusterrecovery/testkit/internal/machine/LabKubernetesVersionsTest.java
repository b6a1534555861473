package io.clusterrecovery.testkit.internal.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabKubernetesVersionsTest {
  @ParameterizedTest
  @CsvSource({
    "'',      '',                           1.37.3,  1.32.13",
    "'',      1.37.3 1.32.13,               1.37.3,  1.32.13",
    "'',      1.37.3 1.34.3 1.32.13 1.32.3, 1.34.3,  1.32.3",
    "1.37.3,  1.37.3 1.34.3 1.32.3,         1.37.3,  1.32.3",
    "1.32.13, 1.34.3 1.32.13 1.32.3,        1.32.13, 1.32.13"
  })
  void versions_namedAndInstalled_areChosenInThatOrder(
      String named, String installed, String usual, String ofEtcd35) {
    var versions = new LabKubernetesVersions(named, List.of(installed.split(" "))::contains);

    assertThat(versions.usual()).isEqualTo(usual);
    assertThat(versions.ofEtcd35()).isEqualTo(ofEtcd35);
  }
}
