package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SenderRulesTest {
  /**
   * A member is "-" if silent; else whether it is current, its revision, and its cluster. The site
   * pins "a".
   */
  @ParameterizedTest
  @CsvSource({
    "c5a c6a c7a, m0, ''",
    "- c5a c6a, m1, ''",
    "s9a c5a -, m1, ''",
    "s3a s9a -, m1, possibly stale",
    "c9b s5a -, m1, another cluster",
    "c1? s5a -, m1, possibly stale",
    "c1? c1? -, m0, ''"
  })
  void chosen_table(String members, String chosen, String warning) {
    SenderRules rules = rules(members, Optional.of("a"));

    assertThat(rules.chosen().orElseThrow().host()).isEqualTo(chosen);
    assertThat(rules.refusals()).isEmpty();
    assertThat(String.join(" ", rules.warnings()))
        .contains(warning)
        .matches(warning.isEmpty() ? "" : ".+");
  }

  @Test
  void refusals_noMemberOfThisClusterOrNoPin_nameEachCause() {
    assertThat(rules("- c5b", Optional.of("a")).refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.HOST_UNREACHABLE, Code.SNAPSHOT_OF_OTHER_CLUSTER);
    assertThat(rules("c5b", Optional.empty()).refusals())
        .extracting(Refusal::next)
        .containsExactly("Add 'clusterUid' to its section 'backup', with this value: b");
    assertThat(rules("c5b", Optional.of("b")).refusals()).isEmpty();
  }

  private static SenderRules rules(String members, Optional<String> pinned) {
    List<SenderRules.Answer> answers = new ArrayList<>();
    for (String one : members.split(" ", -1)) {
      String host = "m" + answers.size();
      answers.add(
          one.equals("-")
              ? new SenderRules.Answer(
                  host,
                  Optional.of(new Refusal(Code.HOST_UNREACHABLE, "off", "switch on")),
                  false,
                  0,
                  Optional.empty())
              : new SenderRules.Answer(
                  host,
                  Optional.empty(),
                  one.startsWith("c"),
                  one.charAt(1) - '0',
                  Optional.of(one.substring(2)).filter(uid -> !uid.equals("?"))));
    }
    return new SenderRules(answers, pinned);
  }
}
