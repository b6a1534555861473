package io.clusterrecovery.drill.outages;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostObjectsTest {
  @ParameterizedTest
  @CsvSource({
    "1, configmap/a created;Error from server (AlreadyExists): b, true",
    "1, Error from server (AlreadyExists): b;Error from server (Invalid): c, false",
    "1, configmap/a created, false",
    "137, Error from server (AlreadyExists): b, false"
  })
  void hasOnlyMetExistingObjects_anyOtherFailure_isFalse(
      int status, String screen, boolean expected) {
    OutageLab.Typed kubectl = new OutageLab.Typed(status, screen.replace(';', '\n'));

    assertThat(LostObjects.hasOnlyMetExistingObjects(kubectl)).isEqualTo(expected);
  }
}
