package io.clusterrecovery.ssh.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.ssh.Keygen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellTextTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "core",
        "CORP\\jdoe",
        "host$",
        "a b",
        "$HOME",
        "`id`",
        "it's",
        "\"",
        "#",
        "~",
        "*",
        "a;b",
        "j\u00fcrgen",
      })
  void value_inAnyQuotationMarks_isTextToTheShell(String value, @TempDir Path folder)
      throws IOException {
    String command =
        new ShellText()
            .code("printf '%s\\n' ")
            .value(value)
            .code(" \"")
            .value(value)
            .code("\" '")
            .value(value)
            .code("' \\\"")
            .value(value)
            .toString();
    // In a file: without a locale, Java passes only ASCII as arguments.
    Path script = Files.writeString(folder.resolve("script"), command);

    assertThat(Keygen.run(Map.of(), "/bin/sh", script.toString()))
        .isEqualTo(value + "\n" + value + "\n" + value + "\n\"" + value + "\n");
  }
}
