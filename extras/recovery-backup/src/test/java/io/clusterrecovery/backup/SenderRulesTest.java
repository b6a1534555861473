package io.clusterrecovery.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Refusal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A member is "-" if silent. Else its letters say whether it is current or stale, its revision, and
 * its keys: the namespace of the pinned cluster (a), of another (b), an encrypted one (e), other
 * keys (o), or none (n). "!" marks a member of a second cluster of etcd, and "!!" one whose restore
 * is recorded.
 */
class SenderRulesTest {

  private static final String UID = "aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa";

  @ParameterizedTest
  @CsvSource({
    "c5a c6a c7a, UID, m0, ''",
    "- c5a c6a, UID, m1, ''",
    "s9a c5a -, UID, m1, ''",
    "s3a s9a -, UID, m1, possibly stale",
    "c9b! s5a -, UID, m1, belongs to the cluster b",
    "c1n! s5a -, UID, m1, possibly stale",
    "c1n! c5a -, UID, m1, has no keys",
    "c9o! s5e -, UID, m1, has no namespace",
    "c9e! s5a -, UID, m1, possibly stale",
    "c5e c5e -, UID, m0, was not checked",
    "c9a! c5a c5a, UID, m1, 'data on m0, which belongs to a second cluster'",
    "c9a!! c5a c5a, UID, m0, 'data on m1, m2, which belongs to a second cluster'",
    "s5a c9a!! -, UID, m1, second cluster",
    "c5o c5o -, billing, m0, ''",
    "c1n! s5o -, billing, m1, has no keys",
    "c9o! s5o s5o, billing, m1, second cluster"
  })
  void chosen_table(String members, String pin, String chosen, String warning) {
    SenderRules rules = rules(members, pin);

    assertThat(rules.chosen().orElseThrow().host()).isEqualTo(chosen);
    assertThat(rules.refusals()).isEmpty();
    assertThat(String.join(" ", rules.warnings()) + String.join(" ", rules.gaps(Optional.empty())))
        .contains(warning)
        .matches(warning.isEmpty() ? "" : ".+");
  }

  @ParameterizedTest
  @CsvSource({
    "c1n c1n -, UID, ETCD_DATA_LOST, recover rewind",
    "c9o s9o -, UID, ETCD_DATA_LOST, recover rewind",
    "c9n c9n -, billing, ETCD_DATA_LOST, after its first write",
    "c9b c9b -, UID, SNAPSHOT_OF_OTHER_CLUSTER, If etcd has lost its data",
    "c9o! s5o -, billing, SNAPSHOT_OF_OTHER_CLUSTER, give one cluster up",
    "c5b, '', BACKUP_UNSIGNED, 'with this value: b'",
    "c5e, '', BACKUP_UNSIGNED, kubectl get namespace",
    "c5o, '', BACKUP_UNSIGNED, a name of your choice"
  })
  void refusals_table(String members, String pin, Code code, String advice) {
    Refusal first = rules(members, pin).refusals().get(0);

    assertThat(first.code()).isEqualTo(code);
    assertThat(first.next()).contains(advice);
  }

  @Test
  void refusals_clusterIsNotPinned_sayWhatThatHasToDoWithSigning() {
    assertThat(rules("c5b", "").refusals().get(0).found()).contains("'clusterUid'", "cannot sign");
  }

  @ParameterizedTest
  @CsvSource({
    "c1n c1n -, UID, has no keys",
    "c9o s9o -, UID, has no namespace",
    "c1n c1n -, billing, has no keys",
    "c1n, '', has no keys"
  })
  void refusals_noMemberHasTheData_adviseARestore(String members, String pin, String found) {
    Refusal first = rules(members, pin).refusals().get(0);

    assertThat(first.found()).contains(found);
    assertThat(first.next()).contains("restore a backup");
  }

  @Test
  void refusals_noMemberOfThisCluster_nameEachCauseUntilThePinIsCorrected() {
    assertThat(rules("- c5b", "UID").refusals())
        .extracting(Refusal::code)
        .containsExactly(Code.HOST_UNREACHABLE, Code.SNAPSHOT_OF_OTHER_CLUSTER);
    assertThat(rules("- c5b", "b").refusals()).isEmpty();
  }

  /** The previous backup has revision 5. */
  @ParameterizedTest
  @CsvSource({
    "c5o, billing, false, 0",
    "c4o, billing, true, 1",
    "c4e, UID, true, 1",
    "c4a, UID, false, 1",
    "c6e, UID, false, 0"
  })
  void lossSince_table(String members, String pin, boolean refused, int gaps) {
    Backup previous = new Backup("old", Instant.EPOCH, 5, 1, false, 0, Optional.empty());

    assertThat(rules(members, pin).lossSince("old", 5).isPresent()).isEqualTo(refused);
    assertThat(rules(members, pin).gaps(Optional.of(previous))).hasSize(gaps);
  }

  private static SenderRules rules(String members, String pin) {
    List<SenderRules.Answer> answers = new ArrayList<>();
    Set<String> second = new HashSet<>();
    for (String one : members.split(" ", -1)) {
      String host = "m" + answers.size();
      answers.add(answer(host, one));
      if (one.endsWith("!")) {
        second.add(host);
      }
    }
    return new SenderRules(
        answers,
        (one, other) -> second.contains(one) == second.contains(other),
        members.contains("!!") ? List.copyOf(second) : List.of(),
        new OriginProofRules(
            Optional.of(pin.replace("UID", UID)).filter(text -> !text.isEmpty()), List.of()));
  }

  private static SenderRules.Answer answer(String host, String letters) {
    if (letters.equals("-")) {
      return new SenderRules.Answer(
          host,
          Optional.of(new Refusal(Code.HOST_UNREACHABLE, "off", "switch on")),
          false,
          0,
          SenderRules.Keys.NONE,
          Optional.empty());
    }
    char keys = letters.charAt(2);
    return new SenderRules.Answer(
        host,
        Optional.empty(),
        letters.startsWith("c"),
        letters.charAt(1) - '0',
        Map.of('n', SenderRules.Keys.NONE, 'o', SenderRules.Keys.OTHER)
            .getOrDefault(keys, SenderRules.Keys.KUBERNETES),
        Optional.ofNullable(Map.of('a', UID, 'b', "b").get(keys)));
  }
}
