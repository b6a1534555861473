package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Release;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("released")
class EarlierJarsTest {
  static List<Release> releases() {
    return Release.FIRST.andLater();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void findProcess_jarsOfARelease_haveItsDrill(Release release) {
    Path jars = release.folder();

    assertThat(EarlierJars.findProcess(jars))
        .endsWith((release == Release.FIRST ? "examples" : "drill") + ".RecoveryProcess");
    assertThat(EarlierJars.haveTaskSubjects(jars))
        .isEqualTo(release.compareTo(Release.FOURTH) >= 0);
  }
}
