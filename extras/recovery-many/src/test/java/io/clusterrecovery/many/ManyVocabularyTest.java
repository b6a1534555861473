package io.clusterrecovery.many;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.cli.RunArguments;
import io.clusterrecovery.internal.shared.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManyVocabularyTest {

  @Test
  void apply_eachSetting_namesOnlyOptionsThatAWorkerTakes() {
    String advice =
        Stream.of(Setting.values())
            .filter(setting -> setting != Setting.SHARE_JOURNAL)
            .map(setting -> new ManyVocabulary().apply(setting.toString()))
            .collect(Collectors.joining("\n"));
    List<String> options =
        Pattern.compile("--[a-z-]+")
            .matcher(advice.replaceAll("'recover [^']*'", ""))
            .results()
            .map(MatchResult::group)
            .distinct()
            .toList();

    assertThat(advice).doesNotContain("recover resume");
    assertThat(options).hasSizeGreaterThan(20).filteredOn(ManyVocabularyTest::isUnknown).isEmpty();
  }

  private static boolean isUnknown(String option) {
    try {
      RunArguments.parse(List.of("--own-data", option), Path.of(""));
      return false;
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage()).matches("(?s).*(Unknown option|Leave out).*");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "Keep it: call fromDatabaseCopy().; Keep it: use --database-copy.",
        "3 more, see details(); 3 more, see 'bin/many ID plan CLUSTER'",
        "Accept it: planResume() and resume(plan) in Java, or 'recover resume RUN --accept FINGERPRINT'.; Accept it: 'bin/many ID start FILE'.",
        "Resume the runbook to continue from here. Without a runbook, put the old data back with rollback(), then restore again.; Start the cluster again to continue from here."
      })
  void apply_adviceForJava_namesTheWayOfMany(String advice, String shown) {
    assertThat(new ManyVocabulary().apply(advice)).isEqualTo(shown);
  }
}
