package io.clusterrecovery.etcd.internal.setup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits command lines into words and expands variables, as systemd and shells do. */
final class CommandLineTokenizer {
  private static final Pattern BRACED = Pattern.compile("\\$\\$|\\$\\{([A-Za-z_][A-Za-z0-9_]*)}");
  private static final Pattern ANY =
      Pattern.compile("\\$(?:\\{([A-Za-z_][A-Za-z0-9_]*)}|([A-Za-z_][A-Za-z0-9_]*))");

  private static final Pattern IN_POD = Pattern.compile("\\$\\((\\w+)\\)");

  private CommandLineTokenizer() {}

  /** {@return the words of a text; quotes and backslashes hold a word together, and are removed} */
  static List<String> of(String text) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean begun = false;
    char quote = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quote == 0 && Character.isWhitespace(c)) {
        if (begun) {
          words.add(word.toString());
          word.setLength(0);
          begun = false;
        }
        continue;
      }
      begun = true;
      if (c == '\\' && quote != '\'' && i + 1 < text.length()) {
        i++;
        word.append(text.charAt(i) == '\n' ? "" : String.valueOf(text.charAt(i)));
      } else if (quote == 0 && (c == '"' || c == '\'')) {
        quote = c;
      } else if (c == quote) {
        quote = 0;
      } else {
        word.append(c);
      }
    }
    if (begun) {
      words.add(word.toString());
    }
    return words;
  }

  /**
   * {@return the arguments that systemd gives to a program} {@code $X} as a word of its own becomes
   * the words of its value, or none; {@code ${X}} becomes the value wherever it is; {@code $$} is a
   * dollar (systemd, {@code replace_env_argv}).
   */
  static List<String> bySystemd(List<String> arguments, Map<String, String> environment) {
    List<String> all = new ArrayList<>();
    for (String argument : arguments) {
      if (argument.matches("\\$[^{$].*")) {
        all.addAll(of(environment.getOrDefault(argument.substring(1), "")));
      } else {
        all.add(
            BRACED
                .matcher(argument)
                .replaceAll(found ->
                    Matcher.quoteReplacement(
                        found.group(1) == null
                            ? "$"
                            : environment.getOrDefault(found.group(1), ""))));
      }
    }
    return all;
  }

  /** {@return a shell's text with the values of its variables; others are left as they are} */
  static String byShell(String text, Map<String, String> environment) {
    return ANY.matcher(text)
        .replaceAll(found -> {
          String name = found.group(1) == null ? found.group(2) : found.group(1);
          return Matcher.quoteReplacement(environment.getOrDefault(name, found.group()));
        });
  }

  /**
   * {@return a container's command with the values for {@code $(X)}} (Kubernetes, {@code
   * ExpandContainerCommandAndArgs})
   */
  static List<String> byKubelet(List<String> command, Map<String, String> environment) {
    Function<MatchResult, String> value =
        found -> Matcher.quoteReplacement(environment.getOrDefault(found.group(1), found.group()));
    return command.stream().map(word -> IN_POD.matcher(word).replaceAll(value)).toList();
  }
}
