package io.clusterrecovery.etcd.internal.diagnosis;

import static io.clusterrecovery.etcd.internal.diagnosis.DiagnosisRulesTest.look;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.Link;
import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Cause.Kind;
import io.clusterrecovery.etcd.internal.components.Verdict;
import io.clusterrecovery.etcd.internal.ranking.EtcdDiagnosis;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No cause hides the cure of another, and no general advice hides any. */
class EveryCureTest {
  private static final PlatformLimits KUBEADM = new PlatformLimits(false, true, true);

  /** These have a remedy or a wait in place of a cure, and their own tests. */
  private static final Set<Kind> WITHOUT_CURE =
      Set.of(Kind.HALF_MADE, Kind.NEW_ADDRESS, Kind.STARTING, Kind.UNDESCRIBED_MEMBER);

  private static Stream<Kind> curable() {
    return Stream.of(Kind.values()).filter(kind -> !WITHOUT_CURE.contains(kind));
  }

  static Stream<Arguments> kindsAndStates() {
    return curable()
        .flatMap(kind ->
            Stream.of(
                    "serves serves serves",
                    "serves serves silent",
                    "mute mute mute",
                    "mute nologin mute",
                    "mute silent silent")
                .map(states -> Arguments.of(kind, states)));
  }

  @ParameterizedTest
  @MethodSource("kindsAndStates")
  void cause_aloneOrBesideOtherTrouble_hasItsCureUnlessEtcdMustServeFirst(
      Kind kind, String states) {
    EtcdDiagnosis found = diagnose(states, List.of(cause(kind, "a")), List.of());

    boolean needsEtcd =
        CauseTraits.of(kind).urgency() == CauseTraits.Urgency.MINOR && !states.startsWith("serves");
    if (needsEtcd) {
      assertThat(found.advice().get(0).text())
          .containsAnyOf("show quorum", "shown quorum", "On b: Mend it.", "switch b and c on");
    } else {
      assertThat(texts(found)).contains(cureOf(kind)).doesNotContain("look at the load");
    }
  }

  @Test
  void twoCauses_onTwoHosts_bothHaveTheirCures() {
    curable()
        .forEach(first ->
            curable()
                .forEach(second ->
                    assertThat(
                            texts(
                                diagnose(
                                    "serves serves serves",
                                    List.of(cause(first, "a"), cause(second, "b")),
                                    List.of())))
                        .as("%s and %s", first, second)
                        .contains(cureOf(first), cureOf(second))));
  }

  @Test
  void deadEndpoint_besideASilentMaster_isCuredBeforeTheJoin() {
    assertThat(
            ways(
                diagnose(
                    "serves serves silent", List.of(cause(Kind.DEAD_ENDPOINT, "a")), List.of())))
        .isEqualTo("SWITCH_ON c, CURE a, REPLACE c");
  }

  @ParameterizedTest
  @CsvSource({
    "SLOW_DISK, serves serves damaged, 'REPLACE c, CURE a'",
    "SLOW_DISK, mute serves serves, 'CURE a, WAIT a, REPLACE a'",
    "SLOW_DISK, stopped silent silent, 'SWITCH_ON b c, RESTORE_OWN_DATA a, CURE a'",
    "BLOCKING_WEBHOOK, serves serves stopped, 'START c, CURE a'"
  })
  void cure_comesBeforeARemedy_onlyIfThatNeedsIt(Kind kind, String states, String expected) {
    assertThat(ways(diagnose(states, List.of(cause(kind, "a")), List.of()))).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"SLOW_DISK", "NOSPACE", "UNSTABLE_LEADER"})
  void partFailsWithoutAKnownCure_besideACauseWithOne_getsNoGeneralAdvice(Kind kind) {
    List<Verdict> victim =
        List.of(failing("b", Link.State.CRASHING, Verdict.Basis.SYMPTOM, Verdict.Lack.OTHER));

    assertThat(texts(diagnose("serves serves serves", List.of(), victim)))
        .contains("Read the log.");
    EtcdDiagnosis found = diagnose("serves serves serves", List.of(cause(kind, "a")), victim);
    assertThat(found.causes().get(0).kind()).isEqualTo(kind);
    assertThat(ways(found)).isEqualTo(kind == Kind.NOSPACE ? "FREE_SPACE a" : "CURE a");
  }

  @ParameterizedTest
  @CsvSource({
    "stopped silent silent, 'SWITCH_ON b c, RESTORE_OWN_DATA a, CURE a'",
    "stopped stopped mute, CURE a",
  })
  void kubeletCrashesWithoutAKnownCure_hidesOnlyTheStartThatNeedsIt(
      String states, String expected) {
    Verdict crash =
        new Verdict(
            Link.of("a", Link.Part.KUBELET, Link.State.CRASHING, "It fails."),
            Verdict.Basis.SYMPTOM,
            "Read the log.",
            List.of());

    assertThat(ways(diagnose(states, List.of(), List.of(crash)))).isEqualTo(expected);
  }

  @Test
  void join_isNotOffered_forARecentFault_orBesideAnotherCause() {
    Verdict lasting = failing("a", Link.State.CRASHING, Verdict.Basis.SETUP, Verdict.Lack.OTHER);
    Verdict recent =
        new Verdict(
            lasting.link(),
            Verdict.Basis.SYMPTOM,
            "Read the log.",
            List.of(),
            Verdict.Lack.OTHER,
            true);

    assertThat(ways(diagnose("serves serves serves", List.of(), List.of(recent))))
        .isEqualTo("CURE a");
    for (Kind other : List.of(Kind.DEAD_ENDPOINT, Kind.MASTERS_DIFFER, Kind.BLOCKING_WEBHOOK)) {
      assertThat(
              ways(diagnose("serves serves serves", List.of(cause(other, "b")), List.of(lasting))))
          .doesNotContain("REPLACE");
    }
  }

  @Test
  void clientsOfADeadEndpoint_doNotRepeatItsCure() {
    Verdict client =
        new Verdict(
            Link.of("b", Link.Part.SCHEDULER, Link.State.NOT_READY, "It fails."),
            Verdict.Basis.SETUP,
            cureOf(Kind.DEAD_ENDPOINT),
            List.of(),
            Verdict.Lack.SERVER);

    assertThat(
            texts(
                diagnose(
                    "serves serves serves",
                    List.of(cause(Kind.DEAD_ENDPOINT, "a")),
                    List.of(client))))
        .isEqualTo(cureOf(Kind.DEAD_ENDPOINT));
  }

  @Test
  void curesOfSeveralHosts_sayTheirCommonEndOnce() {
    List<Cause> causes =
        Stream.of("a", "b")
            .map(host ->
                new Cause(
                    Kind.DISK_FULL,
                    host,
                    "Full.",
                    "Free /%s. Delete nothing. Go on.".formatted(host),
                    List.of()))
            .toList();

    assertThat(texts(diagnose("serves serves serves", causes, List.of())))
        .isEqualTo("On a: Free /a. On b: Free /b. Delete nothing. Go on.");
  }

  @Test
  void fullQuota_withoutAVoterToSpare_namesWhatComesFirst() {
    assertThat(
            texts(diagnose("serves serves silent", List.of(cause(Kind.NOSPACE, "a")), List.of())))
        .startsWith("First bring etcd on c back");
  }

  /** The scheduler on a fails. */
  @ParameterizedTest
  @CsvSource({
    "serves serves serves, CRASHING, SETUP, OTHER, 'CURE a, REPLACE a'",
    "serves serves serves, CRASHING, SYMPTOM, OTHER, 'CURE a, REPLACE a'",
    "serves serves serves, UNKNOWN, SYMPTOM, OTHER, CURE a",
    "serves serves serves, CRASHING, SETUP, PORT, CURE a",
    "serves serves silent, CRASHING, SETUP, OTHER, 'SWITCH_ON c, REPLACE c, CURE a'",
    "serves serves stopped, CRASHING, SETUP, FILE, 'START c, CURE a, CURE a'"
  })
  void repairByHand_isFollowedByAJoin_whileAllOthersServe(
      String states, Link.State state, Verdict.Basis basis, Verdict.Lack lack, String expected) {
    assertThat(ways(diagnose(states, List.of(), List.of(failing("a", state, basis, lack)))))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"DISK_FULL", "RUNTIME_DOWN", "CLOCK_SKEW", "PEER_PORT_BLOCKED"})
  void repairOfTheHostItself_isNotFollowedByAJoin(Kind kind) {
    assertThat(ways(diagnose("serves serves serves", List.of(cause(kind, "a")), List.of())))
        .isEqualTo("CURE a");
  }

  @Test
  void repairOfAFile_besideOneOfTheDisk_isNotFollowedByAJoin() {
    assertThat(
            ways(diagnose("serves serves serves", List.of(cause(Kind.LEFTOVER, "a")), List.of())))
        .isEqualTo("CURE a, REPLACE a");
    assertThat(
            ways(
                diagnose(
                    "serves serves serves",
                    List.of(cause(Kind.LEFTOVER, "a"), cause(Kind.NOT_MOUNTED, "a")),
                    List.of())))
        .isEqualTo("CURE a, CURE a");
  }

  @Test
  void sameFaultOnEachMaster_isNotFollowedByAJoin() {
    List<Verdict> all =
        Stream.of("a", "b", "c")
            .map(
                host -> failing(host, Link.State.CRASHING, Verdict.Basis.SETUP, Verdict.Lack.OTHER))
            .toList();

    assertThat(ways(diagnose("serves serves serves", List.of(), all))).isEqualTo("CURE a b c");
  }

  @Test
  void memberIsUndescribed_aStartStillComesFirst_andNoDataIsGivenUp() {
    assertThat(ways(diagnose("stopped stopped", List.of(), List.of())))
        .isEqualTo("START a b, CURE a");
    assertThat(ways(diagnose("stopped damaged", List.of(), List.of()))).isEqualTo("CURE a");
  }

  private static Verdict failing(
      String host, Link.State state, Verdict.Basis basis, Verdict.Lack lack) {
    return new Verdict(
        Link.of(host, Link.Part.SCHEDULER, state, "It fails."),
        basis,
        "Read the log.",
        List.of(),
        lack);
  }

  private static Cause cause(Kind kind, String host) {
    return new Cause(kind, host, kind + " on " + host + ".", cureOf(kind), List.of());
  }

  private static String cureOf(Kind kind) {
    return "Mend " + kind + ".";
  }

  /** Each cause is where its observer reports it: those above etcd belong to no member. */
  private static EtcdDiagnosis diagnose(String states, List<Cause> causes, List<Verdict> verdicts) {
    Map<Boolean, List<Cause>> aboveEtcd =
        causes.stream()
            .collect(
                Collectors.partitioningBy(
                    cause -> CauseTraits.of(cause).urgency() == CauseTraits.Urgency.MINOR));
    List<MemberObservation> looks = new ArrayList<>();
    for (String state : states.split(" ", -1)) {
      String name = List.of("a", "b", "c").get(looks.size());
      looks.add(
          look(name, state)
              .with(
                  Optional.empty(),
                  aboveEtcd.getOrDefault(false, List.of()).stream()
                      .filter(cause -> cause.host().equals(name))
                      .toList()));
    }
    ClusterObservation seen =
        new ClusterObservation(
            looks,
            aboveEtcd.getOrDefault(true, List.of()),
            Set.of(),
            Optional.empty(),
            false,
            Optional.empty());
    return DiagnosisRulesTest.decide(ChainCauses.add(seen, verdicts, true), KUBEADM, List.of());
  }

  private static String texts(EtcdDiagnosis found) {
    return found.advice().stream().map(Advice::text).collect(Collectors.joining("\n"));
  }

  private static String ways(EtcdDiagnosis found) {
    return found.advice().stream()
        .map(one -> one.action() + " " + String.join(" ", one.hosts()))
        .collect(Collectors.joining(", "));
  }
}
