package io.clusterrecovery.temporal.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterrecovery.temporal.internal.SetRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutageFileTest {
  @TempDir Path folder;

  @Test
  void read_linesAsPeopleTypeThem_givesClustersInOrderWithTheirOptions() throws IOException {
    SetRequest request =
        read("# eu-1\r\n\r\n shop --lost a,b\t--snapshot='my #1.db'  # it's urgent\r\nbank\r\n");

    assertThat(request.clusters()).containsExactly("shop", "bank");
    assertThat(request.options().get("shop"))
        .containsExactly("--lost", "a,b", "--snapshot=my #1.db");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "shop|shop; line 2: shop is there twice",
        "shop --snapshot 'a; line 1: a quote is not closed",
        "shop|  --own-data; line 2: a line begins with the name",
        "|# nothing; at least one"
      })
  void read_wrongFile_saysWhere(String lines, String problem) {
    assertThatThrownBy(() -> read(lines.replace('|', '\n')))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(problem);
  }

  private SetRequest read(String text) throws IOException {
    return OutageFile.read(Files.writeString(folder.resolve("outage"), text), 1, 0);
  }
}
