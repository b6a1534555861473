package io.clusterrecovery.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.host.HostPrograms;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps {@link HostPrograms} true to the scripts that run on hosts, and the manual true to it. */
class HostProgramsTest {
  private static final List<String> MODULES =
      List.of("api", "ssh", "etcd", "k8s", "site", "backup");
  private static final String LITERAL = "\"(?:\\\\.|[^\"\\\\\\n])*+\"";
  private static final String LITERALS = "(" + LITERAL + "(?:\\s*\\+\\s*" + LITERAL + ")*)";
  private static final Pattern TEXT_BLOCK = Pattern.compile("(?s)\"\"\"\\n(.*?)\"\"\"");

  private static final Pattern A_PROGRAM = Pattern.compile("Command\\.of\\(\\s*" + LITERALS);

  /** A short script that is written where it is run. */
  private static final Pattern IN_A_CALL =
      Pattern.compile(
          "(?:HostScripts\\.(?:sh|bash)\\(|runScript\\(\\s*[\\w.()]+,[^,]+,)\\s*" + LITERALS);

  /** A short script in a variable, known by an argument or an operator of the shell. */
  private static final Pattern IN_A_VARIABLE = Pattern.compile("String \\w+ =\\s*" + LITERALS);

  private static final Pattern OF_A_SHELL =
      Pattern.compile("\"\\$[1-9@]| && | \\|\\| |2> ?/dev/null");
  private static final Pattern NO_SCRIPT = Pattern.compile("\\[Unit]|<|# Describes");

  /** Scripts run these by a variable, where the search does not see them. */
  private static final Set<String> INDIRECT = Set.of("gzip", "zstd");

  @Test
  void list_hasExactlyTheProgramsOfTheScripts() throws IOException {
    Map<String, String> run = new TreeMap<>();
    Set<String> functions = new HashSet<>();
    for (Path file : sources()) {
      for (String script : scriptsIn(file)) {
        ShellCommands found = ShellCommands.in(script);
        found.run.forEach(name -> run.put(name, file.getFileName().toString()));
        functions.addAll(found.functions);
      }
    }
    run.keySet().removeAll(functions);

    assertThat(listed().filter(name -> !run.containsKey(name)))
        .as("listed in HostPrograms, and run by no script")
        .containsExactlyInAnyOrderElementsOf(INDIRECT);
    listed().forEach(run::remove);
    assertThat(run).as("run by a script, and not listed in HostPrograms").isEmpty();
  }

  @Test
  void manual_hasEachList() throws IOException {
    String page = Files.readString(Checkout.file("docs/hosts.md"));

    assertThat(lists().map(list -> "| `" + String.join("`, `", list) + "` |"))
        .allMatch(page::contains);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '~',
      value = {
        "echo \"addresses=$(hostname -I)\" @ hostname",
        "a=$((1 + (2))) jq . | tee 2>&1 > out || { yq; } @ jq tee yq",
        "case $1 in lsof | x) lsblk ;; *) nc 'a; b' ;; esac # and perl @ lsblk nc",
        "for x in ruby; do timeout 3 ping; find . -exec file {} +; done @ file find ping timeout",
      })
  void search_findsCommandsAndNoOtherWords(String script, String expected) {
    assertThat(ShellCommands.in(script).run).containsExactly(expected.split(" ", -1));
  }

  private static Stream<List<String>> lists() {
    return Stream.of(
        HostPrograms.REQUIRED,
        HostPrograms.WITH_SYSTEMD,
        HostPrograms.OF_PLATFORMS,
        HostPrograms.OPTIONAL);
  }

  private static Stream<String> listed() {
    return lists().flatMap(List::stream);
  }

  private static List<Path> sources() throws IOException {
    List<Path> all = new ArrayList<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(Checkout.module(module).resolve("src/main"))) {
        files.filter(file -> file.toString().matches(".*\\.(java|sh)")).forEach(all::add);
      }
    }
    return all;
  }

  private static List<String> scriptsIn(Path file) throws IOException {
    String text = Files.readString(file);
    if (file.toString().endsWith(".sh")) {
      return List.of(text);
    }
    String code = text.replaceAll("(?ms)^ */\\*\\*.*?\\*/", "");
    String rest = TEXT_BLOCK.matcher(code).replaceAll("BLOCK");
    return Stream.of(
            TEXT_BLOCK
                .matcher(code)
                .results()
                .map(found ->
                    found
                        .group(1)
                        .stripIndent()
                        .translateEscapes()
                        .strip()
                        .replaceAll("(?m)^ +", ""))
                .filter(block -> !NO_SCRIPT.matcher(block).lookingAt()),
            literals(IN_A_CALL, rest),
            literals(A_PROGRAM, rest).map(program -> "exec " + program),
            literals(IN_A_VARIABLE, rest).filter(OF_A_SHELL.asPredicate()))
        .flatMap(scripts -> scripts)
        .toList();
  }

  private static Stream<String> literals(Pattern place, String code) {
    return place
        .matcher(code)
        .results()
        .map(found ->
            Pattern.compile(LITERAL)
                .matcher(found.group(1))
                .results()
                .map(one ->
                    one.group().replaceAll("^\"|\"$|\\\\+u\\p{XDigit}{4}", "").translateEscapes())
                .collect(Collectors.joining()));
  }
}
