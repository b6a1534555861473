package io.clusterrecovery.cli;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.RunbookPlan;
import io.clusterrecovery.internal.shared.Setting;
import io.clusterrecovery.internal.shared.failure.Refusals;
import io.clusterrecovery.internal.shared.text.Wrapped;
import io.clusterrecovery.testkit.internal.release.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;

@Tag("rest")
class RecoverVocabularyTest {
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

  /**
   * Advice for a caller's own builders, operations and runbooks, which no command shows, and a
   * pattern.
   */
  private static final List<String> NO_ADVICE =
      List.of(
          "no zone was given",
          "no node is expected",
          "on OpenShift 4.12 and later",
          "Plan and run the same restore",
          "Its code builds it during the run",
          "Add it to a runbook behind the restore",
          "wal(pb)?");

  private static final CommandSpec RECOVER = Recover.commandLine(Path.of("")).getCommandSpec();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "run | call fromDatabaseCopy() instead of fromSnapshot(…). | use --database-copy instead of --snapshot.",
        "run | acceptSnapshotAge(PT72H); acceptSnapshotAge(PT1H30M) | --accept-snapshot-age 72h; --accept-snapshot-age 90m",
        "run | takeOver(\"Ann (ops) on $1\") | --take-over 'Ann (ops) on $1'",
        "run | acceptRouted(a.test, blue); acceptRouted(\"a.test\", …) | --accept-dns-routed a.test=blue; --accept-dns-routed a.test=SET",
        "run | /srv/rewind() has monkey(…) | /srv/rewind() has monkey(…)",
        "rewind | lost(\"b\") | --former b",
        "resume | namingLoss() | --name-loss (an option of 'recover run')",
        "check | tools(…) | the site file's key 'etcdutl:' under 'systemd:' or 'kubeadm:'",
        "rehearse | tools(…) | --etcdutl"
      })
  void apply_javaCalls_becomeOptionsOfTheCommand(String command, String java, String shown) {
    assertThat(
            new RecoverVocabulary(
                    requireNonNull(RECOVER.subcommands().get(command)).getCommandSpec())
                .apply(java))
        .isEqualTo(shown);
  }

  @Test
  void plan_warningWhoseWordsGrow_keepsWidthAndIndent() {
    String start = "If you know that this member will not come back, confirm it with ";
    Plan plan = Plan.of("restore", "a").warn(start + Setting.LOST.quoting("b")).build();

    assertThat(
            new PlanDetail()
                .of(
                    new RunbookPlan(
                        "book", List.of(new RunbookPlan.Ahead("restore", plan, List.of())))))
        .endsWith(
            Wrapped.of(
                "WARNING: ", start + "--former b, or with --lost b if it is a master of the site"));
  }

  @Test
  void sentences_ofTheSdk_nameJavaCallsOnlyThroughSetting() throws IOException {
    assertThat(sentences())
        .hasSizeGreaterThan(1000)
        .filteredOn(
            text -> JAVA.matcher(text).find() && NO_ADVICE.stream().noneMatch(text::startsWith))
        .as("sentences that need a constant of Setting")
        .isEmpty();
  }

  @Test
  void apply_eachSettingOnEachCommand_namesItsOptionOrTheCommandThatHasIt() {
    Map<String, CommandSpec> commands = new HashMap<>();
    RecoverVocabulary.below(RECOVER)
        .forEach(command -> commands.put(command.qualifiedName(), command));
    Pattern option =
        Pattern.compile(
            "(?:(recover \\w+) (?:RUN|x) )?(--[a-z-]+)(?: x)?(?: \\(an option of '([^']+)'\\))?");
    for (CommandSpec command : commands.values()) {
      for (Setting setting : Setting.values()) {
        String shown = new RecoverVocabulary(command).apply(setting.quoting("x"));

        assertThat(shown).as(setting.name()).doesNotContainPattern(JAVA);
        option
            .matcher(shown)
            .results()
            .forEach(named -> {
              CommandSpec advised =
                  commands.getOrDefault(named.group(named.group(1) == null ? 3 : 1), command);
              assertThat(advised.findOption(named.group(2)))
                  .as("%s of %s", shown, advised.qualifiedName())
                  .isNotNull();
            });
      }
    }
  }

  @Test
  void word_eachSetting_namesOnlyCommandsAndKeysThatExist() throws IOException {
    String words =
        Stream.of(Setting.values())
            .map(setting -> RecoverVocabulary.GENERAL.word(setting, ""))
            .collect(Collectors.joining("\n"));
    String schema = Files.readString(Checkout.file("docs/site.schema.json"));

    assertThat(found("'recover ([a-z]+)", words + sentences()))
        .isNotEmpty()
        .isSubsetOf(RECOVER.subcommands().keySet());
    assertThat(found("key '(\\w+):'", words))
        .isNotEmpty()
        .allMatch(key -> schema.contains("\"" + key + "\":"));
  }

  @Test
  void screenCheck_adviceThatCannotBeFollowed_isFound() {
    assertThat(
            new ScreenCheck()
                .apply(
                    "rewind",
                    Refusals.refused(
                        Code.UNEXPECTED,
                        "No.",
                        "Use melt(PT1H), --former, --lost, or 'recover add --own-data'.")))
        .containsExactly("rewind shows melt(", "add rejects --own-data", "rewind rejects --lost");
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
  }

  /** All texts of four words or more, except those about a wrong use of a builder. */
  private static List<String> sentences() throws IOException {
    List<String> sentences = new ArrayList<>();
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(Checkout.file(module + "/src/main/java"))) {
        for (Path file :
            files
                .filter(path ->
                    path.toString().endsWith(".java")
                        && !path.endsWith("Setting.java")
                        && !path.endsWith("AdviceCalls.java"))
                .toList()) {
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
