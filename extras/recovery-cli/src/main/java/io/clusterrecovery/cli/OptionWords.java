package io.clusterrecovery.cli;

import static java.util.Map.entry;

import io.clusterrecovery.internal.shared.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Shows the Java calls in the SDK's advice as the options and site keys that do the same. */
final class OptionWords {
  private static final int WIDTH = 80;

  private static final List<Map.Entry<Pattern, String>> WORDS =
      Resources.text(OptionWords.class, "option-words.txt")
          .lines()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> line.split(" => ?", 2))
          .map(sides -> entry(pattern(sides[0]), sides[1]))
          .toList();

  private OptionWords() {}

  /** A line may have been broken at any blank. */
  private static Pattern pattern(String words) {
    String literal =
        "\\Q" + words.replace(" ", "\\E\\s+\\Q").replace("%s", "\\E([^\"]*)\\Q") + "\\E";
    return Pattern.compile(Character.isLetter(words.charAt(0)) ? "\\b" + literal : literal);
  }

  /**
   * {@return the text for a screen} A line that has grown too long passes its end on to the next
   * line of its sentence.
   */
  static String of(String text) {
    String replaced = text;
    for (Map.Entry<Pattern, String> word : WORDS) {
      replaced = word.getKey().matcher(replaced).replaceAll(word.getValue());
    }
    Set<String> unchanged = text.lines().collect(Collectors.toSet());
    if (text.lines().count() <= 1) {
      return replaced;
    }
    List<String> lines = new ArrayList<>(List.of(replaced.split("\n", -1)));
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      int at = line.lastIndexOf(' ', WIDTH);
      if (unchanged.contains(line) || line.length() <= WIDTH || at <= indent(line)) {
        continue;
      }
      String next = i + 1 < lines.size() ? lines.get(i + 1) : "";
      String rest = line.substring(at + 1);
      lines.set(i, line.substring(0, at));
      if (!next.isBlank()
          && indent(next) > 0
          && indent(next) >= indent(line)
          && !line.endsWith(".")) {
        lines.set(i + 1, " ".repeat(indent(next)) + rest + " " + next.stripLeading());
      } else {
        lines.add(i + 1, " ".repeat(indent(line)) + rest);
      }
    }
    return String.join("\n", lines);
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }
}
