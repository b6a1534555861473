package io.clusterrecovery.etcd.internal.voters;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.EtcdMember.Role;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Members are letters, and learners have a minus before them; an empty cell is "not there". */
class VoterRulesTest {

  @ParameterizedTest
  @CsvSource({
    "a b c,  a b c,        a b c", // as it is in most clusters
    "a b c,  a -b -c,      a b c", // etcd 3.5.1 to 3.5.19 keeps joined members as learners
    "a b -c, a b -c,       a b -c",
    "a -b,   a b,          a b", // restored with b as a voter
    "a b c,  x,            x", // restored for x; no member was changed since
    "a b c,  a,            a", // restored with the token of before, so that a has its old id
    "a b c,  a b,          a b",
    "a b c,  a b c m1 m2,  ''", // former members, or a restore for more members than before
    "'',     a b c,        ''", // etcd 3.4, or an upgrade from it
  })
  void byDatabase_ofWhatItHolds_tellsOrLeavesIt(String stored, String named, String voting) {
    assertThat(text(VoterRules.byDatabase(membership(stored), members(named)))).isEqualTo(voting);
  }

  @ParameterizedTest
  @CsvSource({
    "'',      a b c,          '',     a b c", // young etcd 3.4: no restore, so no former members
    "a b,     a b c,          '',     a b", // stopped while c was being removed
    "'',      a b c,          a b c,  a b c",
    "'',      a b c,          a b -c, a b c", // c was promoted since
    "a,       a b c,          a b c,  a b c", // restored for more members than before
    "a b c,   a b c m1 m2 m3, a b c,  a b c", // former members
    "'',      a b c m1 m2 m3, a b c,  ''", // etcd 3.4 with former members, or with new ones
    "a b c d, a b c d m1,     a b c,  ''",
  })
  void byRaftSnapshot_ofWhatItHolds_tellsOrLeavesItToTheLog(
      String stored, String named, String snapshot, String voting) {
    assertThat(
            text(
                VoterRules.byRaftSnapshot(
                    membership(stored), members(named), membership(snapshot))))
        .isEqualTo(voting);
  }

  private static Optional<ConfState> membership(@Nullable String text) {
    if (text == null || text.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(new ConfState(ids(text, l -> !l), ids(text, l -> l)));
  }

  private static Set<String> ids(String text, Predicate<Boolean> learner) {
    return members(text).stream()
        .filter(m -> learner.test(!m.votes()))
        .map(EtcdMember::id)
        .collect(Collectors.toSet());
  }

  private static List<EtcdMember> members(String text) {
    return Arrays.stream(text.split(" "))
        .map(m ->
            new EtcdMember(
                m.replace("-", ""),
                m,
                List.of(),
                List.of(),
                m.startsWith("-") ? Role.LEARNER : Role.VOTER))
        .toList();
  }

  private static String text(Optional<ConfState> membership) {
    return membership
        .map(m ->
            Stream.concat(
                    new TreeSet<>(m.voters()).stream(),
                    new TreeSet<>(m.learners()).stream().map(l -> "-" + l))
                .collect(Collectors.joining(" ")))
        .orElse("");
  }
}
