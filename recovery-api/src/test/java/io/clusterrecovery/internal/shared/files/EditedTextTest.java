package io.clusterrecovery.internal.shared.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EditedTextTest {
  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
  void decode_eachEncoding_givesTheSameText(Charset encoding, boolean marked) {
    byte[] saved = ((marked ? "\ufeff" : "") + "café €").getBytes(encoding);

    assertThat(EditedText.decode(saved)).isEqualTo("café €");
  }

  @Test
  void decode_markedUtf8WithAnInvalidByte_dropsTheMark() {
    byte[] saved = "\ufeffcafé #?".getBytes(UTF_8);
    saved[saved.length - 1] = (byte) 0xe9;

    assertThat(EditedText.decode(saved)).isEqualTo("café #\ufffd");
  }

  @Test
  void decodeValues_otherEncodingInAComment_keepsTheValues() throws IOException {
    byte[] saved = "# für alle\r\nuser: core # größer".getBytes(StandardCharsets.ISO_8859_1);

    assertThat(EditedText.decodeValues(saved)).contains("\r\nuser: core #");
  }

  @ParameterizedTest
  @CsvSource({"windows-1252, 2", "UTF-16LE, 1", "UTF-16BE, 1"})
  void decodeValues_otherEncodingWithoutAMark_namesLineAndCause(Charset encoding, int line) {
    byte[] saved = "a: b\r\nbackups: /srv/bücher".getBytes(encoding);

    assertThatThrownBy(() -> EditedText.decodeValues(saved))
        .hasMessage("line %s is not UTF-8. Save the file as UTF-8", line);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a: \"x #2 Müller\"", "a: ['x #2 München']", "a: x#ü", "a: \"#\" ü"})
  void decodeValues_otherEncodingBehindAHashThatIsText_isRefused(String line) {
    byte[] saved = ("b: it's so # für's Team\n" + line).getBytes(StandardCharsets.ISO_8859_1);

    assertThatThrownBy(() -> EditedText.decodeValues(saved)).hasMessageStartingWith("line 2 ");
  }

  @Test
  void decodeYaml_noBreakSpaces_becomeBlanksExceptInsideAValue() throws IOException {
    String copied = "a:~\r\n~~-~b:~ {~c:~d,~e:~f~}~#\n~~-~my~file~\n".replace('~', '\u00a0');

    assertThat(EditedText.decodeYaml(copied.getBytes(UTF_8)))
        .isEqualTo("a: \r\n  - b:  { c: d, e: f } #\n  - my\u00a0file \n");
  }
}
