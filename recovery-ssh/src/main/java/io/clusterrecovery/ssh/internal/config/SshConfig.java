package io.clusterrecovery.ssh.internal.config;

import static io.clusterrecovery.internal.shared.failure.Refusals.refused;

import io.clusterrecovery.Code;
import io.clusterrecovery.FailureText;
import io.clusterrecovery.RefusedException;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.files.EditedText;
import io.clusterrecovery.internal.shared.files.InputLimit;
import io.clusterrecovery.ssh.internal.ConnectionFailures;
import io.clusterrecovery.ssh.internal.Defaults;
import io.clusterrecovery.ssh.internal.NamePatterns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One host's settings in OpenSSH configurations: of each keyword the first value, as ssh_config(5)
 * has it. A {@code Match} with a condition that is not known here is left out.
 */
public final class SshConfig {

  private static final int DEEPEST = 16;

  /** Of these two, only the one that comes first counts. */
  private static final Map<String, String> RIVALS =
      Map.of("proxyjump", "proxycommand", "proxycommand", "proxyjump");

  private final String alias;
  private final Path home;
  private final Map<String, String> environment;
  private final Map<String, List<List<String>>> values = new HashMap<>();
  private boolean readAgain;
  private boolean last;
  private final List<String> ignoredBlocks = new ArrayList<>();
  private final Set<String> slips = new LinkedHashSet<>();
  private @Nullable RefusedException notUnderstood;

  private SshConfig(String alias, Path home, Map<String, String> environment) {
    this.alias = alias;
    this.home = home;
    this.environment = environment;
  }

  /**
   * Reads files, the first one first; those that are not there hold nothing.
   *
   * @throws RefusedException if one cannot be read or understood
   */
  public static SshConfig read(
      String alias, List<Path> files, Path home, Map<String, String> environment) {
    SshConfig config = new SshConfig(alias, home, environment);
    config.readAll(files);
    if (config.readAgain) {
      config.last = true;
      config.readAll(files);
    }
    return config;
  }

  private void readAll(List<Path> files) {
    for (Path file : files) {
      if (!Files.notExists(file)) {
        read(file, true, 0);
      }
    }
  }

  /** {@return the conditions, such as {@code Match localnetwork}, whose blocks were left out} */
  List<String> ignoredBlocks() {
    return List.copyOf(ignoredBlocks);
  }

  /** {@return a sentence for each line with a misspelt keyword that may concern this host} */
  List<String> slips() {
    return List.copyOf(slips);
  }

  /**
   * Throws for a token without a value, or a value in another encoding. The system's ssh may know
   * either, so reading goes on.
   */
  void requireUnderstood() {
    if (notUnderstood != null) {
      throw notUnderstood;
    }
  }

  String alias() {
    return alias;
  }

  /** {@return the first value of a keyword in lower case} */
  Optional<String> first(String keyword) {
    return firstList(keyword).stream().findFirst();
  }

  /** {@return all words of the first line with that keyword} */
  List<String> firstList(String keyword) {
    return values.getOrDefault(keyword, List.of(List.of())).get(0);
  }

  /** {@return the values of all lines with that keyword, each once} */
  List<String> all(String keyword) {
    return values.getOrDefault(keyword, List.of()).stream()
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  /** {@return whether the first value of a keyword is one of those that mean yes} */
  boolean isYes(String keyword) {
    return first(keyword).filter(v -> v.matches("(?i)yes|true")).isPresent();
  }

  /** {@return the name or address to connect to} */
  String hostName() {
    return first("hostname").orElse(alias).replace("%h", alias).replace("%%", "%");
  }

  private void read(Path file, boolean outer, int depth) {
    if (depth > DEEPEST) {
      throw unreadable(
          "%s includes itself, or is included through more than %s files.".formatted(file, DEEPEST),
          null);
    }
    boolean active = outer;
    int number = 0;
    for (String text : lines(file)) {
      number++;
      Optional<ConfigLine> line = parse(text, file, number);
      if (line.isEmpty()) {
        continue;
      }
      noteSlip(line.get(), active, file, number);
      if (active && isGarbledValue(line.get())) {
        notUnderstood = notUtf8(file, number);
      }
      switch (line.get().keyword()) {
        case "host" -> active = outer && NamePatterns.match(line.get().arguments(), alias);
        case "match" -> active = outer && matches(line.get().arguments(), file, number);
        case "include" -> include(line.get().arguments(), file, active, depth);
        default -> keep(line.get(), active);
      }
    }
  }

  /** A pattern in another encoding only matches nothing; a user or a path would be another one. */
  private static boolean isGarbledValue(ConfigLine line) {
    return !Set.of("host", "match").contains(line.keyword())
        && line.arguments().stream().anyMatch(EditedText::isGarbled);
  }

  private static RefusedException notUtf8(Path file, int number) {
    return unreadable(
        "%s, line %s is not UTF-8. Save the file as UTF-8.".formatted(file, number), null);
  }

  private void noteSlip(ConfigLine line, boolean active, Path file, int number) {
    MisspeltKeywords.findMeant(line.keyword())
        .filter(meant -> active || Set.of("Host", "Match").contains(meant))
        .ifPresent(meant ->
            slips.add(
                "Line %s of %s is ignored, because '%s' is no keyword of SSH; %s is one."
                    .formatted(number, file, line.keyword(), meant)));
  }

  private void keep(ConfigLine line, boolean active) {
    String rival = RIVALS.get(line.keyword());
    boolean late = rival != null && values.containsKey(rival);
    if (active && !late && !line.arguments().isEmpty()) {
      values.computeIfAbsent(line.keyword(), k -> new ArrayList<>()).add(line.arguments());
    }
  }

  private void include(List<String> patterns, Path file, boolean active, int depth) {
    for (String pattern : patterns) {
      Path path;
      try {
        path = ConfigTokens.of(home, environment, Map.of()).path(pattern);
      } catch (RefusedException e) {
        notUnderstood = e;
        continue;
      }
      for (Path included : IncludedFiles.of(path, file, home)) {
        read(included, active, depth + 1);
      }
    }
  }

  private boolean matches(List<String> conditions, Path file, int number) {
    readAgain |= conditions.stream().anyMatch("final"::equalsIgnoreCase);
    String user = first("user").orElseGet(LocalNames::user);
    MatchLine line =
        new MatchLine(
            hostName(),
            alias,
            user,
            LocalNames.user(),
            first("tag").orElse(""),
            last,
            text -> succeeds(text, user));
    try {
      return line.holds(conditions);
    } catch (IllegalArgumentException e) {
      throw broken(file, number, e);
    } catch (MatchLine.Unsupported e) {
      ignoredBlocks.add("Match " + FailureText.of(e));
      return false;
    }
  }

  private boolean succeeds(String text, String user) {
    String command;
    try {
      command = tokens(hostName(), user, first("port").orElse("" + Defaults.PORT)).command(text);
    } catch (RefusedException e) {
      notUnderstood = e;
      return false;
    }
    return ConfigCommand.succeeds(UserShell.running(command, environment), text);
  }

  /** {@return the tokens for a host, with what is not said of it yet} */
  ConfigTokens tokens(String host, String user, String port) {
    return ConfigTokens.of(
        home,
        environment,
        Map.of(
            "h", host, "n", alias, "k", first("hostkeyalias").orElse(alias), "p", port, "r", user));
  }

  private static Iterable<String> lines(Path file) {
    try {
      return EditedText.decode(InputLimit.SSH_CONFIGURATION.read(file)).lines().toList();
    } catch (IOException e) {
      throw unreadable(file + " cannot be read: " + FailureText.of(e, file) + ".", e);
    }
  }

  private static Optional<ConfigLine> parse(String text, Path file, int number) {
    try {
      return ConfigLine.parse(text);
    } catch (IllegalArgumentException e) {
      throw EditedText.isGarbled(text) ? notUtf8(file, number) : broken(file, number, e);
    }
  }

  private static RefusedException broken(Path file, int number, IllegalArgumentException e) {
    return unreadable("%s, line %s: %s.".formatted(file, number, FailureText.of(e)), e);
  }

  static RefusedException unsupported(String found) {
    return refused(
        Code.FILE_UNREADABLE,
        "The built-in SSH client cannot use the OpenSSH configuration: " + found,
        ConnectionFailures.USE_SYSTEM_SSH);
  }

  public static RefusedException unreadable(String found, @Nullable Exception e) {
    return refused(
        Code.FILE_UNREADABLE,
        "The OpenSSH configuration cannot be used: " + found,
        "Correct the configuration%s.".formatted(Setting.OR_DESCRIBE_HOST),
        e);
  }
}
