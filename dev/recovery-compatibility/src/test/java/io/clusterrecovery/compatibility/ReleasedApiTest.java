package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The released API keeps working, whether a caller's code is compiled again or only run. Packages
 * named {@code internal} promise nothing.
 */
@Tag("core")
@Tag("released")
class ReleasedApiTest {

  /**
   * Members, as a failure names them, that changed because their results were wrong; each with what
   * was wrong. Nothing else is a reason.
   */
  private static final Map<String, String> CORRECTED = Map.of();

  @TempDir Path folder;

  static Stream<Arguments> releasedModules() {
    return Stream.of(
            modulesSince(Release.FIRST, "api ssh etcd k8s aws otel testkit"),
            modulesSince(Release.SECOND, "site temporal cli"),
            modulesSince(Release.THIRD, "backup testkit-memory"))
        .flatMap(modules -> modules);
  }

  private static Stream<Arguments> modulesSince(Release first, String names) {
    return first.andLater().stream()
        .flatMap(
            release -> Stream.of(names.split(" ")).map(module -> Arguments.of(release, module)));
  }

  @ParameterizedTest
  @MethodSource("releasedModules")
  void module_whatWasReleased_stillWorks(Release release, String module) throws IOException {
    List<Broken> broken =
        Comparison.of(Versions.released(release, module), Versions.today(module, folder)).stream()
            .filter(each -> !CORRECTED.containsKey(each.member()))
            .toList();

    assertThat(broken).withFailMessage(() -> told(release, module, broken)).isEmpty();
  }

  private static String told(Release release, String module, List<Broken> broken) {
    String head = "callers of recovery-%s of %s lose%n".formatted(module, release);
    return broken.stream().map(Broken::toString).collect(Collectors.joining("", head, ""));
  }
}
