package io.clusterrecovery.ssh.internal.config;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tokens in paths and commands of an OpenSSH configuration: {@code ~}, {@code ${NAME}}, and
 * tokens such as {@code %h}.
 *
 * @param tokens the values by their letters; each is made when it is needed
 */
record ConfigTokens(
    Path home, Map<String, Supplier<String>> tokens, Map<String, String> environment) {
  private static final Pattern TOKEN = Pattern.compile("%(.?)");
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{([^}]*)}");

  /**
   * Adds to the tokens of a host those of this machine.
   *
   * @param ofHost the values by their letters, none where no host is meant
   */
  static ConfigTokens of(Path home, Map<String, String> environment, Map<String, String> ofHost) {
    Map<String, Supplier<String>> tokens = new HashMap<>();
    ofHost.forEach((letter, value) -> tokens.put(letter, () -> value));
    tokens.put("%", () -> "%");
    tokens.put("d", home::toString);
    tokens.put("i", LocalNames::userId);
    tokens.put("l", LocalNames::host);
    tokens.put("L", () -> LocalNames.host().replaceFirst("\\..*", ""));
    tokens.put("u", LocalNames::user);
    return new ConfigTokens(home, tokens, environment);
  }

  Path path(String text) {
    String expanded = TOKEN.matcher(text).replaceAll(m -> literal(value(m.group(1), text)));
    String named = VARIABLE.matcher(expanded).replaceAll(m -> literal(variable(m.group(1), text)));
    return named.equals("~") || named.startsWith("~/")
        ? home.resolve(named.substring(Math.min(2, named.length())))
        : Path.of(named);
  }

  /** {@return a command for a shell, to which each value is text, whatever is in it} */
  String command(String text) {
    ShellText command = new ShellText();
    Matcher token = TOKEN.matcher(text);
    int end = 0;
    while (token.find()) {
      command.code(text.substring(end, token.start())).value(value(token.group(1), text));
      end = token.end();
    }
    return command.code(text.substring(end)).toString();
  }

  private String value(String letter, String text) {
    Supplier<String> found = tokens.get(letter);
    if (found == null) {
      throw noValue("%" + letter, text);
    }
    return found.get();
  }

  private String variable(String name, String text) {
    String found = environment.get(name);
    if (found == null) {
      throw noValue("${" + name + "}", text);
    }
    return found;
  }

  private static RuntimeException noValue(String token, String text) {
    return SshConfig.unsupported("the token " + token + " in " + text + " has no value here.");
  }

  private static String literal(String value) {
    return Matcher.quoteReplacement(value);
  }
}
