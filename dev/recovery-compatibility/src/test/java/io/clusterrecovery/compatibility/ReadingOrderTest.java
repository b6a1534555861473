package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The comment of a large package lists its classes in the order in which they work. */
class ReadingOrderTest {
  private static final Pattern LISTED = Pattern.compile("<li>\\{@link (\\w+)}");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "recovery-etcd/src/main/java/io/clusterrecovery/etcd/internal/restore",
        "recovery-etcd/src/main/java/io/clusterrecovery/etcd/internal/growth",
        "recovery-k8s/src/main/java/io/clusterrecovery/k8s/internal/csr"
      })
  void packageInfo_listsEachClassOnce(String folder) throws IOException {
    Path sources = Checkout.file(folder);
    String comment = Files.readString(sources.resolve("package-info.java"));
    List<String> listed =
        LISTED.matcher(comment).results().map((MatchResult found) -> found.group(1)).toList();

    assertThat(listed).containsExactlyInAnyOrderElementsOf(classes(sources));
  }

  private static List<String> classes(Path sources) throws IOException {
    try (Stream<Path> files = Files.list(sources)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith(".java") && !file.equals("package-info.java"))
          .map(file -> file.replaceFirst("\\.java$", ""))
          .toList();
    }
  }
}
