package io.clusterrecovery.drill.faults;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A flag, a variable or a key, and its place in the text of a file.
 *
 * @param name with its dashes, if it is a flag
 */
record Setting(String file, String text, String name, int nameEnd, String value, int valueStart) {
  private static final Pattern FLAG = Pattern.compile("(?<![\\w-])(--[\\w-]+)=([^\\s\"]+)");

  /** A line of a unit, an environment file, YAML or TOML. systemd marks optional files with "-". */
  private static final Pattern KEY =
      Pattern.compile("(?m)^ *(?:- )?(\\w[\\w-]*)(?:: +| *= *)\"?-?([^\\s\"-][^\\s\"]*)");

  /**
   * {@return the settings of a file} This reads the lab's files, not all that their formats allow.
   */
  static List<Setting> parse(String file, String text) {
    String code =
        Pattern.compile("(?m)^ *#.*")
            .matcher(text)
            .replaceAll(comment -> " ".repeat(comment.group().length()));
    return Stream.of(FLAG, KEY)
        .flatMap(form -> form.matcher(code).results())
        .map(found ->
            new Setting(file, text, found.group(1), found.end(1), found.group(2), found.start(2)))
        .toList();
  }

  /** {@return whether it is a flag} etcd takes each flag also as a variable. */
  boolean isFlag() {
    return name.startsWith("--") || name.startsWith("ETCD_");
  }

  /** {@return the file's text with another value} */
  String withValue(String other) {
    return text.substring(0, valueStart) + other + text.substring(valueStart + value.length());
  }

  /** {@return the file's text with another name} */
  String withName(String other) {
    return text.substring(0, nameEnd - name.length()) + other + text.substring(nameEnd);
  }

  /** Leaves the value out, which may be a key. */
  @Override
  public String toString() {
    return file.substring(file.lastIndexOf('/') + 1) + ":" + name;
  }
}
