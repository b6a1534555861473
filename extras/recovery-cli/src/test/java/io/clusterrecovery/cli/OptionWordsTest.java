package io.clusterrecovery.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.internal.shared.Resources;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class OptionWordsTest {
  private static final List<String> MODULES =
      List.of(
          "recovery-api",
          "recovery-ssh",
          "recovery-etcd",
          "recovery-k8s",
          "recovery-aws",
          "extras/recovery-site",
          "extras/recovery-backup");
  private static final Pattern LITERAL = Pattern.compile("\"((?:\\\\.|[^\"\\\\\\n])*+)\"");
  private static final Pattern JAVA =
      Pattern.compile(
          "\\b[a-z]\\w*\\((…|\\)|\"|[a-z]\\w*[,)])|\\b(QuorumRestorer|MemberExpander|CsrApprover|DnsUpdater|LoadBalancerUpdater|QuorumGuard|FailedMaster)\\b(?!\\[)");

  /** The command never prints the sentences that begin like this, for the reason beside each. */
  private static final Map<String, String> UNREACHABLE =
      Map.ofEntries(
          Map.entry("Set the journal file", "each run has a journal"),
          Map.entry("Let the SDK find the instances", "the command has EC2's client"),
          Map.entry("Set the new targets with", "the command gives addresses"),
          Map.entry("Use download", "the command reads only small files"),
          Map.entry("The quorum guard keeps the operator", "the command turns the guard off"),
          Map.entry("no zone was given", "DNS is corrected only if the site has a zone"),
          Map.entry("target group %s has instances", "the command has EC2's client"),
          Map.entry("set the connection with store", "the cleaner is given etcd"),
          Map.entry("no node is expected", "the approval is only for new masters"),
          Map.entry("it was selected with", "the command selects no request"),
          Map.entry("knownHosts(…), hostKey", "the command trusts only known hosts files"),
          Map.entry("the key in rebuilt", "the command trusts only known hosts files"),
          Map.entry("wal(pb)?", "it is a pattern"));

  @Test
  void of_javaCalls_becomeOptions() {
    assertThat(OptionWords.of("Keep it: call fromDatabaseCopy() instead of fromSnapshot(…)."))
        .isEqualTo("Keep it: use --database-copy instead of --snapshot.");
  }

  @Test
  void of_lineThatGrows_fitsTheScreen() {
    String shown =
        OptionWords.of(
            "Refused:\n  Next: If you know that the member will not come back, confirm with lost(\"b\").");

    assertThat(shown).contains("--former b", "--lost b");
    assertThat(shown.lines()).hasSize(3).allMatch(line -> line.length() <= 80);
  }

  @Test
  void of_eachSentenceOfTheSdk_leavesNoJavaCall() throws IOException {
    List<String> calls = sentences().stream().filter(text -> JAVA.matcher(text).find()).toList();

    assertThat(calls).hasSizeGreaterThan(50);
    UNREACHABLE
        .keySet()
        .forEach(start -> assertThat(calls).anyMatch(text -> text.startsWith(start)));
    assertThat(
            calls.stream()
                .filter(text -> UNREACHABLE.keySet().stream().noneMatch(text::startsWith))
                .map(OptionWords::of)
                .filter(text -> JAVA.matcher(text).find()))
        .isEmpty();
  }

  @Test
  void words_ofTheCommand_nameOnlyOptionsCommandsAndKeysThatExist() throws IOException {
    String words = Resources.text(OptionWords.class, "option-words.txt");
    Map<String, CommandLine> commands = Recover.commandLine(Path.of("")).getSubcommands();
    String schema = Files.readString(Checkout.file("docs/site.schema.json"));

    assertThat(found("(--[a-z-]+)", words))
        .isNotEmpty()
        .allMatch(
            option ->
                commands.values().stream()
                    .flatMap(
                        command ->
                            Stream.concat(
                                Stream.of(command), command.getSubcommands().values().stream()))
                    .anyMatch(command -> command.getCommandSpec().findOption(option) != null));
    assertThat(found("'recover ([a-z]+)", words + sentences()))
        .isNotEmpty()
        .isSubsetOf(commands.keySet());
    assertThat(found("key '(\\w+):'", words))
        .isNotEmpty()
        .allMatch(key -> schema.contains("\"" + key + "\":"));
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }

  /** All texts of four words or more, except those about a wrong use of a builder. */
  private static List<String> sentences() throws IOException {
    List<String> sentences = new ArrayList<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(Checkout.file(module + "/src/main/java"))) {
        for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
          String code =
              Files.readString(file)
                  .replaceAll("(?s)/\\*\\*.*?\\*/|\"\"\".*?\"\"\"", "")
                  .replaceAll("(?s)new Illegal\\w+Exception\\(.*?;\n", "")
                  .replaceAll("\"\\s+\\+\\s+\"", "")
                  .replaceAll("(\\(\\\\\")\"\\s+\\+[^\";]+\\+\\s+\"", "$1%s");
          LITERAL
              .matcher(code)
              .results()
              .map(literal -> literal.group(1).replace("\\\"", "\"").strip())
              .filter(text -> text.split(" ", -1).length >= 4)
              .forEach(sentences::add);
        }
      }
    }
    return sentences;
  }
}
