package io.clusterrecovery.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillPlatformsTest {

  /** Released names stay, and the default is first. */
  @Test
  void named_unknown_saysWhichThereAre() {
    assertThatThrownBy(() -> DrillPlatforms.named("other"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "unknown platform other; there are: systemd, kubeadm, openshift41, openshift42, openshift4, openshift412");
  }

  /** A file may name a platform if its own name does. All hosts of the lab have systemd itself. */
  @ParameterizedTest
  @CsvSource({
    "systemd, Systemd|SYSTEMD|\"systemd\"|(?:under|with) systemd",
    "kubeadm, (?i)kubeadm(?!:default-node-token)",
    "openshift, (?i)openshift"
  })
  void sharedCode_ofTheDrill_namesNoPlatform(String platform, Pattern named) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      List<Path> shared =
          files
              .filter(file -> file.toString().endsWith(".java"))
              .filter(file -> !name(file).contains(platform))
              .toList();
      assertThat(shared).hasSizeGreaterThan(20);
      assertThat(shared)
          .allSatisfy(file -> assertThat(file).content().doesNotContainPattern(named));
    }
    assertThat(Checkout.file("bin/drill")).content().doesNotContainPattern(named);
  }

  private static String name(Path file) {
    return file.getFileName().toString().toLowerCase(Locale.ROOT);
  }
}
