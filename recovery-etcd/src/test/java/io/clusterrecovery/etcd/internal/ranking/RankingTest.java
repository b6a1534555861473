package io.clusterrecovery.etcd.internal.ranking;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterrecovery.etcd.Advice;
import io.clusterrecovery.etcd.Advice.Action;
import io.clusterrecovery.etcd.Cause;
import io.clusterrecovery.etcd.Situation;
import io.clusterrecovery.etcd.internal.ranking.Finding.Conclusion;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The invariants of a diagnosis, against a finding of each rank. */
class RankingTest {
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LOCK")
  void besideALock_onlyTheRunIsEnded_andEachCauseIsStillTold(Rank other) {
    EtcdDiagnosis found =
        diagnose(finding(other, Action.REPLACE), finding(Rank.LOCK, Action.ABANDON));

    assertThat(found.advice()).extracting(Advice::action).containsExactly(Action.ABANDON);
    assertThat(found.causes()).extracting(Cause::evidence).containsExactly("LOCK", other.name());
  }

  @ParameterizedTest
  @EnumSource
  void besideAnObjection_nothingIsRestored(Rank other) {
    assertThat(
            diagnose(finding(other, Action.RESTORE_OWN_DATA), finding(Rank.OBJECTION, Action.CURE))
                .advice())
        .extracting(Advice::action)
        .doesNotContain(Action.RESTORE_OWN_DATA);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"CLAIM", "CHOICE", "UNSEEN", "HOLD", "FIRST_CURE", "NEW_ADDRESS", "UNDESCRIBED"})
  void whileTheMembersStatesMayMislead_noRemedyIsAdvised(Rank doubt) {
    assertThat(
            diagnose(finding(Rank.REMEDY, Action.RESTORE_SNAPSHOT), finding(doubt, Action.CURE))
                .advice())
        .extracting(Advice::action)
        .containsExactly(Action.CURE);
  }

  /** A diagnosis without advice would call the cluster healthy. */
  @Test
  void anyThreeFindings_leaveSomeAdvice() {
    for (Rank first : Rank.values()) {
      for (Rank second : Rank.values()) {
        for (Rank third : Rank.values()) {
          assertThat(
                  diagnose(
                          finding(first, Action.CURE),
                          finding(second, Action.CURE),
                          finding(third, Action.CURE))
                      .advice())
              .as("%s, %s, %s", first, second, third)
              .isNotEmpty();
        }
      }
    }
  }

  @Test
  void ofCaller_copyOfTheSdksAdvice_hasTheSameArguments() {
    for (Prescription own :
        List.of(
            Prescription.ending(Action.RELEASE_CONTROLLERS, "Release.", "r1", List.of("a"), "a"),
            Prescription.discarding("Discard.", List.of("a", "b"), Optional.of("c")),
            Prescription.discarding("Discard.", List.of("a"), Optional.empty()))) {
      assertThat(Prescription.ofCaller(own.advice())).isEqualTo(own);
    }
  }

  private static Finding finding(Rank rank, Action action) {
    return Finding.of(
        rank,
        List.of(new Cause(Cause.Kind.LEFTOVER, "a", rank.name(), "", List.of())),
        List.of(
            new Advice(
                action,
                rank.name(),
                List.of("a"),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Advice.Need.NOTHING)));
  }

  private static EtcdDiagnosis diagnose(Finding... all) {
    return new Ranking(
            new Findings(
                List.of(), Optional.empty(), new Conclusion(Situation.UNKNOWN, ""), List.of(all)))
        .diagnosis(UnaryOperator.identity());
  }
}
