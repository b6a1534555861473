package io.clusterrecovery.many;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkerCommandTest {
  private static final String SITE = "platform: systemd\nmasters: {a: 127.0.0.1, b: 127.0.0.2}\n";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "worker; worker takes --sites DIR",
        "worker --sites $/none; no such file or folder",
        "worker --sites $; recover init",
        "worker --sites $ --journal jdbc:postgresql://db/x?password=hush; Set PGPASSWORD",
        "worker --sites $ --journal postgresql://me:hush@db/x; Set PGPASSWORD",
        "worker --sites $ --journal hush; --journal takes jdbc:postgresql:",
        "worker --sites $ --password=hush; unknown option --password"
      })
  void start_wrongUsage_saysWhatToDoAndRepeatsNoSecret(String line, String advice) {
    ByteArrayOutputStream screen = new ByteArrayOutputStream();
    List<String> typed =
        Stream.of(line.split(" ")).map(word -> word.replace("$", folder.toString())).toList();

    int status = WorkerCommand.start(typed, Map.of(), new PrintStream(screen, true, UTF_8));

    assertThat(Many.isWorker(typed)).isTrue();
    assertThat(status).isEqualTo(2);
    assertThat(screen.toString(UTF_8).replaceAll("\\s+", " "))
        .contains(advice)
        .doesNotContain("hush");
    assertThat(screen.toString(UTF_8).lines())
        .allMatch(each -> each.length() <= 80 || each.contains(folder.toString()));
  }

  @Test
  void isWorker_setOfThatName_isNot() {
    assertThat(Many.isWorker(List.of("worker", "status"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "../shop; --own-data; no site file ../shop.yaml",
        "shop; --lost=b; --own-data",
        "shop; --own-data --lots=b; --lots=b",
        "shop; --own-data --hold-controllers; Leave out --hold-controllers",
        "shop; --own-data --decided-by=me; with --as"
      })
  void open_wrongNameOrOptions_isRefused(String name, String options, String advice)
      throws IOException {
    SiteFolder sites = sites();

    assertThatThrownBy(() -> sites.open(name, List.of(options.split(" "))))
        .hasMessageContaining(advice);
  }

  @Test
  void problems_oneWrongFile_namesOnlyThatOne() throws IOException {
    SiteFolder sites = sites();
    Files.writeString(folder.resolve("bank.yml"), SITE + "colour: red\n");

    assertThat(sites.names()).containsExactly("bank", "shop");
    assertThat(sites.problems()).singleElement().asString().contains("bank.yml, line 3");
  }

  @ParameterizedTest
  @CsvSource({
    ", are files in",
    "jdbc:postgresql://localhost/x, database at localhost",
    "jdbc:postgresql://db.example/x,"
  })
  void warning_journalOnThisMachine_isGiven(String url, String warning) {
    Optional<String> given = Journals.at(Optional.ofNullable(url), Map.of()).warning();

    if (warning == null) {
      assertThat(given).isEmpty();
    } else {
      assertThat(given).get().asString().contains(warning);
    }
  }

  private SiteFolder sites() throws IOException {
    Files.writeString(folder.resolve("shop.yaml"), SITE);
    return new SiteFolder(folder, Optional.empty(), Journals.at(Optional.empty(), Map.of()));
  }
}
