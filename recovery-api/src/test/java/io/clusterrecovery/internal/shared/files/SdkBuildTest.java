package io.clusterrecovery.internal.shared.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Report;
import io.clusterrecovery.Runbook;
import io.clusterrecovery.TestStep;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SdkBuildTest {
  @ParameterizedTest
  @CsvSource({"Recovery, 1.0.0-acme (commit 0123abc)", "Implementation, unknown (commit unknown)"})
  void read_jar_takesOnlyTheSdksOwnEntries(String prefix, String text, @TempDir Path folder)
      throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue(prefix + "-Version", "1.0.0-acme");
    manifest.getMainAttributes().putValue(prefix + "-Commit", "0123abc");
    Path jar = folder.resolve("the api.jar");
    new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    URI classFile =
        URI.create(
            "jar:" + jar.toUri() + "!/io/clusterrecovery/internal/shared/files/SdkBuild.class");

    assertThat(SdkBuild.read(classFile.toURL())).hasToString(text);
  }

  @Test
  void report_asJsonAndAsPage_namesTheBuild() {
    Runbook.Builder book = Runbook.named("book");
    book.step("look", TestStep.unchanged("seen"));
    Report report = book.build().run();

    assertThat(report.toJson())
        .containsIgnoringWhitespaces("\"commit\":\"%s\"".formatted(SdkBuild.OWN.commit()));
    assertThat(report.toHtml()).contains(SdkBuild.OWN.toString());
  }
}
