package io.clusterrecovery.internal.shared.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.BOMInputStream;

/** Decodes a file that people edit: UTF-8, unless a byte order mark says UTF-16. */
public final class EditedText {
  private static final Pattern NO_BREAK_SPACE = Pattern.compile("[\\u00a0\\u202f]");

  /** An indentation with the dashes of its lists, or the blanks before or after a value. */
  private static final Pattern YAML_BLANKS =
      Pattern.compile("(?m)^[\\h-]++|[:,{\\[]\\h++|(?<!\\h)\\h++(?=[#}\\]]|$)");

  /** A byte that was no UTF-8, or a zero of UTF-16, before any comment of its line. */
  private static final Pattern UNREADABLE =
      Pattern.compile("(?m)^[^#\\n\\r\\ufffd\\x00]*+[\\ufffd\\x00]");

  private EditedText() {}

  /** {@return the text, without its byte order mark} A byte that is no UTF-8 becomes U+FFFD. */
  public static String decode(byte[] bytes) {
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(bytes)
            .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
            .get()) {
      return IOUtils.toString(in, in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("bytes in memory could not be read", e);
    }
  }

  /**
   * {@return the text of a file with comments behind "#"} Those may be in any encoding.
   *
   * @throws IOException if a value is in another encoding, and would name something else
   */
  public static String decodeValues(byte[] bytes) throws IOException {
    String text = decode(bytes);
    Matcher wrong = UNREADABLE.matcher(text);
    if (wrong.find()) {
      throw new IOException(
          "line %s is not UTF-8. Save the file as UTF-8"
              .formatted(text.substring(0, wrong.end()).lines().count()));
    }
    return text;
  }

  /**
   * {@return the same, with blanks for the no-break spaces of YAML that was copied from a web page}
   * A no-break space between the words of a value stays.
   */
  public static String decodeYaml(byte[] bytes) throws IOException {
    return YAML_BLANKS
        .matcher(decodeValues(bytes))
        .replaceAll(blanks -> NO_BREAK_SPACE.matcher(blanks.group()).replaceAll(" "));
  }
}
