package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.site.ClusterDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An option that would have no effect is refused, so that nobody relies on it. */
class UnusedOptionsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "--free-space --hold-controllers, Leave out --hold-controllers",
    "--free-space --lost m1, Leave out --lost",
    "--own-data --lost m1 --at 2027-01-10T09:30Z, --at is for a backup"
  })
  void run_optionOfAnotherSource_isWrongUsage(String options, String words) throws IOException {
    Path site =
        Files.writeString(
            folder.resolve("site.yaml"),
            "platform: systemd\nmasters: {m0: 10.0.0.10, m1: 10.0.0.11}\n");
    String[] arguments = ("run site.yaml " + options).split(" ", -1);
    RunCommand command =
        Recover.commandLine(folder)
            .parseArgs(arguments)
            .subcommand()
            .commandSpec()
            .commandLine()
            .getCommand();

    try (ClusterDescription cluster = ClusterDescription.read(site)) {
      assertThatThrownBy(() -> command.remedy(cluster))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(words);
    }
  }
}
