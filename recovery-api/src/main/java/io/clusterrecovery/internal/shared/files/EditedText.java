package io.clusterrecovery.internal.shared.files;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.regex.Pattern;

/** Decodes a file that people edit, in any encoding that their editors write. */
public final class EditedText {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final Pattern NO_BREAK_SPACE = Pattern.compile("[\\u00a0\\u202f]");

  /** An indentation with the dashes of its lists, or the blanks before or after a value. */
  private static final Pattern YAML_BLANKS =
      Pattern.compile("(?m)^[\\h-]++|[:,{\\[]\\h++|(?<!\\h)\\h++(?=[#}\\]]|$)");

  private EditedText() {}

  /** {@return the text, without a byte-order mark} PowerShell writes UTF-16 with such a mark. */
  public static String decode(byte[] bytes) {
    if (bytes.length > 1 && (bytes[0] & 0xff) + (bytes[1] & 0xff) == 0xff + 0xfe) {
      return new String(bytes, UTF_16);
    }
    String text = new String(bytes, UTF_8);
    if (text.startsWith("\ufeff")) {
      return text.substring(1);
    }
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return new String(bytes, WINDOWS);
    }
  }

  /**
   * {@return the text, with blanks for the no-break spaces of YAML that was copied from a web page}
   * A no-break space between the words of a value stays.
   */
  public static String decodeYaml(byte[] bytes) {
    return YAML_BLANKS
        .matcher(decode(bytes))
        .replaceAll(blanks -> NO_BREAK_SPACE.matcher(blanks.group()).replaceAll(" "));
  }
}
