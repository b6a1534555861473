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

  /** A byte that was no UTF-8, or a zero of UTF-16. */
  private static final Pattern UNREADABLE = Pattern.compile("[\\ufffd\\x00]");

  /** A quoted value, in which "#" is text, or else a comment. */
  private static final Pattern QUOTED_OR_COMMENT =
      Pattern.compile("(?<![^\\s\\[{,])(\"[^\"\\n\\r]*+\"|'[^'\\n\\r]*+')|(?<!\\S)#.*");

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

  /** {@return whether a part of a decoded text was saved in another encoding} */
  public static boolean isGarbled(String text) {
    return UNREADABLE.matcher(text).find();
  }

  /**
   * {@return the text of a file with comments behind "#"} Those may be in any encoding.
   *
   * @throws IOException if a value is in another encoding, and would name something else
   */
  public static String decodeValues(byte[] bytes) throws IOException {
    String text = decode(bytes);
    String values = QUOTED_OR_COMMENT.matcher(text).replaceAll("$1");
    Matcher wrong = UNREADABLE.matcher(values);
    if (wrong.find()) {
      throw new IOException(
          "line %s is not UTF-8. Save the file as UTF-8"
              .formatted(values.substring(0, wrong.end()).lines().count()));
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
