package io.clusterrecovery.etcd.internal.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Code;
import io.clusterrecovery.Plan;
import io.clusterrecovery.Refusal;
import io.clusterrecovery.RunId;
import io.clusterrecovery.etcd.ClusterIdentity;
import io.clusterrecovery.etcd.EtcdMember;
import io.clusterrecovery.etcd.Snapshot;
import io.clusterrecovery.etcd.SnapshotFixture;
import io.clusterrecovery.etcd.internal.history.KnownHost.Part;
import io.clusterrecovery.etcd.internal.host.HostIdentity;
import io.clusterrecovery.etcd.internal.status.ProcessState;
import io.clusterrecovery.etcd.internal.storage.WalHead;
import io.clusterrecovery.internal.shared.host.FailedObservation;
import io.clusterrecovery.internal.shared.host.HostAnswers;
import io.clusterrecovery.internal.shared.plan.PlanEntry.Sides;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A host is written as its name, state, member list and revision, and then any further facts. A
 * member's id is its name, and all have one cluster id unless the case says otherwise.
 */
class HistoryRulesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a lagging member          | a stopped abc 3, b serves abc 9                           | ab
          one that missed a growth  | a stopped abc 3, d serves abcd 9                          | ad
          a removed member          | a serves ab 9, c stopped abc 7                            | ac
          one that answered later   | a serves abc 9, b serves abc 10                           | ab
          another cluster id        | a stopped abc 9 cluster=2, b stopped abc 9                | a b
          another kube-system       | a serves abc 9 uid=1, b serves abc 9 uid=2                | a b
          emptied, with the old ids | a serves a 2, b serves abc 9                              | a b
          the same, its read failed | a answers a 20, b serves abc 9                            | a b
          the same, all stopped     | a stopped a 20 removed=, b stopped ab 9                   | a b
          an emptied majority       | a serves abc 2, b serves abc 2, c stopped abc 9           | ab c
          forced, and behind        | a stopped a 5 removed=bc, b stopped abc 9                 | a b
          forced, and ahead         | a serves a 20, b stopped abc 9, c stopped abc 9           | a bc
          fenced by a restore       | a serves a 20 cluster=2, b fenced abc 9                   | a
          fenced, and all else gone | a serves a 1, b fenced abc 9                              | a b
          started without data      | a runs abc 0 cluster=2, b serves abc 9                    | b
          one id on two machines    | a serves a 9 on=1, b serves a 9 id=a on=2                 | a b
          the same, one is stopped  | a serves a 9 on=1, b stopped a 8 id=a on=2                | a b
          the same, one has grown   | a serves ac 9 on=1, b serves a 9 id=a on=2, c serves ac 9 | ac b
          one machine, two names    | a serves a 9 on=1, b serves a 10 id=a on=1                | ab
          answers of a balancer     | a serves abc 9 on=1, b serves abc 10 id=a                 | ab
          a copy without quorum     | a serves abc 9 on=1, b stopped abc 8 id=a on=2            | ab
          """)
  void sides_table(String name, String hosts, String sides) {
    List<MemberHistory> all =
        hosts(hosts).stream().flatMap(host -> host.history().stream()).toList();

    assertThat(Histories.sides(all))
        .as(name)
        .extracting(side -> String.join("", side.names()))
        .containsExactly(sides.split(" ", -1));
  }

  /** The change works through the first host. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b serves abc 9, a serves a 1                                        |   | founded empty
          a serves a 1, b serves abc 9 leaves, c serves abc 9 leaves          |   | TWO_CLUSTERS
          b serves abc 9 uid=1, a serves a 500 uid=2 bare                     |   | founded empty
          b serves abc 9 uid=1, a serves a 500 uid=1 bare                     |   | TWO_CLUSTERS
          b serves abc 9 uid=1, a serves a 9000000 uid=2 bare                 |   | TWO_CLUSTERS
          b serves abc 9, c serves abc 9, a serves a 5                        |   | TWO_CLUSTERS
          b serves abc 9, a serves a 5 leaves                                 |   | members that you remove
          b serves abc 9, a serves a 20 leaves                                |   | TWO_CLUSTERS
          b serves abc 9, a serves a 20 leaves                                | b | you give up
          b serves abc 9, a serves a 20 leaves                                | a | TWO_CLUSTERS
          b serves abc 9, a serves a 20 leaves                                | x | MEMBER_UNKNOWN
          a serves a 6 restored=bc, b stopped abc 9, c answers abc 9          |   | superseded
          a serves a 6 restored=bc, b serves abc 9 leaves, c serves abc 9     |   | TWO_CLUSTERS
          a serves a 6 restored=bc, b serves abc 9 leaves, c serves abc 9     | a | you give up
          b serves abc 9, c serves abc 9, a serves a 6 restored=bc leaves     |   | TWO_CLUSTERS
          a serves a 6 restored=bc, d stopped ade 9, e stopped ade 9          |   | TWO_CLUSTERS
          a serves a 3 restored=bc, b stopped abc 9                           |   | TWO_CLUSTERS
          a serves a 6 restored=bc, b stopped b 9 restored=ac                 |   | TWO_CLUSTERS
          a serves a 6 restored= cluster=2, b stopped abc 4                   |   | superseded
          a serves a 6 restored=, d stopped ade 9                             |   | TWO_CLUSTERS
          a serves a 1000000009 cluster=2 endpoint, b stopped abc 9 leaves    |   | before a restore
          a serves a 1000000009 cluster=2, b stopped abc 9 leaves             |   | TWO_CLUSTERS
          a serves a 20, b stopped abc 9 leaves                               |   | TWO_CLUSTERS
          a serves a 20, b runs - 0 leaves                                    |   | TWO_CLUSTERS
          a serves abc 9, b serves abc 9, c runs abc 12 leaves                |   | TWO_CLUSTERS
          a serves abc 9, b serves abc 9, c answers abc 12 leaves             |   | TWO_CLUSTERS
          a serves a 1, b serves abc 9 leaves, c serves abc 9 leaves          | a | TWO_CLUSTERS
              a serves abc 9, c serves abc 9 is=b                                 |   | MEMBER_MISMATCH
          """)
  void decide_table(String given, @Nullable String keep, String outcome) {
    List<HostHistory> hosts = hosts(given);
    HistoryRules rules =
        new HistoryRules(
            hosts.subList(given.contains("endpoint") ? 1 : 0, hosts.size()),
            Optional.ofNullable(keep));

    Plan plan = rules.decide(hosts.get(0).history().orElseThrow());

    assertThat(
            Stream.concat(
                plan.refusals().stream().map(refusal -> refusal.code().name()),
                plan.warnings().stream()))
        .singleElement()
        .asString()
        .contains(outcome);
    assertThat(plan.forced()).hasSize(outcome.equals("you give up") ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "c answers abc 9 leaves, , 0",
    "c serves abc 12 leaves, , 0",
    "c answers abc 12, , 0",
    "c answers abc 12 leaves, a, 1"
  })
  void decide_runningMemberLosesNoWriteOrIsGivenUp_goesOn(
      String other, @Nullable String keep, int forced) {
    Plan plan = decide("a serves abc 9, " + other, keep);

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.forced()).hasSize(forced);
  }

  @ParameterizedTest
  @CsvSource({"c stopped abc 10, true", "c answers abc 10, true", "c serves abc 10, false"})
  void seemsBehind_otherMemberIsAhead_asksAgainUnlessThatServes(String other, boolean again) {
    List<MemberHistory> all = histories("a serves abc 9, " + other);

    assertThat(all.get(0).seemsBehind(all)).isEqualTo(again);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b serves abc 9, c serves abc 9, a serves a 6 restored=bc | a
          a serves a 1, b serves abc 9, c serves abc 9             | bc
          b serves abc 9, c serves abc 9, a serves a 5             | ''
          b serves abc 9, a serves a 5 leaves                      | ''
          a serves abc 9, b serves abc 9                           | ''
          """)
  void prevailing_table(String given, String members) {
    assertThat(String.join("", new HistoryRules(hosts(given), Optional.empty()).prevailing()))
        .isEqualTo(members);
  }

  @ParameterizedTest
  @EnumSource(Part.class)
  void decide_hostCannotBeAsked_refusesOnlyIfItIsToChange(Part part) {
    Refusal broken = new Refusal(Code.CONNECTION_LOST, "The connection broke.", "Plan again.");
    HostHistory unseen =
        new HostHistory(
            "b",
            part,
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.of(new FailedObservation(FailedObservation.Reach.ANSWERED, broken)));

    Plan plan =
        new HistoryRules(List.of(unseen), Optional.empty())
            .decide(host("a serves abc 9").history().orElseThrow());

    assertThat(plan.refusals()).isEqualTo(part == Part.STAYS ? List.of() : List.of(broken));
    assertThat(plan.warnings()).hasSize(part == Part.STAYS ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"STAYS, true", "STAYS, false", "LEAVES, false"})
  void decide_reasonOfAFailedLookVaries_showsItOutsideTheFingerprint(Part part, boolean ofHost) {
    Plan first = decideWithUnseen(part, ofHost, "request 1");

    assertThat(first.fingerprint())
        .isEqualTo(decideWithUnseen(part, ofHost, "request 2").fingerprint());
    assertThat(first.warnings()).hasSize(1);
    assertThat(first.notes())
        .singleElement()
        .asString()
        .startsWith("not seen: b: ")
        .contains("request 1");
  }

  private static Plan decideWithUnseen(Part part, boolean ofHost, String why) {
    HostHistory kept = host("a serves abc 9");
    HostHistory unseen =
        new HostHistory(
            "b",
            part,
            Optional.empty(),
            List.of(),
            ofHost ? Optional.empty() : Optional.of(why),
            ofHost
                ? Optional.of(
                    new FailedObservation(
                        FailedObservation.Reach.ANSWERED,
                        new Refusal(Code.CONNECTION_LOST, why, "Try again.")))
                : Optional.empty());
    return new HistoryRules(List.of(kept, unseen), Optional.of("a"))
        .decide(kept.history().orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({"b, true", "a, false"})
  void againstRestartOf_databaseWasNotRead_refusesOnlyThatHost(String restarted, boolean refused) {
    HostHistory unread =
        new HostHistory(
            "b", Part.STAYS, Optional.empty(), List.of(), Optional.of("Killed"), Optional.empty());
    HistoryRules rules =
        new HistoryRules(List.of(host("a serves abc 9"), unread), Optional.empty());

    assertThat(rules.againstRestartOf(List.of(restarted)).isPresent()).isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({"c, c, false", "c, b, true", "c, x, false", "x, b, false"})
  void otherPeerUrl_nameAndUrlOfTwoMembers_isRefused(String name, String at, boolean refused) {
    assertThat(DescriptionRules.otherPeerUrl(name, url(at), members("abc")).isPresent())
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource({
    "a serves a 9 removed=, true",
    "a serves a 500 uid=2 bare, true",
    "a serves a 9 removed=bc, false",
    "a serves a 9 removed= restored=bc, false",
    "a serves abc 9, false"
  })
  void besideSilent_table(String given, boolean refused) {
    HistoryRules rules = new HistoryRules(hosts(given), Optional.empty());

    assertThat(rules.besideSilent(List.of("b"), rules.candidates().get(0)).isPresent())
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a stopped abc 9, b runs abc 8                                  | ab | false
          a serves a 6 restored=bc, b stopped abc 9, c runs abc 9        | c  | true
          a stopped a 6 restored=bc, b stopped abc 9, c runs abc 9       | a  | false
          a stopped a 6 restored=bc, b serves abc 9, c serves abc 9      | a  | true
          a serves a 6 restored=bc, b fenced abc 9                       | ab | false
          a serves a 20, b stopped abc 9, c stopped abc 9                | b  | true
          a serves a 20, b serves abc 9                                  | ab | false
          """)
  void ofRestart_table(String given, String restarted, boolean refused) {
    assertThat(StartRules.ofRestart(letters(restarted), histories(given)).isPresent())
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a stopped abc 9, b fenced abc 9                                     | -
          a serves a 20 restored=bc, b fenced abc 9, c fenced abc 9           | bc
          a serves a 20 restored=bc cluster=2, b fenced abc 9, c fenced abc 9 | bc
          a fenced abc 9, b stopped b 20 restored=ac, c fenced abc 9          | ac
          a stopped ade 20 restored=bc, d fenced ade 20                       | -
          a stopped abc 20 restored=bc, b fenced abc 20                       | -
          """)
  void superseded_table(String given, String names) {
    assertThat(StartRules.superseded(histories(given)).keySet())
        .containsExactlyElementsOf(letters(names));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a fenced abc 9, b fenced abc 9, c fenced abc 8             | abc | -
          a fenced abc 9, b serves abc 12, c serves abc 12           | a   | -
          a fenced abc 9, b fenced b 9 removed=ac, c fenced abc 9    | acb | b
          a fenced abc 9, b serves b 12, c fenced abc 9              | ac  | ac
          a fenced abc 9, b stopped b 20 restored=ac, c fenced abc 9 | ac  | ac
          a serves abc 9, b fenced abc 9, d serves d 5 cluster=2     | b   | -
          """)
  void ofRollback_table(String given, String starting, String kept) {
    assertThat(StartRules.ofRollback(new RunId("s"), letters(starting), histories(given)).keySet())
        .containsExactlyElementsOf(letters(kept));
  }

  /** The restore on b has begun at noon. A caller's own id does not tell when its run began. */
  @ParameterizedTest
  @CsvSource({"20260101-110000-000000, ac", "20260101-130000-000000, -", "ticket-7, ac"})
  void ofRollback_restoredHostIsFenced_countsOnlyIfItsRunCameLater(String undone, String kept) {
    List<MemberHistory> all =
        histories("a fenced abc 9, b fenced b 20 restored=ac, c fenced abc 9");

    assertThat(StartRules.ofRollback(new RunId(undone), letters("ac"), all).keySet())
        .containsExactlyElementsOf(letters(kept));
  }

  /**
   * The first host's cluster is kept. Without a reason, the person's word lets the change go on.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a serves abc 9 uid=1, x serves xyz 9 cluster=2 uid=2 new                                     | together with
          a serves abc 9 uid=1, x serves xyz 9 cluster=2 uid=1 new                                     | together with
          a serves abc 9, x stopped xyz 9 cluster=2 new                                                | its stopped etcd
          a serves abc 9, x serves xy 1 cluster=2 new                                                  | together with
          a serves abc 9, x stopped xy 9 cluster=2 new, y stopped xy 9 cluster=2 new                   | together with
          a serves abc 9, c serves cyz 9 cluster=2 leaves                                              | lost that address
          a serves abc 9 uid=1, c serves bcz 9 cluster=2 uid=2 leaves                                  | together with
          a serves a 9 restored=xyz, x serves xyz 9 cluster=2 new                                      | together with
          a serves a 9 restored= uid=1, x stopped xyz 4 cluster=2 uid=2 new                            | together with
          a serves abc 9, x serves x 9 cluster=2 new                                                   | the only etcd
          a serves abc 9, x runs - 0 cluster=2 new                                                     | cannot tell
          a serves abc 9, x stopped - 0 cluster=2 new unread=killed                                    | killed
          a serves abc 9, x stopped - 0 cluster=2 new                                                  |
          a serves abc 9, x stopped x 9 cluster=2 new                                                  |
          a serves abc 9, x stopped yz 9 cluster=2 removed=x new                                       |
          a serves abc 9, x fenced xyz 9 cluster=2 new                                                 |
          a serves abc 9, x runs xyz 0 cluster=2 new                                                   |
          a serves ab 9, c serves c 9 cluster=2 leaves                                                 |
          a serves ab 9, c stopped abc 7 new                                                           |
          a serves ab 9, x stopped xyz 7 new                                                           |
          a serves ad 9, c stopped abc 7 cluster=2 new                                                 |
          d serves d 9 restored=abc, c stopped abc 7 cluster=2 new                                     |
          a serves abc 9 uid=1, c serves bc 9 cluster=2 uid=2 leaves                                   |
          a serves a 9 uid=1, c stopped abc 9 cluster=2 uid=2 new                                      |
          a stopped - 0, c stopped abc 9 cluster=2 leaves                                              |
          """)
  void decide_hostInUse_isRefusedWhateverIsKept(String given, @Nullable String reason) {
    List<Refusal> refusals = decide(given, hosts(given).getFirst().name()).refusals();

    if (reason == null) {
      assertThat(refusals).isEmpty();
    } else {
      assertThat(refusals.toString()).contains(reason).doesNotContain("keepClusterOf");
      assertThat(decide(given, null).refusals()).isEqualTo(refusals);
    }
  }

  @Test
  void decide_sideIsGivenUp_showsBothWithTheServingOneFirstOutsideTheFingerprint() {
    String given = "a stopped a 500 uid=2 bare, b serves abc %s uid=1 leaves";
    Plan plan = decide(given.formatted(9), "a");

    assertThat(plan.all(Sides.class).get(0).text())
        .startsWith(
            "You give up the cluster on b (serves, 3 members, revision 9, a database of 3 MiB")
        .containsSubsequence(
            "You keep the cluster on a (stopped, 1 member, revision 500", "founded empty");
    assertThat(plan.fingerprint()).isEqualTo(decide(given.formatted(10), "a").fingerprint());
  }

  @ParameterizedTest
  @CsvSource({
    "c stopped abc 7 leaves, true",
    "c stopped ab 7 removed=c leaves, false",
    "c fenced abc 7 leaves, false",
    "c stopped abc 7, false"
  })
  void decide_unlistedMemberDoesNotKnowOfItsRemoval_namesItsWrites(String other, boolean named) {
    Plan plan = decide("a serves ab 9, " + other, null);

    assertThat(plan.refusals()).isEmpty();
    assertThat(plan.losses().toString().contains("the writes that only c has")).isEqualTo(named);
  }

  /** The snapshot has the revision 7, and lists a. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a serves a 1                         | false | true
          a serves a 500 uid=2 bare            | false | true
          a serves a 5 removed=                | false | false
          a serves a 5 removed=                | true  | true
          a serves a 9 removed=                | true  | false
          """)
  void mayDiscard_noOtherSideIsKept_needsMoreThanADifference(
      String given, boolean offItsDisk, boolean allowed) {
    List<MemberHistory> all = histories(given);
    Snapshot saved = SnapshotFixture.whole("00", members("a").toArray(EtcdMember[]::new));

    assertThat(new DiscardRules(all, Optional.of(saved)).mayDiscard(all.get(0), () -> offItsDisk))
        .isEqualTo(allowed);
  }

  /** The change works through the first host. */
  private static Plan decide(String given, @Nullable String keep) {
    List<HostHistory> hosts = hosts(given);
    return new HistoryRules(hosts, Optional.ofNullable(keep))
        .decide(hosts.get(0).history().orElseThrow());
  }

  private static List<MemberHistory> histories(String text) {
    return new HistoryRules(hosts(text), Optional.empty()).histories();
  }

  private static List<HostHistory> hosts(String text) {
    return Stream.of(text.split(", ", -1)).map(HistoryRulesTest::host).toList();
  }

  private static HostHistory host(String text) {
    List<String> words = List.of(text.split(" ", -1));
    Function<String, Optional<String>> fact =
        key -> HostAnswers.after(key + "=", words).stream().findFirst();
    String name = words.get(0);
    String cluster = fact.apply("cluster").orElse("1");
    MemberHistory history =
        new MemberHistory(
            name,
            ProcessState.valueOf(words.get(1).toUpperCase(Locale.ROOT)),
            Optional.of(new WalHead(fact.apply("id").orElse(name), cluster)),
            members(words.get(2)),
            fact.apply("removed").map(ids -> Set.copyOf(letters(ids))),
            Long.parseLong(words.get(3)),
            fact.apply("uid").map(uid -> new ClusterIdentity("/registry", uid)),
            words.contains("bare"),
            fact
                .apply("restored")
                .map(old ->
                    new PastRestore(
                        new RestoreRecord(
                            "20260101-120000-000000", name, "", cluster, "2026-01-01T00:00:00Z", 5),
                        letters(old)))
                .stream()
                .toList(),
            fact.apply("on").map(machine -> new HostIdentity(machine, Set.of(), Map.of())),
            3 << 20);
    return new HostHistory(
        name,
        words.contains("leaves") ? Part.LEAVES : words.contains("new") ? Part.IS_NEW : Part.STAYS,
        Optional.of(history),
        List.of(fact.apply("is").orElse(name)),
        fact.apply("unread"),
        Optional.empty());
  }

  private static List<EtcdMember> members(String names) {
    return letters(names).stream()
        .map(name ->
            new EtcdMember(name, name, List.of(url(name)), List.of(), EtcdMember.Role.VOTER))
        .toList();
  }

  private static List<String> letters(String text) {
    return text.chars().filter(Character::isLetter).mapToObj(Character::toString).toList();
  }

  private static URI url(String name) {
    return URI.create("https://" + name + ".test:2380");
  }
}
