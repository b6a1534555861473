package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SenderRulesTest {

  private static final String UID = "aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa";

  /**
   * A member is "-" if silent; else whether it is current, its revision, and its namespace: of the
   * pinned cluster (a), of another (b), encrypted (e), or none (?).
   */
  @ParameterizedTest
  @CsvSource({
    "c5a c6a c7a, m0, ''",
    "- c5a c6a, m1, ''",
    "s9a c5a -, m1, ''",
    "s3a s9a -, m1, possibly stale",
    "c9b s5a -, m1, belongs to the cluster b",
    "c1? s5a -, m1, possibly stale",
    "c9? s5e -, m1, has no namespace",
    "c9e s5a -, m1, possibly stale",
    "c1? c5a -, m1, is empty",
    "c5e c5e -, m0, was not checked"
  })
  void chosen_table(String members, String chosen, String warning) {
    SenderRules rules = rules(members, Optional.of(UID));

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

  @ParameterizedTest
  @CsvSource({
    "c1? c1? -, " + UID + ", is empty",
    "c9? s9? -, " + UID + ", has no namespace",
    "c1? c1? -, billing, is empty",
    "c1?, , is empty"
  })
  void refusals_noMemberHasTheData_adviseARestore(String members, String pin, String found) {
    Refusal first = rules(members, Optional.ofNullable(pin)).refusals().get(0);

    assertThat(first.found()).contains(found);
    assertThat(first.next()).contains("restore a backup");
  }

  @Test
  void chosen_etcdWithoutKubernetes_needsNoNamespaceButData() {
    SenderRules rules = rules("c1? s5?", Optional.of("billing"));

    assertThat(rules.chosen().orElseThrow().host()).isEqualTo("m1");
    assertThat(rules("c5?", Optional.of("billing")).warnings()).isEmpty();
    assertThat(rules("c5?", Optional.empty()).refusals().get(0).next())
        .contains("a name of your choice");
    assertThat(rules("c5e", Optional.empty()).refusals().get(0).next())
        .contains("kubectl get namespace");
  }

  @ParameterizedTest
  @CsvSource({"4, false", "5, false", "6, true"})
  void gapSince_revisionOfThePreviousBackup_isAGapIfItWasHigher(long revision, boolean gap) {
    Backup previous = new Backup("old", Instant.EPOCH, revision, 1, false, 0, Optional.empty());

    assertThat(rules("c5?", Optional.of("billing")).gapSince(previous).isPresent()).isEqualTo(gap);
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
                  false,
                  Optional.empty())
              : new SenderRules.Answer(
                  host,
                  Optional.empty(),
                  one.startsWith("c"),
                  one.charAt(1) - '0',
                  !one.endsWith("?"),
                  Optional.ofNullable(Map.of("a", UID, "b", "b").get(one.substring(2)))));
    }
    return new SenderRules(answers, new Trust(pinned, List.of()));
  }
}
